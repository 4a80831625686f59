protocol t
var a: bool = false
var b: bool = true
action Go
    require a == not b  #!
    a := b
    b := a
