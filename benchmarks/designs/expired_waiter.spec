# Source (from memory): Jepsen's analysis of etcd 3.4.3. A client could be told that it had
# a lock although its lease had ended while it waited, and updates to a set were lost.
# The remedy is to write in a transaction that tests whether the lock key still exists.
protocol expired_waiter

network bag

sort Client
param leases: int
param guard_write: bool = true
assume leases >= 1

type Revision = 1..leases
enum Phase = idle, locking, reading, writing

message Lock
message Acquired(key: Revision)
message Read(key: Revision)
message Value(key: Revision, members: set[Client])
message Write(key: Revision, members: set[Client])
message Written(key: Revision, ok: bool)
message Unlock(key: Revision)

single process Store
    var revision: 0..leases = 0
    var live: set[Revision] = {}
    var waiter: map Revision -> Client? = {k: none for k in Revision}
    var roster: set[Client] = {}

    on Lock from c
        require revision < leases
        revision += 1
        live += {revision}
        waiter[revision] := c

    action Wake(k: Revision)
        let c = waiter[k]
        require c != none
        require forall other in live. other >= k
        waiter[k] := none
        send Acquired(k) to c

    action Expire(k: Revision)
        require k in live
        live -= {k}

    on Read(k) from c
        send Value(k, roster) to c

    on Write(k, members) from c
        let ok = k in live or not guard_write
        if ok
            roster := members
        send Written(k, ok) to c

    on Unlock(k)
        live -= {k}

process Client
    var phase: Phase = idle
    var held: Revision? = none
    durable enrolled: bool = false

    action Enrol
        require phase == idle and not enrolled
        phase := locking
        send Lock

    on Acquired(k)
        if phase == locking
            held := k
            phase := reading
            send Read(k)

    on Value(k, members)
        if phase == reading and held == k
            phase := writing
            send Write(k, members | {self})

    on Written(k, ok)
        if phase == writing and held == k
            enrolled := ok
            phase := idle
            held := none
            send Unlock(k)

invariant NoLostUpdate: forall c: Client. enrolled[c] implies c in roster

terminal: true

instance good: Client = 2, leases = 3, fault loss <= 1, fault crash(Client) <= 1
    expect holds

instance flawed: Client = 2, leases = 3, fault loss <= 1, fault crash(Client) <= 1, guard_write = false
    expect violates NoLostUpdate
