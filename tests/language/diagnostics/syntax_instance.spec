protocol t
sort A
param k: int
var n: 0..3 = 0
action Go
    n := k
instance one A = 3, k = 2  #!
instance two: A == 3, k = 2  #!
instance three: A = 3; k = 2  #!
instance four: A = 3, k = 2, expect  #!
instance five: A = 3, k = 2, fault crash(A) = 1  #!
instance six: A = 3, k = 2, states 12 by TLC  #!
instance seven: A = 3, k = 2, bound  #!
invariant Small: n < 4 and A != {}
