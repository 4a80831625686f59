protocol t
sort A
param k = 3  #!
var n = 0  #!
record R(a, b: A)  #!
message M(a)  #!
def f(x) = x  #!
var m: = 0  #!
action Go
    pass
