protocol fairness

var x: 0..2 = 0

fair action Go
    x := 1

liveness Wrong: eventually (x, x)                    #! a tuple
liveness Always: x == 0 leads_to always (x, x)       #! a tuple
recoverable Back: (x, x)                             #! a tuple

instance one: fair Gone                             #! no action
