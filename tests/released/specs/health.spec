protocol health

param reprobes: bool = true

network tcp
message Probe
message Status(ok: bool)

single process Balancer
    dials Backend
    var probing: bool = false
    var up: bool = false

    fair action Check
        require not probing
        probing := true
        send Probe

    fair on Status(ok)
        probing := false
        up := ok
        close

    fair on disconnect(Backend)
        probing := probing and not reprobes

single process Backend
    durable draining: bool = false

    action Drain
        draining := true

    fair on Probe
        send Status(not draining)

liveness Removed: draining leads_to always not up

instance patient: reprobes = false, fault disconnect <= 1
    expect violates Removed
instance fixed: fault disconnect <= 1
    expect holds
