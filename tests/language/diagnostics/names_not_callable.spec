protocol t
sort Node
param k: int
enum Status = idle, working
var n: map Node -> 0..3 = {m: 0 for m in Node}
def f(a: Node) = n[a]
def flag() = true
process Node
    var x: bool = false
    def own(b: bool) = x == b
    action Go
        x := x(self)  #!
        x := own  #!
action Look(a: Node)
    require n(a) == 3  #!
    require f == 3  #!
    require k(1) == 2  #!
    require idle() == Status(1)  #!
    require a(3)  #!
    require len == sum(3)  #!
    require flag and flag()
    n[a] := 0
