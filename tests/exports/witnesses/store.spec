protocol store
    "Nodes write and flush, and ask for a copy after a crash. The tests add a network and an instance; Store.tla says the same."

sort Node

message Back
message Copy(value: bool)

process Node
    durable disk: bool = false
    var cache: bool = disk
    var eager: bool in {true, false}
    var recovering: bool = false
    ghost progress: 0..2 = 0

    action Write
        require eager and not cache
        cache := true
        progress := max(progress, 1)

    action Flush
        require cache and not disk
        disk := true
        progress := 2

    on restart
        recovering := not cache
        send Back

    on Back from q
        send Copy(cache) to q

    on Copy(v)
        require recovering
        recovering := false
        cache := cache or v

invariant WrittenIsCached: forall n: Node. progress[n] >= 1 implies cache[n]
invariant FlushedIsCached: forall n: Node. progress[n] == 2 implies cache[n]
invariant FlushedIsOnDisk: forall n: Node. progress[n] == 2 implies disk[n]

terminal: forall n: Node. disk[n] or not eager[n]
