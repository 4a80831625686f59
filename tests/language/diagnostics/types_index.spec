protocol t
sort Node
record Entry(term: 0..3, node: Node)
var n: 0..3 = 0
var s: set[Node] = {}
var b: bag[Node, 2] = {}
var p: (Node, 0..3) in {}
var q: seq[Node, 2] = []
var m: map Node -> 0..3 = {k: 0 for k in Node}
action Go(x: Node)
    n := n[0]  #!
    n := s[x]  #!
    n := b[x]  #!
    n := p[2]  #!
    n := p[n]  #!
    n := p[1]
    n := m[3]  #!
    n := q[x]  #!
    q := q[0:x]  #!
    q := m[0:1]  #!
    s[x] := true  #!
    m[1] := 2  #!
    q[x] := x  #!
    p[0] := x  #!
    m := m with [1] = 2  #!
    s := s with [x] = true  #!
    m := m with [x] = x  #!
    b := add(b, x)
