protocol meter
var count: 0..9 = 0
var lit: bool = false
action Up
    count := (count + 1) % 4
    lit := not lit
lemma Low: count <= 3

instance one:
    expect holds
