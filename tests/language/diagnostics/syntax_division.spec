protocol t
var n: 0..9 = 0
action Go
    n := n / 2  #!
