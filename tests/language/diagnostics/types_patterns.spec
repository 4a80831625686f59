protocol t
sort Node, Value
message M(n: Node, v: Value, w: 0..3)
process Node
    var x: bool = false
    action Go(v: Value)
        send M(self, v, 2)
    on M(n, v, w)
        require n == v and w == self  #!
        x := true
invariant I: exists n: Node, v: Value. sent M(v, n, 4)  #!
invariant J: forall n: Node. sent M(n, _, 7) implies sent M(n, _, none) or x[n]
invariant K: forall n: Node. sent M(n, _, x[n])  #!
