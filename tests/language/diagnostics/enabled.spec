protocol t
sort Node
message M(n: Node)
var x: 0..2 = 0
action Up(by: 1..2)
    require x + by <= 2 and enabled(Up)  #!
    x += by
process Node
    var seen: set[Node] = {}
    action Go(a: Node)
        require a not in seen
        send M(self) to a
    on M(n)
        require can_go(n)  #!
        seen += {n}
single process Other
    action Rest
        pass
def can_go(n: Node) = enabled(Go(n, _))
invariant A: enabled(Up(3, 4)) or enabled(Gone) or enabled(x + 1)  #!
invariant B: enabled(Go(_, 1)) and enabled(M(_, _)) and enabled(M(_))  #!
step C: enabled(Up)' or enabled(Up(1))
