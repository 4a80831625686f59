protocol t
sort Node
var n: 0..3 = 0
var q: seq[Node, 2] = []
var m: map Node -> bool = {k: false for k in Node}
var v: 0..3 in 2  #!
var w: Node in Node
action Go
    choose a in n  #!
    for b in q
        n += 1
    choose c in m
    w := c
invariant I: forall a in n. true  #!
invariant J: exists a in q. a == w
invariant K: {x for x in m} == {} or v == 2
