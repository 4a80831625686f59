protocol lock
sort Client
network tcp
enum Phase = idle, asked, holding
message Acquire
message Release
message Answer(ok: bool)
process Client
    dials Server
    var phase: Phase = idle
    action Ask
        require phase == idle
        phase := asked
        send Acquire
    on Answer(ok)
        phase := holding if ok else idle
    action Leave
        require phase == holding
        phase := idle
        send Release
    on disconnect(Server)
        phase := idle
single process Server
    var owner: Client? = none
    on Acquire from c
        send Answer(owner == none) to c
        if owner == none
            owner := c
    on Release from c
        if owner == c
            owner := none
    action Expire
        require owner != none
        owner := none
terminal: true
instance two: Client = 2
