protocol suffix_buffer

sort Value
param room: int

var history: seq[Value] = []
var recent: seq[Value] = []
var shown: seq[Value] = []
var at: int = 0

action Add(v: Value)
    require len(history) < room
    history += [v]
    recent += [v]

action Trim
    require recent != []
    recent := recent[1:]

action Read
    shown := recent
    at := len(history) - len(recent)

invariant Safe: forall i in indices(shown). at + i in indices(history) and shown[i] == history[at + i]

instance small: Value = 2, room = 3
