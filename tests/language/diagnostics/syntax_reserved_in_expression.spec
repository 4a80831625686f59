protocol t
var n: 0..3 = 0
action Go
    require and n == 1  #!
    n := pass  #!
    require set + 1 > n  #!
