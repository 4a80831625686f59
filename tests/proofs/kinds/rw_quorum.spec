protocol rw_quorum

sort Node, Key
quorum Quorum(q) of Node where 2 * len(q) > len(Node)

var mem: map Node -> set[Key] = {n: {} for n in Node}
var disk: map Node -> set[Key] = {n: {} for n in Node}
var acked: set[Key] = {}
var missed: bool = false

action Write(n: Node, k: Key)
    mem[n] += {k}

action Flush(n: Node)
    disk[n] += mem[n]
    mem[n] := {}

action Ack(k: Key, q: Quorum)
    require forall n in q. k in mem[n]
    acked += {k}

action Read(k: Key, q: Quorum)
    require k in acked
    missed := forall n in q. k not in mem[n] and k not in disk[n]

invariant Safe: not missed

instance small: Node = 3, Key = 2
