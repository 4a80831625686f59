protocol t
sort Node
ghost log: set[Node] = {}
var n: 0..3 = 0
def logged(m: Node) = m in log
process Node
    ghost mine: 0..3 = 0
    var x: bool = false
    action Go
        require mine == 0  #!
        require logged(self)  #!
        mine += 1
        log := log | {self} if mine > 0 else {}
        x := mine > 1  #!
        let y = mine  #!
        if log == {}  #!
            x := not x and y > 0
    action Choose
        choose m in log  #!
        x := m == self
action Global
    require len(log) > 1  #!
    mine := {m: n for m in Node}
    n := len(log)  #!
invariant I: forall m: Node. logged(m) implies mine[m] > 0
