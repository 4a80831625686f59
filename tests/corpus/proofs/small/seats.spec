protocol seats
sort Guest
param cap: int
network bag
message Book(g: Guest)
process Guest
    var asked: bool = false
    action Ask
        require not asked
        asked := true
        send Book(self)
single process Desk
    var booked: set[Guest] = {}
    var served: 0..3 = 0
    on Book(g)
        served += 1
        if len(booked) < cap
            booked += {g}
invariant Real: forall g in booked. asked[g]
invariant Fits: len(booked) <= cap
terminal: true
instance three: Guest = 3, cap = 2
