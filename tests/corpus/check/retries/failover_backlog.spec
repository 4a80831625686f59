protocol failover
    "A client tries the replicas in turn, and hangs up after each answer."
param n: int = 2
param rotates: bool = true
type Replica = 0..n - 1
network tcp
message Query
message Result
single process Client
    dials Replica
    var target: Replica = 0
    var busy: bool = false
    fair action Ask
        require not busy
        busy := true
        send Query to target
    var good: bool = false
    action Forget
        require good
        good := false
    fair on Result from r
        busy := false
        good := true
        close r
    fair on disconnect(Replica) from r
        if r == target
            busy := false
            if rotates
                target := (target + 1) % n
process Replica
    fair on Query
        send Result
liveness Served: always eventually good
instance stops: fault stop(Replica) <= 1
instance three: n = 3, fault stop(Replica) <= 1, fault disconnect <= 1
    backlog 2
instance sticky: rotates = false, fault stop(Replica) <= 1
