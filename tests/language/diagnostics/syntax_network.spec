protocol t
network tcp  #!
network set set  #!
message M capacity  #!
var n: bool = false
action Go
    n := not n
