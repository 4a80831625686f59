protocol log_snapshots
    "A leader sends its whole log, and followers keep the longest."
sort Follower, Value
message Snapshot(entries: seq[Value])
single process Leader
    var log: seq[Value] = []
    action Append(v: Value)
        log := log + [v]
    action Publish
        send Snapshot(log)
process Follower
    var copy: seq[Value] = []
    on Snapshot(entries)
        require len(entries) > len(copy)
        copy := entries
invariant Prefix: forall f: Follower. starts_with(log, copy[f])
instance two: Follower = 2, Value = 2, bound len(log) <= 2
