protocol outbox_sequence
    "A relay publishes the outbox from an offset, and starts again from the committed one after a crash."
sort Event
message Publish(offset: int, event: Event)
message Confirm(offset: int)
single process Service
    durable outbox: seq[Event] = []
    durable committed: int = 0
    var cursor: int = 0
    action Append(e: Event)
        outbox := outbox + [e]
    action Relay
        require cursor < len(outbox)
        send Publish(cursor, outbox[cursor])
        cursor += 1
    on Confirm(n)
        require n > committed
        committed := n
    on restart
        cursor := committed
single process Consumer
    durable received: seq[Event] = []
    on Publish(n, e)
        if n == len(received)
            received := received + [e]
        send Confirm(len(received))
invariant Prefix: starts_with(outbox, received)
invariant NothingLost: committed <= len(received)
instance two: Event = 2, fault crash(Service) <= 1, bound len(outbox) <= 3
