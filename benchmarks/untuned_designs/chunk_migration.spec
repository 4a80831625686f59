# A shard hands a range of keys to another while it keeps serving writes, as MongoDB does: it copies
# the documents, copies again those that changed, and blocks writes only for the final handover.
# The flaw is that a key counts as clean when its copy is acknowledged, which hides a later write.
protocol chunk_migration

sort Shard, Key, Value
param first: Shard
param clean_on_ack: bool = false

enum Role = outsider, owner, donating, frozen

network fifo
message Write(k: Key, v: Value?)
message Written
message WrongShard
message Copy(k: Key, v: Value?)
message Copied(k: Key)
message Handover

ghost latest: map Key -> Value? = {k: none for k in Key}

process Shard
    var role: Role = owner if self == first else outsider
    var data: map Key -> Value? = {k: none for k in Key}
    var recipient: Shard? = none
    var dirty: set[Key] = {}
    var copying: set[Key] = {}

    # Writing none deletes the document. Writes wait while the range is frozen.
    on Write(k, v)
        require role != frozen
        if role == outsider
            send WrongShard
        else
            data[k] := v
            latest[k] := v
            if role == donating
                dirty += {k}
            send Written

    action StartMigration(s: Shard)
        require role == owner and s != self
        role := donating
        recipient := s
        dirty := {k for k in Key if data[k] != none}

    action SendCopy(k: Key)
        require k in dirty and k not in copying
        copying += {k}
        if not clean_on_ack
            dirty -= {k}
        send Copy(k, data[k]) to the(recipient)

    on Copy(k, v) from donor
        data[k] := v
        send Copied(k) to donor

    on Copied(k)
        copying -= {k}
        if clean_on_ack
            dirty -= {k}

    action Freeze
        require role == donating
        role := frozen

    action Commit
        require role == frozen and dirty == {} and copying == {}
        send Handover to the(recipient)
        role := outsider
        recipient := none
        data := {k: none for k in Key}

    on Handover
        role := owner

single process Router
    var route: Shard = first
    var busy: bool = false

    action Submit(k: Key, v: Value?)
        require not busy
        busy := true
        send Write(k, v) to route

    on Written
        busy := false

    # The routing table may be stale again by the time it is read.
    on WrongShard
        choose s in Shard where s != route
        route := s
        busy := false

invariant OneOwner: forall a, b: Shard. role[a] != outsider and role[b] != outsider implies a == b
invariant NoLostWrite: forall s: Shard. role[s] != outsider implies data[s] == latest

instance good: Shard = 2, Key = 2, Value = 2
    expect holds

instance flawed: Shard = 2, Key = 1, Value = 2, clean_on_ack = true
    expect violates NoLostWrite
