protocol t
var n: 0..3 = 0
var m: 0..3 = 0
action Go
    n := 1
        m := 2  #!
