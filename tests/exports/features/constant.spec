# Properties, a bound and a `terminal` that are constant.
protocol constant

param low: bool = true
var x: 0..2 = 0

action Up
    x := min(x + 1, 2)

invariant Always: low
invariant Never: not low or 1 < 2
step Free: low or 2 < 1
terminal: low

instance holds:
instance fails: low = false
instance within:
    bound 1 < 2
