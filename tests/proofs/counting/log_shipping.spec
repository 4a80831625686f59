protocol log_shipping
    "A backup that has applied the whole log has the primary's values."
sort Key, Value
record Entry(key: Key, value: Value)
var log: seq[Entry] = []
var applied: int = 0
var primary: map Key -> Value? = {k: none for k in Key}
var backup: map Key -> Value? = {k: none for k in Key}
action Write(k: Key, v: Value)
    log := log + [Entry(k, v)]
    primary[k] := v
action Apply
    require applied < len(log)
    let entry = log[applied]
    backup[entry.key] := entry.value
    applied += 1
invariant CaughtUp: applied == len(log) implies backup == primary
instance small: Key = 2, Value = 2, bound len(log) <= 3
