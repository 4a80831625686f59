protocol hiding
var x: 0..2 = 0
ghost history: seq[0..2] = []
action Up
    x := (x + 1) % 3
    history += [x]
instance a: hide x  #!
instance b: hide histori  #!
instance c: hide history
view x  #!
