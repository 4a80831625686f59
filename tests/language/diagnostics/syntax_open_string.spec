protocol t
    "a text that does not end  #!
var n: 0..3 = 0
action Go
    n := 1 - n
