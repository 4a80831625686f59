protocol fetch
network set
message Get
message Page
single process Server
    on Get
        send Page
single process Browser
    durable waits: bool = false
    durable has_asked: bool = false
    action Open
        require not waits
        waits := true
        has_asked := true
        send Get
    action Retry
        require waits
        send Get
    on Page
        waits := false
invariant Asked: waits implies has_asked
