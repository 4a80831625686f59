# A writer appends entries to a quorum of storage nodes as in BookKeeper, and a client that takes
# over fences the nodes, reads forward to find the end, and closes the ledger there. The flaw is that
# recovery reads do not fence, so a node can deny having an entry and then accept it from the writer.
protocol ledger_recovery

sort Bookie, Reader
param max_entries: int
param ack_quorum: int
param reads_do_not_fence: bool = false
assume 1 <= ack_quorum and ack_quorum <= len(Bookie)
type Count = 0..max_entries
type EntryId = 1..max_entries + 1

enum Phase = idle, fencing, reading, rewriting, closed

network set
message Add(e: EntryId, known_confirmed: Count)
message Added(e: EntryId)
message Fence
message Fenced(known_confirmed: Count)
message Read(e: EntryId)
message ReadResult(e: EntryId, found: bool)
message Rewrite(e: EntryId)
message Rewritten(e: EntryId)

# So many nodes that the others cannot form an ack quorum.
def blocks_writer(nodes: set[Bookie]) = len(nodes) > len(Bookie) - ack_quorum

single process Writer
    var written: Count = 0
    var confirmed: Count = 0
    var acks: set[Bookie] = {}

    action Append
        require written < max_entries
        written += 1
        send Add(written, confirmed)

    on Added(e) from b
        require e == confirmed + 1
        acks += {b}
        if len(acks) >= ack_quorum
            confirmed := e
            acks := {}

process Bookie
    var entries: set[EntryId] = {}
    var last_confirmed: Count = 0
    var fenced: bool = false

    on Add(e, known_confirmed)
        require not fenced
        entries += {e}
        last_confirmed := max(last_confirmed, known_confirmed)
        send Added(e)

    on Fence from r
        fenced := true
        send Fenced(last_confirmed) to r

    on Read(e) from r
        if not reads_do_not_fence
            fenced := true
        send ReadResult(e, e in entries) to r

    on Rewrite(e) from r
        entries += {e}
        send Rewritten(e) to r

process Reader
    var phase: Phase = idle
    var recovered: Count = 0
    var replies: set[Bookie] = {}

    def enter(next: Phase)
        phase := next
        replies := {}

    action Recover
        require phase == idle
        enter(fencing)
        send Fence

    on Fenced(known_confirmed) from b
        require phase == fencing
        recovered := max(recovered, known_confirmed)
        replies += {b}
        if blocks_writer(replies)
            enter(reading)
            send Read(recovered + 1)

    on ReadResult(e, found) from b
        require phase == reading and e == recovered + 1
        if found
            enter(rewriting)
            send Rewrite(e)
        else
            replies += {b}
            if blocks_writer(replies)
                enter(closed)

    on Rewritten(e) from b
        require phase == rewriting and e == recovered + 1
        replies += {b}
        if len(replies) >= ack_quorum
            recovered := e
            enter(reading)
            send Read(e + 1)

invariant NoConfirmedEntryLost: forall r: Reader. phase[r] == closed implies confirmed <= recovered[r]
invariant RecoveredEntriesReplicated:
    forall r: Reader.
        forall e in 1..recovered[r].
            len({b for b in Bookie if e in entries[b]}) >= ack_quorum

instance good: Bookie = 3, Reader = 1, max_entries = 1, ack_quorum = 2
    expect holds

instance flawed: Bookie = 3, Reader = 1, max_entries = 1, ack_quorum = 2, reads_do_not_fence = true
    expect violates NoConfirmedEntryLost
