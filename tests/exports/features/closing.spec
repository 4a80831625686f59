protocol closing

network tcp
message Call

single process Client
    dials Server

    var waits: bool = false
    var calls: 0..2 = 0

    action Try
        require not waits and calls < 2
        waits := true
        calls += 1
        send Call

    on disconnect(Server)
        waits := false

single process Server
    var served: 0..2 = 0

    on Call
        served += 1
        close

invariant Young: connection(Client, Server) <= 2
terminal: true

instance calm:
    expect holds
