protocol t
var n: 0..3 = 0
action Go
    n := n @ 2  #!
    n := $n  #!
    n := n ? 1  #!
