# A controller like the one in Kubernetes moves single-writer volumes between nodes, and waits for
# the old node to unmount before it gives a volume to the next. The flaw is a forced detach after a
# timeout, which lets a slow node keep writing to a volume that another node has mounted.
protocol volume_attach

sort Node, Volume
param force_detach: bool = false

enum Status = free, attaching, attached, detaching

network bag
message Mount(v: Volume)
message Mounted(v: Volume)
message Unmount(v: Volume)
message Unmounted(v: Volume)

single process Controller
    var status: map Volume -> Status = {v: free for v in Volume}
    var holder: map Volume -> Node? = {v: none for v in Volume}

    action Schedule(v: Volume, n: Node)
        require status[v] == free
        status[v] := attaching
        holder[v] := n
        send Mount(v) to n

    on Mounted(v) from n
        if status[v] == attaching and holder[v] == n
            status[v] := attached

    action Evict(v: Volume)
        require status[v] == attached
        status[v] := detaching
        send Unmount(v) to the(holder[v])

    on Unmounted(v) from n
        if status[v] == detaching and holder[v] == n
            status[v] := free
            holder[v] := none

    # The careful controller only raises an alert, and keeps waiting.
    action Timeout(v: Volume)
        require status[v] == detaching
        if force_detach
            status[v] := free
            holder[v] := none

process Node
    var mounts: set[Volume] = {}

    on Mount(v)
        mounts += {v}
        send Mounted(v)

    on Unmount(v)
        mounts -= {v}
        send Unmounted(v)

invariant SingleWriter: forall a, b: Node. a != b implies mounts[a] & mounts[b] == {}

instance good: Node = 3, Volume = 2
    expect holds

instance flawed: Node = 2, Volume = 1, force_detach = true
    expect violates SingleWriter
