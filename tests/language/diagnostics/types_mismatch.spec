protocol t
sort Node, Value
enum Status = idle, working
record Entry(term: 0..3, node: Node)
message M(node: Node, val: Value)
def f(n: Node): bool = n  #!
def g(n: Node): 0..3 = 2
process Node
    var term: 0..3 = none  #!
    var voted: Node? = none
    var status: Status = idle
    var known: set[Node] = {}
    var log: seq[Entry, 3] = []
    action Go(v: Value)
        term := idle  #!
        voted := v  #!
        status := 1  #!
        known := self  #!
        log := Entry(term, self)  #!
        log := [v]  #!
        send M(v, self)  #!
        voted := Entry(self, term)  #!
    action Two(v: Value)
        term := voted  #!
        require f(v)  #!
        status := working if f(self) else 3  #!
        known := {self, v}  #!
        log := [Entry(0, self), self]  #!
        term := g(self) + 1
        require term in voted  #!
