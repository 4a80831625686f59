protocol t
var n: 0..3 = 0
action Go
    require n == 0;  #!
    n := 1;  #!
