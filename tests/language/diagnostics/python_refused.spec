protocol t
var n: 0..9 = 0
var q: seq[0..9] = []
const LIMIT = n + 1  #!
record Row(size: int, open: bool = n > 0)  #!
var a: tuple[int] = 0  #!
var b: int | bool = 0  #!
action Go(k: 0..1 = 0)  #!
    require 0 < n < 9
    require q is q  #!
    require n == 1 or 2  #!
    require [x > 0 for x in q]  #!
    require Row(size = 1, 2).open  #!
    require Row(1, size = 2).open  #!
    require n in (1, true)  #!
    match n  #!
    try  #!
    assert n > 0, n  #!
    print(n, "x")  #!
    q := [*q, 1]  #!
    n := 1.5  #!
