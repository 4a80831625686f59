protocol mirror
    "A primary keeps a table, and copies each changed entry to its replicas a little later."

sort Key, Value, Replica
param limit: int

network fifo
message Copy(key: Key, v: Value?, version: 0..limit)

single process Primary
    durable table: map Key -> Value? = {k: none for k in Key}
    durable stale: set[Key] = {}
    durable clock: 0..limit = 0

    action Write(key: Key, v: Value)
        table[key] := v
        stale += {key}

    action Read(key: Key, result: Value?)
        require result == table[key]

    action Flush(key: Key)
        require key in stale and clock + 2 <= limit
        choose gap in 1..2
        clock += gap
        stale -= {key}
        send Copy(key, table[key], clock)

process Replica
    durable copies: map Key -> Value? = {k: none for k in Key}
    var latest: 0..limit = 0
    var shown: 0..limit = 0
    durable side: bool in {false, true}

    on Copy(key, v, version)
        copies[key] := v
        latest := version

    action Show
        require shown != latest
        shown := latest

invariant Behind: forall r: Replica. latest[r] <= clock

instance small: Key = 2, Value = 2, Replica = 2, limit = 3
