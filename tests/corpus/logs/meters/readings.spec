protocol readings
    "Meters upload a reading, and wait until the hub has stored it."

type Meter = 0..11
network tcp
message Reading
message Stored

single process Hub
    durable stored: map Meter -> int = {m: 0 for m in Meter}

    on Reading from m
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
