protocol billed
    "Only the first eight meters are billed for their readings."

type Meter = 0..11
network tcp
message Reading
message Stored

single process Hub
    durable stored: map 0..7 -> int = {m: 0 for m in 0..7}

    on Reading from m
        if m < 8
            stored[m] += 1
        send Stored to m

process Meter
    dials Hub
    var waiting: bool = false

    action Upload
        require not waiting
        waiting := true
        send Reading

    on Stored
        waiting := false

    on disconnect(Hub)
        waiting := false
