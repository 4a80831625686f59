protocol t
network fife capacity 3  #!
sort Node
message M capacity true  #!
process Node
    var x: bool = false
    on M
        x := not x
    action Go
        send M
