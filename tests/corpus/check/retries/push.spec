protocol push
    "Agents push their gauge, one connection per push, and never wait."
sort Agent
param top: int = 2
network tcp
message Gauge(v: 0..top)
process Agent
    dials Collector
    durable value: 0..top = 0
    action Grow
        require value < top
        value += 1
    fair action Push
        send Gauge(value)
        close Collector
param keeps_max: bool = true
single process Collector
    var seen: map Agent -> 0..top = {a: 0 for a in Agent}
    fair on Gauge(v) from a
        seen[a] := max(seen[a], v) if keeps_max else v
invariant Below: forall a: Agent. seen[a] <= value[a]
liveness Fresh: forall a: Agent. eventually always seen[a] == value[a]
step Grows: forall a: Agent. seen'[a] >= seen[a]
instance one: Agent = 1
instance two: Agent = 2, top = 1
instance broken_links: Agent = 1, fault disconnect <= 2
instance overwrite: Agent = 1, keeps_max = false
