protocol t
var n: 0..3 = 0
action Go
    n := if n == 1 then 2 else 3  #!
action Back
    if n == 1 then  #!
        n := 2
