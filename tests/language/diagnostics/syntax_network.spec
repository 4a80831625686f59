protocol t
network udp  #!
network set set  #!
message M capacity  #!
var n: bool = false
action Go
    n := not n
