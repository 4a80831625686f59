protocol t
sort Node
message M(a: Node, b: Node)
process Node
    var x: bool = false
    on M(_, _)
        x := true
    action Go(_: Node)
        x := _  #!
        send M(self, _)  #!
invariant I: sent M(_, _) or x[_]  #!
