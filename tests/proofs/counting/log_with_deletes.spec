protocol log_with_deletes
    "A backup applies a log of puts and deletes."
sort Key, Value
record Put(key: Key, value: Value)
record Delete(key: Key)
type Entry = Put or Delete
var log: seq[Entry] = []
var applied: int = 0
var primary: map Key -> Value? = {k: none for k in Key}
var backup: map Key -> Value? = {k: none for k in Key}
action Write(k: Key, v: Value)
    log := log + [Put(k, v)]
    primary[k] := v
action Erase(k: Key)
    log := log + [Delete(k)]
    primary[k] := none
action Apply
    require applied < len(log)
    let entry = log[applied]
    backup[entry.key] := entry.value if entry in Put else none
    applied += 1
invariant CaughtUp: applied == len(log) implies backup == primary
instance small: Key = 2, Value = 2, bound len(log) <= 3
