protocol mirror
    "A register on a primary. A write is answered once the backup has it, and reads wait for that."

sort Value
param most: int
param waits: bool = true

network bag
message Copy(v: Value)
message Copied

single process Primary
    durable value: Value? = none
    durable dirty: bool = false
    durable writes: 0..most = 0

    action Write(v: Value)
        require not dirty and writes < most
        writes += 1
        value := v
        dirty := true
        send Copy(v)

    action Read(result: Value?)
        require result == value and not (dirty and waits)

    on Copied
        dirty := false

single process Backup
    durable copy: Value? = none

    on Copy(v)
        copy := v
        send Copied

instance small: Value = 2, most = 2
