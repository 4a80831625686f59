protocol t
sort Node
message M(n: Node)
var n: 0..9 = 0
var last: Node? = none
var all_: set[Node] = {}
var m: map Node -> 0..3 = {k: 0 for k in Node}
var p: map Node -> map Node -> bool = {a: {b: false for b in Node} for a in Node}
action Good
    for a in Node
        m[a] := m[a] + 1
        n += m[a]
        all_ += {a}
        for b in Node
            p[a][b] := not p[a][b]
        if a in {}
            m[a] := 0
action Bad(other: Node)
    for a in Node
        require a != other  #!
        choose b in Node  #!
        last := a  #!
        m[other] := 1  #!
        all_ := {a}  #!
        n += len(all_)
action Reads(other: Node)
    for a in Node
        m[a] := m[other]  #!
    for a in Node
        p[other][a] := p[a][other]  #!
    for a in Node
        n += n  #!
    for a in Node
        all_ += {a}
        all_ -= {other}  #!
def total() = n
action Calls
    for a in Node
        n += total()  #!
    for a in Node
        m[a] := 2
        for b in Node
            m[b] := 1  #!
invariant I: last == none
