protocol handshake
    "A database authenticates each new connection, and may run no query meanwhile."

param blocks: bool = true

network tcp
message Login
message Query
message Rows

single process App
    dials Database
    var pending: bool = false
    var has_rows: bool = false

    fair action Connect
        require not pending and not has_rows
        pending := true
        send Login
        send Query

    action Abandon
        require pending
        pending := false
        close Database

    fair on Rows
        pending := false
        has_rows := true

single process Database
    var hashing: bool = false
    var queried: bool = false

    fair on Login
        hashing := true

    fair action Hashed
        require hashing
        hashing := false

    fair on Query
        require not (blocks and hashing)
        queried := true
        send Rows

liveness Queried: eventually queried
terminal: has_rows

instance busy: blocks = true
instance ready: blocks = false
