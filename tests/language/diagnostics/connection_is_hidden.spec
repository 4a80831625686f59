protocol t
network tcp
message Ping
single process Client
    action Call
        send Ping
single process Server
    var connection: int = 0
    on Ping
        connection := connection + 1  #!
