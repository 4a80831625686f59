protocol t
sort Node
record Entry(term: 0..3)
def f(k: int) = k
var n: 0..3 = 0
action Go(a: Node)
    n := f(k for k in {1, 2})  #!
    n := len(k for k in Node)  #!
    n := Entry(k for k in {1}).term  #!
    n := a(k for k in Node)  #!
