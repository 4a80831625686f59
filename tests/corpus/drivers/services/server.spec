protocol server
network tcp
var started: 0..3 = 0
var wrong: bool = false
action Use
    require started < 3
    started += 1
invariant Right: not wrong
