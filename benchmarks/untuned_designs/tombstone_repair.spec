# Replicas in the style of Cassandra record a delete as a tombstone, spread rows and tombstones by
# repair, and compact a tombstone away once every replica is known to have had it. The flaw is to
# compact after a grace period alone, so a replica that missed the delete brings the row back.
protocol tombstone_repair

sort Replica, Row
param intake: Replica
param max_session: int
param purge_after_grace: bool = false
type Session = 0..max_session

network set
message Repair(id: Session)
message Contents(id: Session, rows: set[Row], graves: set[Row])

process Replica
    var used: set[Row] = {}
    var live: set[Row] = {}
    var tombstones: set[Row] = {}
    var informed: map Row -> set[Replica] = {r: {} for r in Row}
    var session: Session = 0
    var repairing: bool = false
    ghost deleted: set[Row] = {}

    # Row keys are unique, and one replica hands them out.
    action Insert(r: Row)
        require self == intake and r not in used
        used += {r}
        live += {r}

    action Delete(r: Row)
        require r in live
        live -= {r}
        tombstones += {r}
        deleted += {r}

    action StartRepair(peer: Replica)
        require peer != self and session < max_session
        session += 1
        repairing := true
        send Repair(session) to peer

    on Repair(id) from peer
        send Contents(id, live, tombstones) to peer

    on Contents(id, rows, graves) from peer
        require repairing and id == session
        repairing := false
        tombstones += graves
        deleted += graves
        live := (live | rows) - tombstones
        for r in graves
            informed[r] += {peer}

    # Compaction aborts a running repair, whose reply may be older than the delete.
    action Compact(r: Row)
        require r in tombstones
        require purge_after_grace or informed[r] | {self} == Replica
        tombstones -= {r}
        informed[r] := {}
        repairing := false

invariant NoZombie: forall n: Replica. live[n] & deleted[n] == {}

terminal: forall n: Replica. session[n] == max_session

instance good: Replica = 2, Row = 1, max_session = 2
    expect holds

instance flawed: Replica = 2, Row = 1, max_session = 2, purge_after_grace = true
    expect violates NoZombie
