protocol t
sort Node
var n: 0..3 = 0
var m: map Node -> 0..3 = {k: 0 for k in Node}
process Node
    var x: bool = false
    var y: 0..3 = 0
    action Go
        x := true
        y := 1
        x := false  #!
        y += 1
        y := 2  #!
    action Branches
        if x
            y := 1
        else
            y := 2
        if not x
            y := 3  #!
        else
            y := 0
        x := false
    action Default
        y := 0
        if x
            y := 1
action Global(a: Node)
    n := 1
    m[a] := n
    n := 2
    m[a] := 1
    n := 3  #!
def own() = n > 0
action Looks
    n := 1
    require own()
    n := 2
