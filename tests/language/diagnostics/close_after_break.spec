protocol close_after_break
network tcp
message Call

single process Server
    on Call
        pass

single process Client
    dials Server

    action Try
        send Call

    on disconnect(Server)
        close Server  #!
