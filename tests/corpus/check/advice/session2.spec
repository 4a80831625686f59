protocol session
sort Client
network tcp
message Hello
message Welcome
process Client
    var ready: bool = false
    var asked: bool = false
    action Connect
        require not asked
        asked := true
        send Hello
    on Welcome
        ready := true
    on disconnect(Server)
        ready := false
        asked := false
single process Server
    var known: set[Client] = {}
    on Hello from c
        known += {c}
        send Welcome to c
invariant Known: forall c: Client. ready[c] implies c in known
instance two: Client = 2, fault loss <= 1, fault crash(Server) <= 1
