protocol t
sort Node
record Entry(term: 0..3, node: Node)
var e: Entry? = none
var f: Entry = Entry(0, Node)  #!
var n: 0..3 = 0
action Go
    n := f.trm  #!
    f.nodes := n  #!
    n := e.trem  #!
    e.trem := n  #!
    n := n.value  #!
    f := f with tern = 2  #!
    e := Entry(term = 1, nod = f.node)  #!
    e := Entry(term = 1)  #!
