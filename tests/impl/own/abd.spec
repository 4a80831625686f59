protocol abd
    "A register with several writers, whose clients are processes."

sort Server, Value
param clients: int
param most: int
param write_back: bool = true
type Client = 0..clients - 1
type Stamp = 0..(most + 1) * clients
type Number = 0..2 * most
enum Phase = idle, asking, telling

network set
message Query(n: Number)
message Answer(n: Number, stamp: Stamp, value: Value?)
message Store(n: Number, stamp: Stamp, value: Value?)
message Stored(n: Number)

process Server
    durable time: Stamp = 0
    durable held: Value? = none

    on Query(n) from c
        send Answer(n, time, held) to c

    on Store(n, stamp, value) from c
        if stamp > time
            time := stamp
            held := value
        send Stored(n) to c

process Client
    durable number: Number = 0
    durable used: Stamp = 0
    var phase: Phase = idle
    var writes: Value? = none
    var best: Stamp = 0
    var seen: Value? = none
    var heard: set[Server] = {}

    action Call(v: Value?)
        require phase == idle and number < most
        number += 1
        phase := asking
        writes := v
        for s in Server
            send Query(number) to s

    on Answer(n, stamp, value) from s
        require phase == asking and n == number
        heard += {s}
        if stamp > best
            best := stamp
            seen := value

    action Tell
        require phase == asking and 2 * len(heard) > len(Server)
        phase := telling
        if writes != none
            used := (max(best, used) // clients + 1) * clients + self
            best := used
            seen := writes
        if write_back or writes != none
            heard := {}
            for s in Server
                send Store(number, best, seen) to s

    on Stored(n) from s
        require phase == telling and n == number
        heard += {s}

    action Return
        require phase == telling and 2 * len(heard) > len(Server)
        phase := idle
        best := 0
        seen := none
        heard := {}

terminal: true
instance small: Server = 3, Value = 1, clients = 3, most = 1
