protocol t
var n: 0..3 = 0
action Go
    require n == 1 and  #!
    n := 2
invariant Small: n < 3 or  #!
invariant Other: n < 4
