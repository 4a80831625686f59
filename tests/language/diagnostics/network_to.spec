protocol t
sort Node, Client
message Mixed(n: Node)
message Other
message Single
message Wrong
message Nobody
message Never
process Node
    var x: bool = false
    on Mixed(n)
        x := n == self
    on Other
        x := false
    on Wrong
        x := true
    on Never
        x := true
    action Go(n: Node, c: Client)
        send Mixed(self) to n
        send Mixed(self)  #!
        send Other to n
        send Wrong to c  #!
        send Nobody to 3  #!
        send Never
single process Main
    var y: bool = false
    on Single  #!
        y := not y
    action Send(c: Client, n: Node)
        send Single to n
        send Single to Main
        send Other to c  #!
invariant I: sent Never to 3 implies y  #!
invariant J: forall n: Node, c: Client. sent Other to c implies sent Other to n and x[n]  #!
