protocol metrics

network tcp
message Sample(v: bool)

single process Sensor
    dials Sink

    var v: bool = false

    action Flip
        require not v
        v := true

    fair action Push
        send Sample(v)
        close Sink

single process Sink
    var latest: bool = false
    var ever: bool = false

    fair on Sample(x)
        latest := x
        ever := ever or x

invariant True: latest implies v
invariant Wire: sent Sample(true) implies v
liveness Learns: v leads_to ever

instance open: fault disconnect <= 0
    expect holds
instance declared: fault disconnect <= 1
    backlog 3
    expect holds
