protocol t
sort Node
message M(a: Node)
var some: set[Node] = {}
var n: -3..3 = 0
var d: map Node -> -1..1 = {k: 0 for k in Node}
process Node
    on M(a)
        pass
def heard(k: Node) = sent M(k)
action Good
    for a in Node
        if not heard(a)
            send M(a)
        n += d[a]
action Bad
    for a in Node
        if not sent M(_)  #!
            send M(a)
        if in_flight > 2  #!
            some += {a}
    for a in Node
        d[a] := d[a] * 2
        n += d[a]  #!
def asks(a: Node, b: Node, k: 0..1): bool = (sent M(a)) if k == 0 else asks(b, a, k - 1)
def keeps(a: Node, b: Node, k: 0..1): bool = (sent M(a)) if k == 0 else keeps(a, b, k - 1)
action Recursive(b: Node)
    for a in Node
        if keeps(a, b, 1)
            send M(a)
        if asks(a, b, 1)  #!
            send M(a)
invariant I: n < 3 and some == {}
