protocol t
type N = 1..3
var a: set[N] = {1}
var b: set[N] = {2}
var n: 0..9 = 0
action Told
    a := a | b - {1}  #!
    b := a + b & {2}  #!
action Less
    a := a - b & {1, 2}  #!
    b := a & b + {3}  #!
action Clear
    a := (a | b) - {1} | b
    b := a | b & {2} | (b - a) & {1}
    n := (n - 1 + 2 * 3) % 9
    require n == 1 or a | b == {1} and n - 1 > -n
invariant I: a - b == {}
