protocol heartbeat
sort Node
param ttl: int
param grace: int
assume ttl >= 1 and grace >= 0
var now: int = 0
var owner: Node? = none
var heard: int = 0
var since: map Node -> int? = {n: none for n in Node}
var acks: set[(Node, int)] = {}
action Tick
    now += 1
action Beat(n: Node)
    require owner == none or owner == n
    owner := n
    heard := now
    acks += {(n, now)}
action Hear
    choose a in acks
    acks -= {a}
    since[a[0]] := a[1]
action Expire
    require now - heard >= ttl + grace
    owner := none
def active(n: Node) = since[n] != none and now - the(since[n]) < ttl
invariant One: forall a, b: Node. active(a) and active(b) implies a == b
instance small: Node = 2, ttl = 2, grace = 1
    bound now <= 4
