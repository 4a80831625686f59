protocol transaction
    "Two-phase commit over replicated groups, as in Spanner (Corbett et al., 2012, section 4.2.1)."

sort Shard, Replica                             # the participants; the replicas of the coordinator's group
enum State = working, prepared, committed, aborted
enum Decision = commit, abort
param backups: int = 1
param quorum_size: int = len(Replica) // 2 + 1
param takes_over: bool = true                   # false: the coordinator has no successor
param stores_first: bool = true                 # false: the outcome is announced before a quorum has stored it
param fencing: bool = true                      # false: a replica takes the write of a leader that has been replaced

assume backups >= 1

type Backup = 1..backups                        # backup b leads in ballot b
type Ballot = 0..backups                        # the coordinator leads in ballot 0
record Stored(bal: Ballot, decision: Decision)
quorum Quorum(q) of Replica where len(q) >= quorum_size
enum Phase = idle, reading, writing, done

network set
message Prepared(shard: Shard)
message Write(bal: Ballot, decision: Decision)
message Written(replica: Replica, bal: Ballot)
message Read(bal: Ballot)
message Found(replica: Replica, bal: Ballot, stored: Stored?)
message Commit
message Abort

# Each shard is a group of replicas, too, which together appear as one that may crash but does not forget (see multi_paxos).
process Shard
    durable state: State = working

    action Prepare
        require state == working
        state := prepared
        send Prepared(self)

    action Refuse
        require state == working
        state := aborted
        ended += {aborted}

    on Commit
        require state not in {committed, aborted}
        state := committed
        ended += {committed}

    on Abort
        require state not in {committed, aborted}
        state := aborted
        ended += {aborted}

single process Coordinator
    var phase: Phase = idle
    var ready: set[Shard] = {}
    var decision: Decision = abort
    var stored: set[Replica] = {}

    on Prepared(shard)
        require phase == idle and shard not in ready
        ready += {shard}

    action Decide(d: Decision)
        require phase == idle and (d == abort or ready == Shard)
        phase := writing
        ready := {}
        decision := d
        send Write(0, d)
        if not stores_first
            if d == commit
                send Commit
            else
                send Abort

    on Written(replica, bal)
        require phase == writing and bal == 0 and replica not in stored
        stored += {replica}
        if stored in Quorum
            phase := done
            stored := {}
            if decision == commit
                send Commit
            else
                send Abort

# Becomes the leader of the coordinator's group when it has heard nothing for too long: at any time, that is.
process Backup
    var phase: Phase = idle
    var heard: set[Replica] = {}
    var best: Stored? = none

    action TakeOver
        require takes_over and phase == idle
        phase := reading
        send Read(self)

    # What a quorum may have stored stands; otherwise nothing was announced, and it aborts.
    on Found(replica, bal, stored)
        require phase == reading and bal == self and replica not in heard
        heard += {replica}
        if stored != none and (best == none or the(stored).bal > the(best).bal)
            best := stored
        if heard in Quorum
            let d = abort if best == none else the(best).decision
            phase := writing
            heard := {}
            best := Stored(self, d)
            send Write(self, d)

    on Written(replica, bal)
        require phase == writing and bal == self and replica not in heard
        heard += {replica}
        if heard in Quorum
            phase := done
            heard := {}
            if the(best).decision == commit
                send Commit
            else
                send Abort

process Replica
    durable promised: Ballot = 0
    durable entry: Stored? = none

    on Read(bal)
        require bal > promised
        promised := bal
        send Found(self, bal, entry)

    on Write(bal, d)
        require (bal >= promised or not fencing) and (entry == none or bal > the(entry).bal)
        promised := max(promised, bal)
        entry := Stored(bal, d)
        send Written(self, bal)

ghost ended: set[State] = {}                    # how the transaction has ever ended in a shard, crash or not

def final(s: Shard) = state[s] in {committed, aborted}

invariant Atomic: not (aborted in ended and committed in ended)
invariant OneOutcome: not (sent Commit and sent Abort)
invariant AllWilling: sent Commit implies forall s: Shard. sent Prepared(s)
reachable Committed: forall s: Shard. state[s] == committed
reachable Aborted: forall s: Shard. state[s] == aborted
liveness Ends: eventually forall s: Shard. final(s)

# No step leads back, so that without deadlock every behaviour ends here: no shard stays in doubt, and none keeps its locks.
terminal: forall s: Shard. final(s)

refines atomic_commit
    RM = Shard
    prepared = {s for s in Shard if state[s] == prepared}
    committed = {s for s in Shard if state[s] == committed}
    aborted = {s for s in Shard if state[s] == aborted}
    stopped = {}

instance small: Shard = 2, Replica = 3
    expect holds
    states 38368 by "TLC"
    orbits 5405 by "TLC with SYMMETRY"

instance coordinator_stops: Shard = 2, Replica = 3, fault stop(Coordinator) <= 1
    expect holds
    states 76736 by "TLC"
    orbits 10810 by "TLC with SYMMETRY"

instance replica_stops: Shard = 2, Replica = 3, fault stop(Replica) <= 1
    expect holds
    states 153472 by "TLC"
    orbits 19369 by "TLC with SYMMETRY"

instance all_crash: Shard = 2, Replica = 3, fault crash(Shard) <= 1, fault crash(Replica) <= 1
    expect holds
    states 153472 by "TLC"
    orbits 21620 by "TLC with SYMMETRY"

instance two_backups: Shard = 1, Replica = 2, backups = 2
    expect holds
    states 14238 by "TLC"
    orbits 7476 by "TLC with SYMMETRY"

instance blocking: Shard = 2, Replica = 3, takes_over = false, fault stop(Coordinator) <= 1
    expect deadlock
    length 3 by "TLC"

instance announces_early: Shard = 2, Replica = 3, stores_first = false
    expect violates OneOutcome
    length 14 by "TLC"

instance unfenced: Shard = 2, Replica = 3, fencing = false
    expect violates OneOutcome
    length 18 by "TLC"

instance amnesia: Shard = 2, Replica = 3, fault crash(Replica) <= 1, volatile promised, volatile entry
    expect violates OneOutcome
    length 19 by "TLC"

instance forgetful_shard: Shard = 2, Replica = 3, fault crash(Shard) <= 1, volatile state
    expect violates Atomic
    length 12 by "TLC"

# Every shard learns the outcome though the coordinator may stop ...
instance ends: Shard = 1, Replica = 2, fair Shard, unfair Refuse, fair Backup, fair Replica
    asks Ends
    expect holds
    states 774 by "TLC"

# ... because a backup takes over.
instance no_successor: Shard = 1, Replica = 2, fair Shard, unfair Refuse, fair Replica
    asks Ends
    expect violates Ends
    states 774 by "TLC"

instance atomic: Shard = 1, Replica = 2, fair Shard, unfair Refuse, fair Backup, fair Replica
    asks atomic_commit
    expect holds
    states 774 by "TLC"

# Only with three ballots can a quorum report two different decisions, of which the latest must win.
# To save states, the second backup begins after the first has written, only a quorum answers each,
# and ballot 0 reaches one replica.
instance three_ballots: Shard = 1, Replica = 3, backups = 2
    bound (sent Read(2) implies sent Write(1, _)) and forall b: Ballot. len({r for r in Replica if sent Found(r, b, _)}) <= 2 and len({r for r in Replica if sent Written(r, b)}) <= min(b + 1, 2)
    expect holds
    orbits 26016 by "TLC with SYMMETRY"
