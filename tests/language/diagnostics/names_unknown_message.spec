protocol t
sort Node
message Prepare(n: Node)
process Node
    var x: bool = false
    on Prepared(n)  #!
        x := n == self
    action Go
        send Prepar(self)  #!
invariant I: forall n: Node. sent Prepar(n) implies x[n]  #!
