protocol tank
var level: 0..50 = 0
var open: bool = false
action Fill
    require level < 50 and not open
    level += 1
action Drain
    require level > 0 and open
    level -= 1
action Toggle
    open := not open
invariant Within: level <= 50
instance one: bound level <= 50
