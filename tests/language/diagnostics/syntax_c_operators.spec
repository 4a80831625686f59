protocol t
var a: bool = false
var b: bool = true
action Go
    require a && b  #!
    require a || b  #!
    require !a  #!
    require a => b  #!
    require a -> b  #!
    require a <=> b  #!
    require a <> b  #!
    a := not b
    b := a
