protocol outbox_records
    "Rows with an id go through an outbox of limited size; the consumer is idempotent."
sort Order
param size: int
assume size >= 1
type Offset = 0..size
message Event(offset: Offset, order: Order)
message Ack(offset: Offset)
single process Shop
    durable orders: set[Order] = {}
    durable outbox: seq[Order, size] = []
    durable acked: Offset = 0
    action Place(o: Order)
        require o not in orders and len(outbox) < size
        orders += {o}
        outbox := outbox + [o]
    action Relay
        require acked < len(outbox)
        send Event(acked, outbox[acked])
    on Ack(n)
        require n == acked
        acked += 1
single process Billing
    durable next: Offset = 0
    durable charges: map Order -> int = {o: 0 for o in Order}
    on Event(n, o)
        if n == next
            next += 1
            charges[o] += 1
        send Ack(n)
invariant AtMostOnce: forall o: Order. charges[o] <= 1
invariant NothingLost: forall i in indices(outbox). i < acked implies charges[outbox[i]] == 1
instance two: Order = 2, size = 2
