protocol t
network bag capacity 3
sort Node, Client
message Both  #!
message None_  #!
message One
process Node
    var x: bool = false
    on Both
        x := true
    on One
        x := false
    action Go
        send Both
        send None_
        send One
process Client
    var y: bool = false
    on Both
        y := x[self]  #!
