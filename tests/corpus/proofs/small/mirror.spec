protocol mirror
param top: int
network fifo
message Copy(v: 0..top)
message Got(v: 0..top)
single process Primary
    var version: 0..top = 0
    var safe: 0..top = 0
    action Write
        require version < top
        version += 1
        send Copy(version)
    on Got(v)
        safe := v
single process Backup
    durable copy: 0..top = 0
    on Copy(v)
        copy := max(copy, v)
        send Got(v)
invariant Safe: safe <= copy and copy <= version
terminal: true
instance three: top = 3, fault crash(Backup) <= 1
instance forgets: top = 3, fault crash(Backup) <= 1, volatile copy
