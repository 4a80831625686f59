protocol refinement

sort Thread
enum Phase = idle, open                             # `open` is also one of the lock's
param limit: int
var inside: set[Thread] = {}
var phase: Phase = idle

action Enter(t: Thread)
    require len(inside) < limit
    inside += {t}
    phase := open

refines lokc                                        #! no such spec
refines refinement                                  #! itself
refines "../abstract/chatty.spec"                      #! messages
refines "../abstract/lock.spec"                        #! `turn` is not set
    Process = Thred                                 #! no such type
    mots = 1                                        #! no such parameter
    holders = phase
refines "locks.spec"                                #! not there

instance one: Thread = 2, limit = 1, asks lock   expect violates lock
