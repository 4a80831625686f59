protocol refinement_types

sort Thread
var inside: set[Thread] = {}
var last: Thread? = none

action Enter(t: Thread)
    inside += {t}
    last := t

refines "../abstract/lock.spec"
    Process = Thread
    most = last                                     #! not constant
    most = 2                                        #! again
    holders = [last]                                #! a sequence
    turn = Turn(last, closed)                       #! no such phase

instance one: Thread = 2
