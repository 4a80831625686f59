protocol t
    "What is said in a broken line is not held against the rest."
sort Node
var n: 0..3 = = 0  #!
def double(x: int) = x * * 2  #!
message M(a Node)  #!
process Node
    var x: bool = false
    action Go
        let y = x &&& x  #!
        x := y
        send M(self)
invariant I: double(n) < 3
