protocol t
var n: 0..9 = 0
action Go
    n++  #!
action Back
    n--  #!
invariant Small: n <= 9
