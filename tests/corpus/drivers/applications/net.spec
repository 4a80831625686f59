protocol net
network tcp
var wrong: 0..1 = 0
var begun: 0..4 = 0
var ended: 0..4 = 0
action Use
    require begun < 4
    begun += 1
action Poke
    pass
invariant Right: wrong == 0 and ended <= begun
liveness Ends: eventually always ended == begun
terminal: true
instance one: fault disconnect <= 1
