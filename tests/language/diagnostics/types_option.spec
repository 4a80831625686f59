protocol t
sort Node
record Entry(term: 0..3, node: Node)
var n: 0..3? = none
var m: 0..3 = 0
var e: Entry? = none
var s: seq[Entry, 3]? = none
action Go
    m := n  #!
    m := n + 1  #!
    m := e.term  #!
    m := s[0].term  #!
    require n  #!
    n := m
    require n != none
    m := n
    e := Entry(m, none)  #!
