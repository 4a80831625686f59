protocol fairness

var x: 0..2 = 0

fair action Go
    x := 1

liveness Wrong: eventually x                        #! a number
liveness Always: x == 0 leads_to always x           #! a number
recoverable Back: x                                 #! a number

instance one: fair Gone                             #! no action
