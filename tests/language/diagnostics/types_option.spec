protocol t
sort Node
record Entry(term: 0..3, node: Node)
var n: 0..3? = none
var m: 0..3 = 0
var e: Entry? = none
var s: seq[Entry, 3]? = none
action Go
    m := none  #!
    m := n + e  #!
    m := e[0]  #!
    m := s.term  #!
    require n
    n := m
    require n != none
    m := n
    e := Entry(m, none)  #!
