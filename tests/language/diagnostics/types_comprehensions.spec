protocol t
sort Node
type Pair = (Node, 0..3)
var s: set[Pair] = {}
var n: seq[Node, 3] = []
var k: 0..3 = 0
var m: map (Node, Node) -> bool = {(a, b): a == b for b in Node for a in Node}  #!
var o: map Pair -> bool = {(a, i, b): i == k for a, i, b in Pair}  #!
action Go(x: Node)
    n := [a for a, i in s]  #!
    n := [a for a in Node if a != x]  #!
    k := max(i for i, j in n)  #!
    k := sum(i for i in s)  #!
    k := min(a for a in n for b in n if a != b)  #!
    k := only(n)  #!
    k := any(i == 1 for i in 0..3)  #!
    n := sorted(n) + list(a for a, i in s)  #!
invariant I: forall a, b in s. a == b
invariant J: {(a, b) for a, b in n} == {} and s == {(a, b) for a in n for b in k..k..k}  #!
