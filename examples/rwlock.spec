protocol rwlock
    "A readers-writer lock whose users may be cancelled."

sort Task
enum Phase = idle, wants_read, wants_write, reading, writing
param prefers_writers: bool = true

var phase: map Task -> Phase = {t: idle for t in Task}

def someone(p: Phase) = exists t: Task. phase[t] == p

action Ask(t: Task, write: bool)
    require phase[t] == idle
    phase[t] := wants_write if write else wants_read

fair action Read(t: Task)
    require phase[t] == wants_read and not someone(writing)
    require not (prefers_writers and someone(wants_write))
    phase[t] := reading

fair action Write(t: Task)
    require phase[t] == wants_write and not someone(reading) and not someone(writing)
    phase[t] := writing

action Leave(t: Task)
    require phase[t] in {reading, writing}
    phase[t] := idle

action Cancel(t: Task)
    require phase[t] != idle
    phase[t] := idle

invariant Exclusive:
    forall a, b: Task. a != b and phase[a] == writing implies phase[b] not in {reading, writing}

instance three: Task = 3
    expect holds

# Promises nothing to readers: they may wait, or go ahead of a writer.
instance lenient: Task = 3, prefers_writers = false, unfair Read
    expect holds
