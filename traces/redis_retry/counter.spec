protocol counter
    "An application increments a counter in Redis. After a reset, its client may send again."

enum Phase = idle, waiting, unsure

network tcp
message Incr
message Value(value: int)

single process Redis
    durable count: int = 0

    on Incr
        count += 1
        send Value(count)

single process Client
    dials Redis

    var calls: int = 0
    var phase: Phase = idle

    action Call
        require phase == idle
        calls += 1
        phase := waiting
        send Incr

    on Value(_)
        phase := idle

    on disconnect(Redis)
        if phase == waiting
            phase := unsure

    action Resend
        require phase == unsure
        phase := waiting
        send Incr

    action GiveUp
        require phase == unsure
        phase := idle

invariant AtMostOnce: count <= calls

instance resets: fault disconnect <= 2, bound calls <= 2
    expect violates AtMostOnce
