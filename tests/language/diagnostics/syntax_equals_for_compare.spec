protocol t
var n: 0..3 = 0
action Go
    require n = 1  #!
    n := 2
invariant Small: n = 2  #!
def big = n = 3  #!
invariant Big: not big
