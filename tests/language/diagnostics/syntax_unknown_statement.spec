protocol t
var n: 0..3 = 0
action Go
    requre n > 0  #!
    when n == 2  #!
    return n  #!
    assign n 3  #!
    n := 2
