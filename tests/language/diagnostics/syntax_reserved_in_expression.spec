protocol t
var n: 0..3 = 0
action Go
    require and n == 1  #!
    n := let  #!
    require set + 1 > n  #!
