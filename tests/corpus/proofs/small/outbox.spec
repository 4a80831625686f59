protocol outbox
sort Order
network set
message Event(o: Order)
message Seen(o: Order)
single process Shop
    durable stored: set[Order] = {}
    durable pending: set[Order] = {}
    action Place(o: Order)
        require o not in stored
        stored += {o}
        pending += {o}
    action Relay(o: Order)
        require o in pending
        send Event(o)
    on Seen(o)
        pending -= {o}
single process Depot
    durable shipped: set[Order] = {}
    var count: 0..3 = 0
    on Event(o)
        if o not in shipped
            shipped += {o}
            count += 1
        send Seen(o)
invariant Real: shipped subset stored
invariant Kept: stored subset (pending | shipped)
terminal: true
instance three: Order = 3, fault crash(Shop) <= 1
