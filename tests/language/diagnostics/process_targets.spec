protocol t
sort Node
param k: int
enum Status = idle, working
record Entry(term: 0..3, node: Node)
var n: 0..3 = 0
var e: Entry in {Entry(0, m) for m in Node}
def f(m: Node) = m
process Node
    var x: bool = false
    def own() = x
    action Go(a: Node)
        let y = x
        k := 3  #!
        idle := working  #!
        Node := {}  #!
        own := y  #!
        self := a  #!
        (x) := y
        f(a) := self  #!
        {x} := {y}  #!
action Global
    f := e  #!
    n := k
    e.term := n
