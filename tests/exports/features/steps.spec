# Step properties apply to every step, also to one that changes nothing, and may be undefined.
protocol steps

param rest: bool = false
var a: 0..3 = 0
var b: 0..3 = 0

action Up
    require a < 3
    a := a + 1

action Same
    require rest
    b := b

action Down
    require a == 3 and b < 2
    b := b + 1
    a := 0

step Moves: a' != a or b' != b
step Divides: 6 // (3 - b) >= 6 // (4 - b') - 9
step Forward: b' >= b
invariant Low: b < 3
terminal: a == 3 and b == 2

instance moving:
instance resting: rest = true
instance bounded: rest = true
    bound b < 1
