protocol leaky_semaphore
    "A holder may die with its permit."
sort Worker
param limit: int
assume limit >= 0
var permits: int = limit
var holding: map Worker -> bool = {w: false for w in Worker}
action Take(w: Worker)
    require not holding[w] and permits > 0
    permits -= 1
    holding[w] := true
action Give(w: Worker)
    require holding[w]
    permits += 1
    holding[w] := false
action Die(w: Worker)
    holding[w] := false
invariant Limit: len({w for w in Worker if holding[w]}) <= limit
instance three: Worker = 3, limit = 2
