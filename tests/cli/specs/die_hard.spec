protocol meter
var n: 0..9 = 0
var lit: bool = false
action Up
    n := (n + 1) % 6
    lit := not lit
invariant Low: n <= 2

instance one:
    expect holds
