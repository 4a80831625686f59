protocol t
sort Node
var a: 0..3  #!
process Node
    var b: bool  #!
    durable c: Node = self
    ghost d: 0..3  #!
    var e: Node in Node
    action Go
        b := c == e
        d := 1
action Global
    a := 1
invariant I: a > 0 and d == {m: 0 for m in Node}
