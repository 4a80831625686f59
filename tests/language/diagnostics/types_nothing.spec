protocol t
sort Node
var n: 0..3 = 0
action Go
    n := the(none) + 1
action Two
    choose x in {}
    n := x.f  #!
