protocol t
var n: 0..3 = 0
action Go
    if n == 1
        n := 2
    else if n == 2  #!
        n := 3
action Back
    if n == 1
        n := 2
    elseif n == 2  #!
        n := 3
