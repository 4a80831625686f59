protocol write_behind
sort Key, Value
record Put(k: Key, v: Value)
var mem: map Key -> Value? = {k: none for k in Key}
var disk: map Key -> Value? = {k: none for k in Key}
var pending: seq[Put] = []
var dirty: map Key -> int = {k: 0 for k in Key}
action Write(k: Key, v: Value)
    mem[k] := v
    pending += [Put(k, v)]
    dirty[k] += 1
action Flush
    require pending != []
    let p = pending[0]
    disk[p.k] := p.v
    dirty[p.k] -= 1
    pending := pending[1:]
invariant Clean: forall k: Key. dirty[k] == 0 implies disk[k] == mem[k]
instance small: Key = 2, Value = 2
    bound len(pending) <= 3
