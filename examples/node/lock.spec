protocol lock
    "A server hands one lock to its clients in the order of their requests."

sort Client
enum Phase = idle, waiting, holding

network fifo
message Ask
message Grant
message Done

single process Server
    durable queue: seq[Client] = []                     # the first client has the lock

    on Ask from c
        if queue == []
            send Grant to c
        queue += [c]

    on Done
        queue := queue[1:]
        if queue != []
            send Grant to queue[0]

process Client
    var phase: Phase = idle

    action Request
        require phase == idle
        phase := waiting
        send Ask

    on Grant
        phase := holding

    action Release
        require phase == holding
        phase := idle
        send Done

invariant Exclusive: len({c for c in Client if phase[c] == holding}) <= 1

instance three: Client = 3, fault crash(Server) <= 1
    expect holds
