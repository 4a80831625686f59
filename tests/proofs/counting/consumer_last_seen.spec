protocol consumer_last_seen
    "The consumer applies a message only if its sequence number is the next one."
message Event(number: int)
message Ack(number: int)
single process Producer
    durable next: int = 1
    durable acked: int = 0
    action Produce
        send Event(next)
        next += 1
    on Ack(n)
        acked := max(acked, n)
single process Consumer
    durable last_seen: int = 0
    durable applied: int = 0
    on Event(n)
        if n == last_seen + 1
            last_seen := n
            applied += 1
        send Ack(last_seen)
invariant NoDuplicates: applied < next
invariant AckedIsApplied: acked <= applied
instance small: bound next <= 4
