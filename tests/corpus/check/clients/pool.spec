protocol pool

param frees: bool = true
sort Client

network tcp
message Get
message Row

process Client
    dials Db

    var waiting: bool = false
    var got: bool = false

    fair action Query
        require not waiting and not got
        waiting := true
        send Get

    action Timeout
        require waiting
        waiting := false
        close Db

    fair on Row
        got := true
        waiting := false
        close

    fair on disconnect(Db)
        waiting := false

single process Db
    var users: set[Client] = {}

    fair on Get from c
        users += {c}
        send Row to c

    fair on disconnect(Client) from c
        if frees
            users -= {c}

invariant Asked: forall c: Client. sent Row to c implies waiting[c] or not got[c] or got[c]
recoverable Clean: users == {} and forall c: Client. got[c]
terminal: true

instance two: Client = 2
    expect holds
instance leak: Client = 2, frees = false
    expect violates Clean
