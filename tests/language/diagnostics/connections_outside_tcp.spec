protocol t
network fifo
message Ping
single process Client
    action Call
        send Ping
    on disconnect(Server)  #!
        send Ping
single process Server
    var last: int = 0
    on Ping
        last := connection  #!
scenario Story
    the network breaks connection 0 between Client and Server  #!
