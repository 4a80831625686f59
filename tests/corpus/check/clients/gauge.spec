protocol gauge

param most: int = 4

network tcp
message Open
message Hi

single process Browser
    dials Web

    var open: bool = false

    fair action Dial
        require not open
        open := true
        send Open

    fair on Hi
        open := false
        close

single process Web
    var sockets: int = 0

    fair on Open
        sockets += 1
        send Hi

    fair on disconnect(Browser)
        sockets := max(0, sockets - 1)

invariant Limit: sockets <= most

instance unlimited: most = 4
    expect violates Limit
instance limited: most = 4
    backlog 2
    expect holds
