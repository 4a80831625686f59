protocol counter
sort Client
param top: int = 100000
network tcp
message Take
message Number(n: 0..top)
process Client
    dials Server
    var waiting: bool = false
    var got: 0..top = 0
    var repeated: bool = false
    action Ask
        require not waiting
        waiting := true
        send Take
    on Number(n)
        waiting := false
        repeated := n <= got
        got := n
    on disconnect(Server)
        waiting := false
single process Server
    durable issued: 0..top = 0
    on Take from c
        require issued < top
        issued += 1
        send Number(issued) to c
invariant Rises: forall c: Client. not repeated[c]
terminal: true
instance two: Client = 2, fault crash(Server) <= 1, bound issued <= 3
