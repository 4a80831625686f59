protocol proxy

param replaces: bool = true

network tcp
message Ask
message Answer

single process Client
    dials Proxy
    var asked: bool = false
    var answered: bool = false

    fair action Call
        require not asked
        asked := true
        send Ask

    fair on Answer
        answered := true

    fair on disconnect(Proxy)
        asked := false

single process Proxy
    var socket: int = -1
    var pending: bool = false

    fair on Ask
        if not pending or (replaces and connection > socket)
            socket := connection
        pending := true

    fair action Finish
        require pending
        pending := false
        send Answer on socket

liveness Answered: eventually answered
terminal: true

instance stale: replaces = false, fault disconnect <= 1
    expect violates Answered
instance fixed: fault disconnect <= 1
    expect holds
