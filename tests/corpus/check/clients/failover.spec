protocol failover

type Replica = 0..1

network tcp
message Put
message Ack

single process User
    dials Replica

    var at: Replica = 0
    var waiting: bool = false
    var acked: bool = false

    fair action Try
        require not waiting and not acked
        waiting := true
        send Put to at

    action Timeout
        require waiting
        close at
        waiting := false
        at := 1 - at

    fair on Ack
        acked := true
        waiting := false

    fair on disconnect(Replica) from r
        if r == at and waiting
            waiting := false
            at := 1 - at

process Replica
    durable stored: bool = false

    fair on Put
        stored := true
        send Ack

invariant Safe: acked implies exists r: Replica. stored[r]
invariant Acks: forall r: Replica. sent Ack from r implies stored[r]
terminal: acked

instance good: fault crash(Replica) <= 1
    expect holds
instance lossy: fault crash(Replica) <= 1, volatile stored
    expect violates Acks
