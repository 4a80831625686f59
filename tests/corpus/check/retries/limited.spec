protocol limited
    "A client gives up after some attempts; the server counts what it has seen."
sort Client
param tries: int = 3
network tcp
message Put
message Ok
process Client
    dials Server
    var left: 0..tries = tries
    var waiting: bool = false
    var ok: bool = false
    fair action Attempt
        require not waiting and not ok and left > 0
        left -= 1
        waiting := true
        send Put
    fair action Timeout
        require waiting
        waiting := false
        close Server
    fair on Ok
        ok := true
        waiting := false
        close
    fair on disconnect(Server)
        waiting := false
single process Server
    durable stored: set[Client] = {}
    fair on Put from c
        stored += {c}
        send Ok to c
invariant Durable: forall c: Client. ok[c] implies c in stored
liveness Ends: forall c: Client. eventually (ok[c] or left[c] == 0)
terminal: forall c: Client. ok[c] or left[c] == 0
instance two: Client = 2, fault disconnect <= 1
instance five: Client = 1, tries = 5, fault crash(Server) <= 1
instance forgets: Client = 1, fault crash(Server) <= 1, volatile stored
