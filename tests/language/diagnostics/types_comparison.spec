protocol t
sort Node, Value
enum Status = idle, working
var n: 0..3 = 0
var s: set[Node] = {}
var m: map Node -> 0..3 = {k: 0 for k in Node}
action Go(x: Node, v: Value)
    require n == x  #!
    require x == v  #!
    require s == x  #!
    require x in m  #!
    require n in s  #!
    require n in 3  #!
    require m == 3  #!
    require (n, x) == (x, n)  #!
    require idle == n  #!
    require n == none
    require x != none and s != {}
    n := 1
