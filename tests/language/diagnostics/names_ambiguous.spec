protocol t
sort Client, Server
process Client
    var state: bool = false
    action Go
        state := not state
process Server
    var state: bool = false
    action Go
        state := not state
    action Look
        require Client.state  #!
        state := true
invariant I: forall c: Client. state[c]  #!
invariant J: forall c: Client. Client.state[c]
invariant K: forall s: Server. Sever.state[s]  #!
invariant L: forall s: Server. Server.stat[s]  #!
instance i: Client = 2, Server = 2, fault crash(Server) <= 1, durable state  #!
