protocol signatures

sort Node, Build
network set
message Signed(n: Node, b: Build)
message Deploy(b: Build)

process Node
    var tested: set[Build] = {}

    action Test(b: Build)
        tested += {b}

    action Sign(b: Build)
        require b in tested
        send Signed(self, b)

single process Gate
    var trusted: set[Node] = {}

    action Trust(n: Node)
        trusted += {n}
    on Signed(n, b)
        require n in trusted
        send Deploy(b)

single process Prod
    var live: Build? = none
    on Deploy(b)
        live := b

invariant Safe: live != none implies exists n in trusted. sent Signed(n, the(live))

instance small: Node = 2, Build = 2
