protocol t
var a: bool = false
var b: bool = true
action Go
    require a /\ b  #!
    require a \/ b  #!
    require ~a  #!
    b' = a  #!
    a := b
