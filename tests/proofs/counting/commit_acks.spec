protocol commit_acks
    "The coordinator counts votes, and then acknowledgements, before it forgets the transaction."
sort Site
enum Local = idle, voted, committed, aborted
enum Global = voting, committing, aborting, forgotten
message VoteYes(site: Site)
message VoteNo(site: Site)
message DoCommit
message DoAbort
message Done(site: Site)
single process Coord
    var phase: Global = voting
    var pending: set[Site] = Site
    var yes_votes: 0..len(Site) = 0
    var acks: int = 0
    var acked: map Site -> bool = {s: false for s in Site}
    on VoteYes(s)
        require phase == voting and s in pending
        pending -= {s}
        yes_votes += 1
    on VoteNo(s)
        require phase == voting
        phase := aborting
        send DoAbort
    action Commit
        require phase == voting and yes_votes == len(Site)
        phase := committing
        send DoCommit
    on Done(s)
        require phase == committing and not acked[s]
        acked[s] := true
        acks += 1
        if acks == len(Site)
            phase := forgotten
process Site
    var local: Local = idle
    action Yes
        require local == idle
        local := voted
        send VoteYes(self)
    action No
        require local == idle
        local := aborted
        send VoteNo(self)
    on DoCommit
        local := committed
        send Done(self)
    on DoAbort
        local := aborted
invariant Consistent: forall a, b: Site. not (local[a] == committed and local[b] == aborted)
invariant Forgets: phase == forgotten implies forall s: Site. local[s] == committed
instance three: Site = 3
