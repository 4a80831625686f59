protocol t
sort A
var n: 0..3 = 0
action Go
    require n +  #!
    send  #!
    choose a in  #!
    n :=  #!
invariant Nothing:  #!
reachable  #!
def f(a: A) =  #!
type  #!
action  #!
    n := 2
