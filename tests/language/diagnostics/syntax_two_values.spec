protocol t
sort A
def f(x: int, y: int) = x + y
var n: 0..3 = 0
action Go
    n := f(1 2)  #!
    n := f(1, 2) 3  #!
    n := [1 2][0]  #!
