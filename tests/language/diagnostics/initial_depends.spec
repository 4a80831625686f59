protocol t
sort Node
message M
var a: Node = b  #!
var b: Node = c
var c: Node = a
var itself: 0..3 = itself + 1  #!
var x: 0..3 = 1 if sent M else 0  #!
ghost g: bool = byzantine(Node) == {}  #!
var h: bool = g  #!
var w: 0..3 in range(0, 4) where 2  #!
var z: 0..3 in range(0, 4) where z > w and a == b
process Node
    var own: bool = x == 0  #!
    var mine: 0..3 in range(0, 4) where mine != size
    durable size: 0..3 = 2
    on M
        own := mine < size
        size := 3
action Go
    a := c
    itself := x
    send M
invariant I: h and z in range(0, 4) and forall n: Node. own[n]
