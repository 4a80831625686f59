protocol outbox_ids
    "Events are numbered from 1. The relay marks what it has published; the consumer keeps the last id."
param n: int
assume n >= 1
type Id = 1..n
type Count = 0..n
message Event(id: Id)
message Ack(id: Id)
single process Db
    durable last: Count = 0
    durable published: Count = 0
    var awaiting: bool = false
    action Insert
        require last < n
        last += 1
    action Poll
        require published < last
        awaiting := true
        send Event(published + 1)
    on Ack(i)
        require awaiting and i == published + 1
        published := i
        awaiting := false
single process Sink
    durable seen: Count = 0
    durable log: seq[Id] = []
    on Event(i)
        if i > seen
            seen := i
            log := log + [i]
        send Ack(i)
invariant InOrder: forall k in indices(log). log[k] == k + 1
invariant NothingLost: published <= len(log)
instance three: n = 3, fault crash(Db) <= 1
