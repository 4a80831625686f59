protocol t
sort Node
enum Status = idle, working
var n: 0..3 = 0
var b: bool = false
var s: set[Node] = {}
var q: seq[Node, 3] = []
var m: map Node -> bool = {k: false for k in Node}
action Go(x: Node)
    n := n // b  #!
    n := -b  #!
    n := n | 2  #!
    s := s * 2  #!
    s := s - x  #!
    s := s | x  #!
    q := q + x  #!
    q := q - [x]  #!
    b := s subset x  #!
    n := len(n) + len(x)  #!
    n := min(s)  #!
    n := max(n, x)  #!
    b := not x  #!
    b := n and b  #!
    b := b implies x  #!
    s := keys(s)  #!
    s := elems(s)  #!
    n := sum(k for k in s)  #!
    n := len(k for k in s)  #!
    n := last(m)  #!
    s := range(0, x)  #!
    n := count(s, x)  #!
    s := subsets(n)  #!
    n += s  #!
    b += true  #!
    q -= [x]  #!
    s += x  #!
