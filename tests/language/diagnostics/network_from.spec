protocol t
sort Node, Client
message A
message B
message C
message D
message E
single process Main
    var y: bool = false
    action Go
        send B
        send D
process Client
    var z: bool = false
    action Go
        send A
        send D
process Node
    var x: Node? = none
    on A from c
        require c == c
        x := self
    on B from m
        require m == m
        x := none
    on C from g
        require g == self
        x := none
    on D from d  #!
        require d == d
        x := none
    on E from e  #!
        require e == e
        x := none
action Global
    send C  #!
    require y and z == {c: true for c in Client}
invariant I: forall c: Client, n: Node. sent A from c implies sent A from n and x[n] == none  #!
