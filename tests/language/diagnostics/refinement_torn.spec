protocol refinement_torn

var level: 0..3 = 0

action Fill
    level := 3

refines die_hard
    small = 3
    big 5                                           #! no sign
    goal := 4                                       #! another sign
    jugs = (level, 0)

instance one: asks die_hart                         #! another name
