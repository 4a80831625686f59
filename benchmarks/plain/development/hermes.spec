protocol hermes
    "Hermes: replication by invalidations, with local reads and writes at any replica."

# A. Katsarakis et al., "Hermes: a Fast, Fault-Tolerant and Linearizable Replication Protocol",
# ASPLOS 2020. One key and a fixed membership, with retransmissions and write replays; no RMWs.

sort Value
param nodes: int
param max_version: int
param any_val: bool = false  # the flaw: a VAL validates the key whatever its timestamp

type Node = 0..nodes - 1
record Timestamp(version: 0..max_version, cid: Node)
enum State = valid, invalid, write, replay, trans

network set
message INV(ts: Timestamp, value: Value)
message ACK(ts: Timestamp)
message VAL(ts: Timestamp)

ghost committed: Timestamp = Timestamp(0, 0)

process Node
    var state: State = valid
    var ts: Timestamp = Timestamp(0, 0)
    var value: Value? = none
    var pending: Timestamp? = none
    var pending_value: Value? = none
    var acks: set[Node] = {}

    def invalidate()
        pending := ts
        pending_value := value
        acks := {}
        for n in Node - {self}
            send INV(ts, the(value)) to n

    action Write(v: Value)
        require state == valid and pending == none and ts.version < max_version
        ts := Timestamp(ts.version + 1, self)
        value := v
        state := write
        invalidate()

    action Replay
        require state == invalid and pending == none
        state := replay
        invalidate()

    action Retransmit
        require pending != none
        for n in Node - {self} - acks
            send INV(the(pending), the(pending_value)) to n

    on INV(t, v) from coordinator
        if t > ts
            ts := t
            value := v
            state := trans if pending != none else invalid
        send ACK(t) to coordinator

    on ACK(t) from follower
        if pending == t
            acks += {follower}

    action Commit
        require pending != none and acks == Node - {self}
        committed := max(committed, the(pending))
        if state == trans
            state := invalid
        elif state in {write, replay}
            state := valid
        for n in Node - {self}
            send VAL(the(pending)) to n
        pending := none

    on VAL(t)
        if t == ts or any_val
            state := valid

invariant Consistent:
    forall a, b: Node. state[a] == valid and state[b] == valid implies ts[a] == ts[b] and value[a] == value[b]
invariant ReadsLatest: forall n: Node. state[n] == valid implies ts[n] == committed
reachable Replicated: forall n: Node. state[n] == valid and ts[n].version == max_version

instance small: nodes = 2, Value = 2, max_version = 2
    expect holds

instance flawed: nodes = 2, Value = 2, max_version = 2, any_val = true
    expect violates Consistent
