protocol habits
type Node = 0..2
message Token
process Node
    var n: 0..3 = 0
    action Count
        self.n += 1  #!
        require self.n < 2  #!
        send Token to (self + 1) % 3
    on Token
        pass
invariant Small: n < 3  #!
invariant Passed: forall p: Node. sent Token to (p + 1) % 3  #!
