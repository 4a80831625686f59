protocol t
sort A
var s: set[A] = {}
var n: 0..3 = 0
action Go
    require (n == 1 or n == 2  #!
    s := {a for a in A  #!
    n := max(n, 2  #!
invariant Last: len(s) < 2
def f(a: A = true  #!
invariant Other: forall a: A. f(a)
