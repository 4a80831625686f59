protocol t
var n: 0..3 = 0
var m: map bool -> 0..3 = {b: 0 for b in bool}
action Go
    n = 1  #!
    m[true] = n  #!
