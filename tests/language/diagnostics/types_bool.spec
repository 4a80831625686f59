protocol t
sort Node
var n: 0..3 = 0
var o: Node? = none
assume Node  #!
action Go
    require n
    require o
    if n
        n := 1 if n else 2
    choose a in Node where a  #!
    o := a
invariant I: n
reachable R: o
terminal: 1  #!
invariant F: forall a: Node. a  #!
invariant C: {a for a in Node if a} == {}  #!
