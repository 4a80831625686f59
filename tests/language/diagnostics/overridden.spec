protocol overridden
network bag
sort Node
record Lease(until: 0..3, held: bool)
message Ping(n: 0..1, k: 0..1) capacity 2  #!
message Idle

process Node
    var lease: Lease = Lease(0, false)
    ghost renewals: 0..3 = 0
    def retry()
        at := Renew  #!
    fair on restart  #!
        pass
    steps at
        action Renew
            lease := lease with until = 1, until = 2  #!
            send Ping(0, 0)
        on Ping(n, _)
            if n == 0
                retry()

action Node(m: map bool -> bool)
    pass

scenario twice
    Node1 receives Ping(n = 0, n = 1)  #!
    Node1 receives Ping(n = 0, 1, 1)  #!
    Node({true: true, true: false})  #!

instance both: Node = 1
    fair Renew, unfair Renew  #!
    durable lease, volatile lease  #!
    volatile renewals  #!
    fair Node  #!
    fair on Idle  #!
