protocol log_consumer_group
    "Consumers read a log, process a record, and commit their offset afterwards."
sort Record, Consumer
enum Phase = idle, fetched, processed
var log: seq[Record] = []
var offset: map Consumer -> int = {c: 0 for c in Consumer}
var phase: map Consumer -> Phase = {c: idle for c in Consumer}
var current: map Consumer -> Record? = {c: none for c in Consumer}
var handled: map Consumer -> set[Record] = {c: {} for c in Consumer}
action Append(r: Record)
    log := log + [r]
action Fetch(c: Consumer)
    require phase[c] == idle and offset[c] < len(log)
    current[c] := log[offset[c]]
    phase[c] := fetched
action Process(c: Consumer)
    require phase[c] == fetched
    handled[c] += {the(current[c])}
    phase[c] := processed
action Commit(c: Consumer)
    require phase[c] == processed
    offset[c] += 1
    phase[c] := idle
action Crash(c: Consumer)
    phase[c] := idle
    current[c] := none
invariant AtLeastOnce: forall c: Consumer. forall i in indices(log). i < offset[c] implies log[i] in handled[c]
instance two: Record = 2, Consumer = 2, bound len(log) <= 3
