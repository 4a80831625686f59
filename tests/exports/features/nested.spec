protocol nested
    "Temporal operators inside each other."
var x: 0..2 = 0
fair action Up
    require x < 2
    x += 1
liveness Stays: always (x == 2 implies always x == 2)
liveness Arrives: (x == 0 leads_to x == 1) and eventually x == 2
terminal: x == 2
instance main:
    expect holds
