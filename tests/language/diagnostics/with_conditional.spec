protocol t
record L(id: 0..1, on: bool)
var s: set[L] = {}
var one: L = L(0, true)
action On
    s := {l with on = true if l.id == 0 else l for l in s}  #!
    one := (one with on = false) if one.on else one
    one := one with on = (1 if one.on else one)  #!
    s += {one with on = false if one.on else true}
invariant I: s == {}
