protocol zab
    "Zab, the atomic broadcast of ZooKeeper (Junqueira, Reed, Serafini, DSN 2011), in the phases of Zab 1.0 (Medeiros, 2012)."

# The phases come first, with the paper's step numbers: f for a follower, l for the leader.
# Asynchronous logging and ZooKeeper's bugs follow them, and then the paper's properties.

sort Server, Value
param max_epoch: int = 2
param max_txns: int = 1                             # how many transactions are broadcast in one epoch
param max_elections: int = 2                        # how many elections each server takes part in

assume len(Server) >= 2

type Epoch = 0..max_epoch
record Zxid(epoch: Epoch, counter: 0..max_txns)
record Txn(zxid: Zxid, val: Value)
type History = seq[Txn, max_epoch * max_txns]
quorum Majority of Server

enum Phase = election, discovery, synchronization, broadcast
# How far a leader has come with a server: FOLLOWERINFO received (joined), LEADERINFO sent (invited),
# ACKEPOCH received (known, or promised if it is a new promise), NEWLEADER sent, ACKLD received.
enum Stage = absent, joined, invited, known, promised, syncing, active

network fifo
message FOLLOWERINFO(accepted: Epoch, connection: Connection)           # in the paper: CEPOCH
message LEADERINFO(epoch: Epoch, connection: Connection)                # NEWEPOCH
message ACKEPOCH(epoch: Epoch, current: Epoch?, zxid: Zxid)             # ACK-E
message NEWLEADER(epoch: Epoch, trunc: Zxid?, diff: History)            # with ZooKeeper's TRUNC and DIFF
message ACKLD(zxid: Zxid)                                               # ACK-LD
message UPTODATE(zxid: Zxid)                                            # COMMIT-LD
message PROPOSAL(txn: Txn)
message ACK(zxid: Zxid)
message COMMIT(zxid: Zxid)

def position(h: History, z: Zxid) = len({i for i in indices(h) if h[i].zxid <= z})
def end(h: History): Zxid = Zxid(0, 0) if len(h) == 0 else last(h).zxid

process Server
    durable history: History = []                   # h_f: the accepted transactions
    durable accepted_epoch: Epoch = 0               # f.p: of the last LEADERINFO accepted
    durable current_epoch: Epoch = 0                # f.a: of the last NEWLEADER accepted
    durable elections: 0..max_elections = 0
    var phase: Phase = election
    var leader: Server? = none                      # itself, if it leads
    var delivered: 0..max_epoch * max_txns = 0      # the length of the delivered prefix of its log

    # On leaders.
    var stage: map Server -> Stage = {s: absent for s in Server}
    var acked: map Server -> Zxid = {s: Zxid(0, 0) for s in Server}
    var highest: Epoch = 0                          # of the epochs in FOLLOWERINFO

    def reached(least: Stage) = {s for s in Server if stage[s] >= least}

    # ---- Phase 0: election

    # The leader oracle may name any server at any time, which also models timeouts.
    # f.1.1: the follower sends its last promise to the prospective leader.
    action Elect(l: Server)
        require elections < max_elections
        elections += 1
        leave_epoch()
        leader := l
        phase := discovery
        acked := {s: Zxid(0, 0) for s in Server}
        stage := {s: joined if l == self and s == self else absent for s in Server}
        highest := accepted_epoch if l == self else 0
        if l != self
            send FOLLOWERINFO(accepted_epoch, own_connection()) to l

    # ---- Phase 1: discovery

    # l.1.1: with FOLLOWERINFO from a quorum, propose an epoch later than all of theirs.
    on FOLLOWERINFO(accepted, connection) from f
        require phase != election
        if leader == self and stage[self] == joined
            stage[f] := joined
            connection_of[f] := connection
            highest := max(highest, accepted)
            if reached(joined) in Majority
                require highest < max_epoch
                accepted_epoch := highest + 1
                for g in reached(joined) - {self}
                    stage[g] := invited
                    send LEADERINFO(accepted_epoch, connection_of[g]) to g
                stage[self] := promised
                highest := 0
        elif leader == self
            # l.3.3: a follower that joins later is offered the same epoch.
            stage[f] := invited
            acked[f] := Zxid(0, 0)
            send LEADERINFO(accepted_epoch, connection) to f

    # f.1.2: promise a later epoch, and report f.a and the last zxid.
    # A follower that rejoins the epoch it has promised omits f.a, so that it is not counted again.
    on LEADERINFO(epoch, connection) from l
        let connected = l == leader and connection == own_connection()
        if connected and (epoch > accepted_epoch or epoch == accepted_epoch and phase == discovery)
            send ACKEPOCH(epoch, current_epoch if epoch > accepted_epoch else none, last_zxid()) to l
            accepted_epoch := epoch
            phase := synchronization

    # l.1.2: the initial history is the most recent one in a quorum, by f.a and then by zxid.
    # As in ZooKeeper, that must be the leader's own: it gives up if a follower's is more recent.
    on ACKEPOCH(epoch, current, zxid) from f
        if leader == self and stage[f] == invited and epoch == accepted_epoch
            if phase == discovery and current != none and (the(current), zxid) > (current_epoch, end(history))
                give_up()
            else
                stage[f] := known if current == none else promised
                acked[f] := zxid
                if reached(promised) in Majority
                    propose_new_leader(epoch)

    def give_up()
        phase := election
        leader := none
        stage := {s: absent for s in Server}
        acked := {s: Zxid(0, 0) for s in Server}

    # ---- Phase 2: synchronization

    # l.2.1: propose the initial history, as its difference from each follower's log.
    def propose_new_leader(epoch: Epoch)
        if phase == discovery
            phase := synchronization
            current_epoch := accepted_epoch
            stage[self] := active
            acked[self] := end(history)
        for g in {s for s in Server if stage[s] == known or stage[s] == promised}
            let common = position(log(), acked[g])
            let lastCommon = end(log()[0:common])
            stage[g] := syncing
            send NEWLEADER(
                epoch,
                none if lastCommon == acked[g] else lastCommon,
                log()[common:len(log())]
            ) to g
            acked[g] := Zxid(0, 0)

    # f.2.1: atomically set f.a and accept the initial history; then acknowledge.
    on NEWLEADER(epoch, trunc, diff) from l
        if l == leader and phase == synchronization and epoch == accepted_epoch
            let old = history if trunc == none else history[0:position(history, the(trunc))]
            let new = to_append(diff, old)
            delivered := min(delivered, len(old))
            if queue == 0
                history := old + new
                current_epoch := epoch
                send ACKLD(end(history)) to l
            else
                enqueue_history(epoch, old, new, l)

    # l.2.2: with ACKLD from a quorum, commit the initial history.
    on ACKLD(zxid) from f
        if leader == self and stage[f] == syncing
            stage[f] := active
            acked[f] := zxid
            if phase == broadcast
                # l.3.4: a follower that joins later learns what is committed by now.
                send UPTODATE(end(log()[0:delivered])) to f
            elif reached(active) in Majority
                phase := broadcast
                delivered := len(history)
                agreed := longer(agreed, history)
                for g in reached(active) - {self}
                    send UPTODATE(end(history)) to g

    # f.2.2: deliver the initial history.
    on UPTODATE(zxid) from l
        if l == leader and phase == synchronization
            phase := broadcast
            deliver(position(log(), zxid))

    def deliver(length: 0..max_epoch * max_txns)
        delivered := length
        agreed := longer(agreed, log()[0:delivered])

    # ---- Phase 3: broadcast

    # l.3.1: propose a transaction with the next zxid of the epoch.
    action Request(v: Value)
        require leader == self and phase == broadcast
        let n = len({i for i in indices(log()) if log()[i].zxid.epoch == current_epoch})
        require n < max_txns
        let txn = Txn(Zxid(current_epoch, n + 1), v)
        if queue == 0
            history := history + [txn]
            acked[self] := txn.zxid
        else
            enqueue(txn)
        proposed += {txn}
        for g in reached(syncing) - {self}
            send PROPOSAL(txn) to g

    # The follower accepts proposals in the order of their arrival, and acknowledges them.
    on PROPOSAL(txn) from l
        if l == leader and phase >= synchronization
            if queue == 0
                history := history + [txn]
                send ACK(txn.zxid) to l
            else
                enqueue(txn)

    # l.3.2: with ACK from a quorum, commit the transaction.
    on ACK(zxid) from f
        if leader == self and stage[f] == active
            acked[f] := zxid

    action Commit
        require leader == self and phase == broadcast and delivered < len(log())
        let zxid = log()[delivered].zxid
        require {s for s in reached(active) if acked[s] >= zxid} in Majority
        deliver(delivered + 1)
        for g in reached(syncing) - {self}
            send COMMIT(zxid) to g

    # The follower delivers a committed transaction, after all earlier ones.
    on COMMIT(zxid) from l
        if l == leader and phase >= synchronization
            if has_proposal(zxid)
                deliver(position(log(), zxid))
            else
                unmatched := true

    # ---- Connections. ZooKeeper opens a new one after each election; here a channel outlives it.

    # So a follower numbers its connections, and ignores all before the LEADERINFO of the current one.
    var connection_of: map Server -> Connection = {s: 0 for s in Server}    # on leaders, during discovery

    def own_connection() = min(elections, connections)

    # ---- Extension: asynchronous logging, as in ZooKeeper. With `queue` = 0, `log()` is `history`.

    var unlogged: seq[Txn, queue] = []              # accepted, but not yet on disk
    var owing: bool = false                         # is ACKLD to be sent after the next write?

    def log() = history + unlogged

    def enqueue(txn: Txn)
        unlogged := unlogged + [txn]

    # f.2.1 in several steps. Only `logging` = in_order is correct.
    def enqueue_history(epoch: Epoch, old: History, new: History, l: Server)
        history := old
        unlogged := new
        if logging != in_order
            current_epoch := epoch
        if logging == after_ack or logging == after_uptodate
            send ACKLD(end(log())) to l
        else
            owing := true

    # Write the queue to disk, then acknowledge it.
    action Log
        require len(unlogged) > 0 or owing
        require logging != after_uptodate or phase == broadcast
        history := log()
        unlogged := []
        if leader == self
            acked[self] := end(history)
        elif owing
            owing := false
            current_epoch := accepted_epoch
            send ACKLD(end(history)) to the(leader)
        else
            send ACK(end(history)) to the(leader)

    # A server flushes its queue before an election.
    def leave_epoch()
        history := log()
        unlogged := []
        owing := false
        if phase == broadcast
            kept := keeps_database()

    # ---- ZooKeeper's bugs

    # ZOOKEEPER-2845. Without it, `last_zxid` is the end of the history, and `to_append` is the diff.
    var kept: bool = false                          # has its database in memory outlived an epoch?

    def last_zxid() = end(history[0:delivered] if keeps_database() and kept else history)
    def to_append(diff: History, old: History) = unheld(diff, old) if keeps_database() else diff

    # ZOOKEEPER-4394. Without it, a follower has the proposals that are in its log.
    def has_proposal(zxid: Zxid) =
        zxid in {t.zxid for t in elems(log())} and not (forget_queue and phase == synchronization)

# Asynchronous logging.
param queue: int = 0                                # how many transactions may wait for the disk; 0: writes are synchronous
param logging: Logging = in_order                   # when the transactions of NEWLEADER are written
enum Logging = in_order, after_epoch, after_ack, after_uptodate

# ZooKeeper's bugs.
param keep_database: 0..1 = 0                       # 1: a server that rejoins reports what it has delivered, not its log
param forget_queue: bool = false                    # true: NEWLEADER empties the queue in which COMMIT finds its proposal

def keeps_database() = keep_database == 1
def unheld(diff: History, log: History) =
    diff[len({i for i in indices(diff) if diff[i] in elems(log)}):len(diff)]

# With at most two elections the numbers are not needed, and 0 leaves them out.
param connections: int = max_elections if max_elections > 2 else 0
type Connection = 0..connections

# History variables, for the properties.
ghost proposed: set[Txn] = {}
ghost agreed: History = []                          # the longest sequence that a server has ever delivered
ghost unmatched: bool = false                       # has a COMMIT found no proposal?

def longer(a: History, b: History) = b if len(b) > len(a) and b[0:len(a)] == a else a

type Position = 0..max_epoch * max_txns - 1

def memory(s: Server) = history[s] + unlogged[s]
def deliveries(s: Server) = memory(s)[0:delivered[s]]
def follows(h: History, i: int) =
    h[i].zxid.counter == 1 or i > 0 and h[i - 1].zxid == Zxid(h[i].zxid.epoch, h[i].zxid.counter - 1)
def primary(s: Server) = leader[s] == s and phase[s] == broadcast

# The paper's properties of primary order atomic broadcast; `agreed` covers what was delivered before a crash.
invariant Integrity: forall s: Server. elems(deliveries(s)) subset proposed
invariant TotalOrder:
    forall s: Server, i in indices(deliveries(s)), j in indices(agreed).
        deliveries(s)[i] == agreed[j] implies i == j
invariant Agreement: forall s: Server. elems(deliveries(s)) subset elems(agreed)
invariant LocalPrimaryOrder: forall s: Server, i in indices(deliveries(s)). follows(deliveries(s), i)
invariant GlobalPrimaryOrder:
    forall s: Server, i in indices(deliveries(s)).
        i == 0 or deliveries(s)[i - 1].zxid.epoch <= deliveries(s)[i].zxid.epoch
invariant PrimaryIntegrity:
    forall s: Server, t in elems(agreed).
        primary(s) and t.zxid.epoch < current_epoch[s] implies t in elems(deliveries(s))

# A majority stores every committed transaction.
invariant DecidedByMajority:
    forall t in elems(agreed). {s for s in Server if t in elems(memory(s))} in Majority
invariant CommitsMatch: not unmatched
lemma OneLeader:
    forall s, t: Server.
        primary(s) and leader[t] == t and phase[t] >= synchronization and current_epoch[s] == current_epoch[t]
        implies s == t

reachable Established: exists s: Server. primary(s)
reachable CommitInEachEpoch: len({t.zxid.epoch for t in elems(agreed)}) == max_epoch
reachable CommitAfterRecovery:
    max_elections == 1
    or exists s: Server. elections[s] > 1 and leader[s] != s and len(deliveries(s)) == max_epoch * max_txns
reachable CommitBeforeOwnLog: queue == 0 or exists s: Server. primary(s) and delivered[s] > len(history[s])
liveness Delivers: proposed != {} leads_to agreed != []

refines replicated_log
    Replica = Server
    Command = Value
    slots = max_epoch * max_txns
    log = {s: {i: memory(s)[i].val if i < len(deliveries(s)) else none for i in Position} for s in Server}

terminal: forall s: Server. elections[s] == max_elections

# At most four elections in all: one more than when each server takes part in one.
instance small: Server = 3, Value = 1
    bound sum(elections[s] for s in Server) <= 4
    not_checked "Log"
    expect holds
    states 36507 by "TLC"
    orbits 6128 by "TLC with SYMMETRY"

instance every_election: Server = 3, Value = 1
    not_checked "Log"
    expect holds
    orbits 258864 by "TLC with SYMMETRY"
    slow

instance one_epoch: Server = 3, Value = 2, max_elections = 1, max_epoch = 1, max_txns = 2
    not_checked "Log", not_checked "PrimaryIntegrity"
    expect holds
    states 24474 by "TLC"
    orbits 2106 by "TLC with SYMMETRY"

instance five: Server = 5, Value = 1, max_elections = 1, max_epoch = 1
    not_checked "Log", not_checked "PrimaryIntegrity"
    expect holds
    states 522470 by "TLC"
    orbits 5810 by "TLC with SYMMETRY"

instance crash: Server = 3, Value = 1, fault crash(Server) <= 1
    bound sum(elections[s] for s in Server) <= 4
    not_checked "Log"
    expect holds
    states 178392 by "TLC"
    orbits 29846 by "TLC with SYMMETRY"

# The disk is written in steps of its own, in the right order: the correct version of zk3911 and zk4646.
instance in_order: Server = 3, Value = 1, queue = 2, fault crash(Server) <= 1
    bound sum(elections[s] for s in Server) <= 4
    expect holds
    states 308649 by "TLC"
    orbits 51590 by "TLC with SYMMETRY"

# The first transaction is delivered before a third election begins: the correct version of zk4643.
instance three_epochs: Server = 3, Value = 1, queue = 3, max_epoch = 3, fault crash(Server) <= 1
    bound sum(elections[s] for s in Server) <= (2 if agreed == [] else 2 + 2 * max(current_epoch[s] for s in Server))
    expect holds
    states 518768 by "TLC"
    orbits 86584 by "TLC with SYMMETRY"

instance zk2845: Server = 3, Value = 1, keep_database = 1
    bound sum(elections[s] for s in Server) <= 4
    expect violates TotalOrder
    length 23 by "TLC"

instance zk3911: Server = 3, Value = 1, queue = 2, logging = after_uptodate, fault crash(Server) <= 1
    bound sum(elections[s] for s in Server) <= 4
    expect violates DecidedByMajority
    length 16 by "TLC"

instance zk4394: Server = 3, Value = 1, forget_queue = true
    bound sum(elections[s] for s in Server) <= 4
    expect violates CommitsMatch
    length 18 by "TLC"

instance zk4643: Server = 3, Value = 1, queue = 3, logging = after_epoch, max_epoch = 3
    fault crash(Server) <= 1
    bound sum(elections[s] for s in Server) <= (2 if agreed == [] else 2 + 2 * max(current_epoch[s] for s in Server))
    expect violates DecidedByMajority
    length 28 by "TLC"

instance zk4646: Server = 3, Value = 1, queue = 2, logging = after_ack, fault crash(Server) <= 1
    bound sum(elections[s] for s in Server) <= 4
    expect violates DecidedByMajority
    length 16 by "TLC"

# What a leader proposes is delivered, if no election comes between.
instance delivers: Server = 3, Value = 1, max_elections = 1, max_epoch = 1, fair Server
    asks Delivers
    not_checked "Log", not_checked "PrimaryIntegrity"
    expect holds
    states 1230 by "TLC"

instance interrupted: Server = 2, Value = 1, max_epoch = 1, fair Server
    asks Delivers
    expect violates Delivers
    states 875 by "TLC"

# All replicas execute the same commands in the same order.
instance one_log: Server = 2, Value = 2
    asks replicated_log, not_checked "property replicated_log [on steps]"
    not_checked "Log"
    expect holds
    states 1519 by "TLC"

# A new epoch may begin when a follower has only the first of two transactions.
instance two_txns: Server = 3, Value = 1, max_txns = 2
    bound sum(elections[s] for s in Server) <= 4
    not_checked "Log"
    expect holds
    orbits 38389 by "TLC with SYMMETRY"

# With four servers, a follower can rejoin while its leader is still in discovery.
instance rejoin: Server = 4, Value = 1, max_epoch = 1
    bound sum(elections[s] for s in Server) <= 4 and len({leader[s] for s in Server} - {none}) <= 1
    not_checked "Log", not_checked "PrimaryIntegrity"
    expect holds
    orbits 725 by "TLC with SYMMETRY"

# A follower elects the same leader again and again, while its earlier messages are in flight.
instance reconnects: Server = 3, Value = 1, max_elections = 3, max_epoch = 1
    bound sum(elections[s] for s in Server) <= 5 and len({leader[s] for s in Server} - {none}) <= 1 and forall s: Server. leader[s] == s implies elections[s] == 1
    not_checked "Log", not_checked "PrimaryIntegrity"
    expect holds
    orbits 25270 by "TLC with SYMMETRY"

# It takes the messages of an earlier connection, and appends a transaction twice.
instance rejoins_twice: Server = 3, Value = 1, max_elections = 3, connections = 0
    bound sum(elections[s] for s in Server) <= 5 and len({leader[s] for s in Server} - {none}) <= 1 and forall s: Server. leader[s] == s implies elections[s] == 1
    expect violates TotalOrder
    length 25 by "TLC with SYMMETRY"
