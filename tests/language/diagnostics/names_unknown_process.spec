protocol t
sort Acceptor
enum Side = left, right
type Index = 0..3
record R(a: Acceptor)
process Acceptr  #!
    var x: bool = false
process Side
    var y: bool = false
process Index
    var z: bool = false
process R  #!
    var w: bool = false
process Server  #!
    var v: bool = false
