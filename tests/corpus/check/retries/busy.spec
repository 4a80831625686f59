protocol busy
    "A server with one slot refuses others; they hang up and retry. It frees the slot on a hang-up."
sort Client
network tcp
enum Phase = idle, asking, holding
message Acquire
message Granted
message Busy
process Client
    dials Server
    var phase: Phase = idle
    fair action Try
        require phase == idle
        phase := asking
        send Acquire
    fair on Granted
        phase := holding
    fair on Busy
        phase := idle
        close
    fair action Release
        require phase == holding
        phase := idle
        close Server
    fair on disconnect(Server)
        phase := idle
single process Server
    var owner: Client? = none
    fair on Acquire from c
        if owner == none
            owner := c
            send Granted to c
        else
            send Busy to c
    fair on disconnect(Client) from c
        if owner == c
            owner := none
invariant Mutex: forall a, b: Client. phase[a] == holding and phase[b] == holding implies a == b
terminal: false
instance late_close: Client = 2
