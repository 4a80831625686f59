protocol stack
var q: seq[0..2] = [1]
action Pop
    require q[-1] > 0  #!
    q := q[:-1]  #!
instance main:
