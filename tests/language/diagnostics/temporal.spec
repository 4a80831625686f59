protocol temporal

var x: 0..2 = 0
var seen: set[0..2] = {}

action Up
    x := (x + 1) % 3

liveness Compared: eventually ((x == 0) == (always x == 1))                  #! a value
liveness Number: (eventually 2) implies always x == 1                        #! a number
liveness Moving: (eventually x == 1) or (exists n in seen. always x == n)    #! a variable
invariant Leads: (x == 0 leads_to x == 1)                                    #! one state
liveness Plain: x == 0                                                       #! no operator
