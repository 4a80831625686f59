protocol retry_storm
    "Requests arrive at random. A client that gets no answer in time may ask once more."

param retries: bool
type Id = -1000000..1000000

network fifo
message Request(id: Id)
message Reply(id: Id)

single process Clients
    var last: Id = 0
    var open: set[Id] = {}                          # a retry has the negated id
    var answered: int = 0

    action Arrive
        last += 1
        open += {last}
        send Request(last)

    action GiveUp(id: Id)
        require id in open
        open -= {id}
        if retries and id > 0
            open += {-id}
            send Request(-id)

    on Reply(id)
        if id in open
            open -= {id}
            answered += 1

single process Server
    on Request(id)
        send Reply(id)

instance once: retries = true
