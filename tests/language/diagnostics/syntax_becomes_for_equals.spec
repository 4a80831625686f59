protocol t
param k: int := 3  #!
var n: 0..3 := 0  #!
action Go
    let m := n  #!
    n := m
