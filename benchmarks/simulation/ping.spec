protocol ping
    "Each node probes a random peer now and then, and counts the answers."

param n: int
type Node = 0..n - 1

network bag
message Ping(k: int)
message Ack(k: int)

process Node
    var asked: int = 0
    var answered: int = 0
    var served: int = 0

    action Probe
        choose peer in Node where peer != self
        asked += 1
        send Ping(asked) to peer

    on Ping(k) from p
        served += 1
        send Ack(k) to p

    on Ack(k)
        answered += 1

invariant Sane: forall x: Node. answered[x] <= asked[x]

instance five: n = 5
