protocol t
sort Node
message Prepare(n: Node)
message Tick
process Node
    var x: bool = false
    action Go
        require Tick  #!
        x := Prepare(self) == Tick  #!
        send Prepare(self)
invariant I: forall n: Node. Prepare(n) implies x[n]  #!
