protocol t
sort Node
enum Status = idle, working
record Entry(term: 0..3, node: Node)
var e: Entry = Entry(0, none)  #!
var b: bool = false
var s: set[Node] = {}
action Go(x: Node, y: Node)
    require x < y  #!
    require e >= e  #!
    require b > false  #!
    require s <= x  #!
    require idle < working and (1, idle) < (1, working) and none < 3
    require max(s) == x  #!
    require max(k for k in s) == x  #!
    e := Entry(1, x)
    b := true
    s := {y}
