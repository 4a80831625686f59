protocol t
var state: 0..3 = 0
action Go
    require state == "idle"  #!
    state := 'busy'  #!
