protocol kafka_replication
    "Kafka's replication of a partition, and how a follower's log is cut (KIP-101, 2016, and KIP-279, 2018)."

sort Replica
enum Truncation = high_watermark, epoch_end, common_epoch           # before KIP-101, with it, with KIP-279

param max_epoch: int
param max_log: int
param truncation: Truncation = common_epoch

assume max_epoch >= 1 and max_log >= 1

type Epoch = 0..max_epoch
type Begun = 1..max_epoch
type Offset = 0..max_log
type Log = seq[Begun, max_log]                      # of a record only its leader epoch counts
enum Role = unknown, leads, truncating, follows

network set
message LeaderAndIsr(epoch: Begun, leader: Replica, isr: set[Replica])
message Fetch(epoch: Begun, offset: Offset)
message FetchResponse(epoch: Begun, offset: Offset, records: Log, hw: Offset)
message OffsetForLeaderEpoch(epoch: Begun, asked: Epoch, offset: Offset)
message EndOffset(epoch: Begun, asked: Epoch, offset: Offset, known: Epoch, end: Offset)

ghost committed: Log = []                           # whatever a leader has ever called committed

def last_epoch(l: Log) = 0 if l == [] else last(l)
def end_of(l: Log, e: Epoch) = len({i for i in indices(l) if l[i] <= e})

# Names a leader among the replicas in sync, whenever it takes the leader for dead, and drops from them whoever is too slow.
single process Controller
    durable epoch: Epoch = 0
    durable leader: Replica? = none
    durable isr: set[Replica] = Replica

    action Elect(r: Replica)
        require r in isr and epoch + 1 in Epoch
        epoch += 1
        leader := r
        send LeaderAndIsr(epoch, r, isr)

    action Shrink(r: Replica)
        require leader != none and r in isr and r != leader
        isr -= {r}
        send LeaderAndIsr(epoch, the(leader), isr)

process Replica
    durable log: Log = []
    durable hw: Offset = 0                          # the high watermark: as far as it knows, all before is committed
    durable epoch: Epoch = 0
    var role: Role = unknown
    var leader: Replica? = none                     # of a follower
    var isr: set[Replica] = {}                      # of a leader
    var ends: map Replica -> Offset = {r: 0 for r in Replica}       # of a leader: how far the followers are

    on LeaderAndIsr(e, l, s)
        discard e < epoch
        if e > epoch or role == unknown
            epoch := e
            ends := {r: 0 for r in Replica}
            isr := s if l == self else {}
            leader := none if l == self else l
            if l == self
                role := leads
            elif truncation == high_watermark
                role := follows
                log := log[0:hw]
                send Fetch(epoch, len(log)) to l
            else
                role := truncating
                send OffsetForLeaderEpoch(epoch, last_epoch(log), len(log)) to l
        else
            require role == leads and not isr subset s
            isr := isr & s

    # ── the leader ──
    action Produce
        require role == leads and len(log) < max_log
        log := log + [epoch]

    on Fetch(e, offset) from f
        discard e < epoch or e == epoch and role == leads and offset < ends[f]
        require e == epoch and role == leads and offset <= len(log)
        ends[f] := offset
        send FetchResponse(epoch, offset, log[offset:], hw) to f

    # Committed is what all replicas in sync have.
    action Commit
        let n = min(len(log) if r == self else ends[r] for r in isr | {self})
        require role == leads and n > hw
        hw := n
        committed := committed + log[min(len(committed), n):n]

    on OffsetForLeaderEpoch(e, asked, offset) from f
        discard e < epoch
        require e == epoch and role == leads
        let end = end_of(log, asked)
        send EndOffset(epoch, asked, offset, last_epoch(log[0:end]), end) to f

    # ── the follower ──
    on EndOffset(e, asked, offset, known, end)
        discard e < epoch or e == epoch and role == follows
        require e == epoch and role == truncating and offset == len(log) and asked == last_epoch(log)
        let upto = min(end, end_of(log, known) if truncation == common_epoch else len(log))
        log := log[0:upto]
        if truncation == epoch_end or upto == 0 or last_epoch(log) == known
            role := follows
            send Fetch(epoch, upto) to the(leader)
        else                                        # it does not have that epoch: is the one before known there?
            send OffsetForLeaderEpoch(epoch, last_epoch(log), upto) to the(leader)

    # The high watermark comes a fetch later than the record.
    on FetchResponse(e, offset, records, h)
        discard e < epoch
            or e == epoch
            and role == follows
            and (offset < len(log) or offset == len(log) and records == [] and h <= hw)
        require e == epoch and role == follows and offset == len(log)
        log := log + records
        hw := max(hw, min(h, len(log)))
        send Fetch(epoch, len(log)) to the(leader)

# What was committed is in the log of every leader that is named later.
invariant NoLoss:
    forall r: Replica.
        role[r] == leads and Replica.epoch[r] == Controller.epoch
        implies len(log[r]) >= len(committed) and log[r][0:len(committed)] == committed
invariant NoDivergence:
    forall r: Replica.
        hw[r] <= len(log[r]) implies hw[r] <= len(committed) and committed[0:hw[r]] == log[r][0:hw[r]]
invariant WatermarkInLog: forall r: Replica. hw[r] <= len(log[r])
reachable AllCommitted: len(committed) == max_log
liveness Committed:
    (exists r: Replica. role[r] == leads and len(log[r]) == max_log)
    leads_to len(committed) == max_log
terminal: true

instance two: Replica = 2, max_epoch = 2, max_log = 1, fault crash(Replica) <= 1
    expect holds
    states 11672 by "TLC"
    orbits 5837 by "TLC with SYMMETRY"

instance three_epochs: Replica = 2, max_epoch = 3, max_log = 2
    expect holds
    states 42273 by "TLC"
    orbits 21137 by "TLC with SYMMETRY"

instance three_replicas: Replica = 3, max_epoch = 2, max_log = 1
    expect holds
    states 165994 by "TLC"
    orbits 27747 by "TLC with SYMMETRY"

instance restart: Replica = 2, max_epoch = 2, max_log = 1, truncation = high_watermark
    fault crash(Replica) <= 1
    expect violates NoLoss
    length 12 by "TLC"

instance fast_failover: Replica = 2, max_epoch = 3, max_log = 2, truncation = epoch_end
    expect violates NoDivergence
    length 15 by "TLC"

# Followers need not fetch here. Whoever does not is dropped from the replicas in sync, or nothing is committed.
instance shrinks: Replica = 2, max_epoch = 1, max_log = 1, fair Shrink, fair on LeaderAndIsr, fair Commit
    asks Committed
    expect holds
    states 111 by "TLC"

instance never_shrinks: Replica = 2, max_epoch = 1, max_log = 1, fair on LeaderAndIsr, fair Commit
    asks Committed
    expect violates Committed
    states 111 by "TLC"

# With four epochs, a follower may lack the epoch that the leader names, and has to ask again.
# To save states, records are committed only in the first epoch.
instance four_epochs: Replica = 2, max_epoch = 4, max_log = 2
    bound in_flight <= 4 and (committed == [] or Controller.epoch == 1)
    expect holds
    orbits 11419 by "TLC with SYMMETRY"
