protocol t
sort Node
durable d: 0..3 = 0  #!
process Node
    durable x: bool = false
    action Go
        x := not x
action Global
    d := 1 - d
