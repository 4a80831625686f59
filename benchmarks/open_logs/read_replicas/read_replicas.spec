# A database takes writes at its primary and serves reads from replicas, which apply the writes in order and lag by at most six.
# The log shows writes and reads with their values, but omits all replication.
# The planted bug serves a read from a row cache that was not invalidated, with a value that the replica must have overwritten.
protocol read_replicas

sort Replica, Key
param max_lag: int = 6
param max_value: int = 9
type Value = 0..max_value
record Change(key: Key, value: Value)

var primary: map Key -> Value = {k: 0 for k in Key}
var table: map Replica -> map Key -> Value = {r: {k: 0 for k in Key} for r in Replica}
var backlog: map Replica -> seq[Change, max_lag] = {r: [] for r in Replica}

action Write(k: Key, v: Value)
    require forall r: Replica. len(backlog[r]) < max_lag
    primary[k] := v
    for r in Replica
        backlog[r] += [Change(k, v)]

action Apply(r: Replica)
    require len(backlog[r]) > 0
    let change = backlog[r][0]
    table[r][change.key] := change.value
    backlog[r] := backlog[r][1:]

action Read(r: Replica, k: Key, v: Value)
    require table[r][k] == v

invariant CaughtUp: forall r: Replica. len(backlog[r]) == 0 implies table[r] == primary

instance small: Replica = 2, Key = 2, max_lag = 2, max_value = 1
