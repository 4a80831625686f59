protocol kafka_elr
    "Kafka's last replica standing, and the Eligible Leader Replicas that fix it (KIP-966, 2023)."

sort Replica
param first: Replica                                # the first leader
param min_isr: int = 2
param max_changes: int                              # of the ISR or the leader
param max_log: int
param kip_966: bool = true                          # false: there is no ELR, and the last replica stays in the ISR
param maximal_isr: bool = true                      # false: the leader counts on a new member only once it is confirmed

type Epoch = 0..max_changes
type Log = seq[Epoch, max_log]                      # of a record only its leader epoch counts
record Partition(leader: Replica?, leader_epoch: Epoch, partition_epoch: Epoch, isr: set[Replica])

def at_first() = Partition(first, 0, 0, Replica)

network fifo
message Metadata(partition: Partition)
message Register                                    # after an unclean shutdown
message Registered(partition: Partition)
message Fetch(leader_epoch: Epoch, broker_epoch: int, log: Log)
message FetchResponse(leader_epoch: Epoch, log: Log)
message Refused
message AlterPartition(partition_epoch: Epoch, follower: Replica, broker_epoch: int)
message IneligibleReplica

ghost committed: Log = []                           # the log up to the True HWM

single process Controller
    durable current: Partition = at_first()
    durable elr: set[Replica] = {}
    durable broker_epochs: map Replica -> int = {r: 0 for r in Replica}

    def change(leader: Replica?, isr: set[Replica])
        require current.partition_epoch < max_changes
        let elected = leader != none and leader != current.leader
        let leader_epoch = current.leader_epoch + 1 if elected else current.leader_epoch
        # While the ISR is below MinISR nothing is committed, so whoever leaves it stays complete.
        elr := (elr | current.isr) - isr if kip_966 and len(isr) < min_isr else {}
        current := Partition(leader, leader_epoch, current.partition_epoch + 1, isr)
        send Metadata(current)

    def fence(r: Replica)
        let stays = not kip_966 and current.isr == {r}
        change(none if current.leader == r else current.leader, current.isr if stays else current.isr - {r})

    def is_active(r: Replica) = r in current.isr and (current.isr != {r} or current.leader == r)

    action Fence(r: Replica)
        require is_active(r)
        fence(r)

    action Elect(r: Replica)
        require current.leader == none and r in (current.isr if current.isr != {} else elr)
        change(r, current.isr | {r})

    on Register from r
        if r in current.isr and (kip_966 or is_active(r))
            fence(r)
        elr -= {r}
        broker_epochs[r] += 1
        send Registered(current) to r

    # A stale partition epoch needs no answer: newer metadata is on its way to the leader.
    on AlterPartition(partition_epoch, follower, broker_epoch) from leader
        if partition_epoch == current.partition_epoch
            if broker_epoch == broker_epochs[follower]
                change(current.leader, current.isr | {follower})
            else
                send IneligibleReplica to leader

process Replica
    durable log: Log = []
    durable broker_epoch: int = 0
    durable registering: int = 0                    # registrations without an answer
    var known: Partition = at_first()
    var fetching: bool = false
    var offsets: map Replica -> 0..max_log = {r: 0 for r in Replica}        # of a leader: how far the followers are
    var proposed: set[Replica] = {}                 # of a leader: the Maximal ISR is the ISR with these

    def leads() = registering == 0 and known.leader == self
    def follows() = registering == 0 and known.leader != none and known.leader != self

    def learn(partition: Partition)
        if partition.leader_epoch != known.leader_epoch or partition.leader != self
            offsets := {r: 0 for r in Replica}
        proposed := {}
        known := partition

    # An unclean shutdown loses what was only in the page cache.
    on restart
        choose flushed in 0..len(log)
        log := log[:flushed]
        broker_epoch += 1
        registering += 1
        send Register

    on Registered(partition)
        registering -= 1
        learn(partition)

    on Metadata(partition)
        if registering == 0
            learn(partition)

    action Produce
        require leads() and len(known.isr) >= min_isr and len(log) < max_log
        log := log + [known.leader_epoch]

    action AdvanceHighWatermark
        require leads() and len(known.isr) >= min_isr
        let replicas = known.isr | proposed if maximal_isr else known.isr
        let hwm = min(len(log) if r == self else offsets[r] for r in replicas)
        committed := committed + log[min(len(committed), hwm):hwm]

    action SendFetch
        require follows() and not fetching
        fetching := true
        send Fetch(known.leader_epoch, broker_epoch, log) to the(known.leader)

    on Fetch(epoch, its_broker_epoch, its_log) from f
        if leads() and epoch == known.leader_epoch
            if starts_with(log, its_log)
                offsets[f] := len(its_log)
            if its_log == log and f not in known.isr and proposed == {}
                proposed := {f}
                send AlterPartition(known.partition_epoch, f, its_broker_epoch)
            send FetchResponse(epoch, log) to f
        else
            send Refused to f

    # The follower truncates what diverges from the leader's log, and appends the rest.
    on FetchResponse(epoch, its_log)
        fetching := false
        if follows() and epoch == known.leader_epoch
            log := its_log

    on Refused
        fetching := false

    on IneligibleReplica
        proposed := {}

def is_fetching() = sent Fetch or sent FetchResponse or sent Refused
def is_complete(r: Replica) = starts_with(log[r], committed)

invariant LeaderCompleteness:
    forall r: Replica.
        registering[r] == 0 and known[r].leader == r and known[r].leader_epoch == current.leader_epoch
        implies is_complete(r)
invariant LeaderCandidateCompleteness:
    not kip_966 or forall r in current.isr | elr. broker_epoch[r] == broker_epochs[r] implies is_complete(r)
invariant ElrOnlyBelowMinIsr: elr == {} or kip_966 and len(current.isr) < min_isr and elr & current.isr == {}
# With fewer than MinISR unclean shutdowns, a clean election is possible.
invariant HasCandidate: sum(broker_epochs[r] for r in Replica) >= min_isr or current.isr | elr != {}
# A broker never uses an epoch again, so the controller can tell what it sent before a crash.
step BrokerEpochsGrow:
    forall r: Replica. registering'[r] > registering[r] implies broker_epoch'[r] > broker_epoch[r]
reachable Commits: committed != []
terminal: true

# The last replica loses a record, and the other one is elected from the ELR.
instance two: Replica = 2, max_changes = 3, max_log = 1, fault crash(Replica) <= 1
    bound in_flight <= 3
    expect holds
    orbits 11451 by "TLC with SYMMETRY"

# Before KIP-966, the last replica of the ISR is elected again, although it has lost a committed record.
instance last_replica_standing: Replica = 2, max_changes = 3, max_log = 1, kip_966 = false
    fault crash(Replica) <= 1
    bound in_flight <= 3
    expect violates LeaderCompleteness
    length 15 by "TLC"

# The leader commits without a follower that the controller has already added to the ISR.
instance no_maximal_isr: Replica = 2, min_isr = 1, max_changes = 2, max_log = 1, maximal_isr = false
    expect violates LeaderCandidateCompleteness
    length 7 by "TLC"

# The KIP's own example, with three replicas and a MinISR of two.
instance three: Replica = 3, max_changes = 4, max_log = 1, fault crash(Replica) <= 1
    bound in_flight <= (1 if is_fetching() else 3)
    not_checked "on AlterPartition", not_checked "on Refused", not_checked "on IneligibleReplica"
    expect holds
    orbits 14255 by "TLC with SYMMETRY"

# The same example before KIP-966.
instance three_before: Replica = 3, max_changes = 4, max_log = 1, kip_966 = false, fault crash(Replica) <= 1
    bound in_flight <= (1 if is_fetching() else 3)
    expect violates LeaderCompleteness
    length 21 by "TLC"

# The correct version of `no_maximal_isr`, with logs that diverge.
instance diverging: Replica = 2, min_isr = 1, max_changes = 3, max_log = 2
    not_checked "on Register", not_checked "on Registered", not_checked "on IneligibleReplica"
    expect holds
    orbits 12629 by "TLC with SYMMETRY"

# A follower rejoins the ISR, which empties the ELR.
instance rejoins: Replica = 3, max_changes = 3, max_log = 1
    bound in_flight <= (2 if is_fetching() else 3)
    not_checked "on Register", not_checked "on Registered", not_checked "on IneligibleReplica"
    expect holds
    orbits 4460 by "TLC with SYMMETRY"

# With MinISR unclean shutdowns the partition may stay without a leader, but none is incomplete.
instance two_crashes: Replica = 2, max_changes = 2, max_log = 1, fault crash(Replica) <= 2
    bound in_flight <= (1 if is_fetching() else 3)
    not_checked "on AlterPartition", not_checked "on Refused", not_checked "on IneligibleReplica"
    expect holds
    states 2279 by "TLC"
    orbits 2279 by "TLC with SYMMETRY"

# A follower rejoins an ISR that stays below MinISR, so the other one stays in the ELR.
instance below_min_isr: Replica = 3, min_isr = 3, max_changes = 3, max_log = 1
    bound in_flight <= (2 if is_fetching() else 3)
    not_checked "on Register", not_checked "on Registered", not_checked "on IneligibleReplica"
    expect holds
    orbits 2687 by "TLC with SYMMETRY"
