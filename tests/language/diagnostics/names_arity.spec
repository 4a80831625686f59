protocol t
sort Node
record Entry(term: 0..3, node: Node)
message M(a: Node, b: 0..3)
message Tick
def f(a: Node, b: int) = b
def g() = 3
var n: 0..3 = 0
var e: Entry? = none
process Node
    var x: bool = false
    action Go
        send M(self)  #!
        send M  #!
        send Tick(self)  #!
        x := f(self) == 3  #!
        x := g(self) == 3  #!
    on M(a)  #!
        x := a == self
    on Tick(a)  #!
        x := a == self
    on M  #!
        x := false
action Look(a: Node)
    n := f(a, 1, 2)  #!
    n := abs(1, 2, 3)  #!
    n := len(Node, Node)  #!
    n := f(a, c = 2)  #!
    e := Entry(3)  #!
    require sent M(a) or sent Tick(a)  #!
