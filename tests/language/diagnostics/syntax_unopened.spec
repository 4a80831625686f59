protocol t
var n: 0..3 = 0
action Go
    require (n == 1))  #!
    require n == 2]  #!
    n := (n + 1]  #!
