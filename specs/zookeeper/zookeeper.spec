protocol zookeeper
    "ZooKeeper 3.8 as it is written (Apache, 2022): fast leader election, and Zab 1.0 with its connections, disks and three ways to synchronise."

param servers: int = 3
param max_epoch: int = 2
param max_txns: int = 1                             # how many transactions are broadcast in one epoch
param max_log: int = 2                              # and are in one log
param max_round: int = 1                            # how many elections each server takes part in, and of what number
param max_crashes: int = 0
param committed_log: int = 500                      # how many transactions a leader keeps in memory for followers that come late
param one_by_one: bool = false                      # as in a log: each notification, and what is committed, delivered and applied, is a step
param oracle: bool = false                          # no notifications: anybody may be named the leader at any time
param quorums: Quorums = majorities                 # what a leader needs to commit and to be established
param next_epoch: 0..1 = 1                          # what a new leader adds to the highest epoch that it hears of
param most_recent: bool = true                      # false: a leader takes no notice of followers whose history is more recent
param logs_first: bool = false                      # true: what NEWLEADER brings is on disk before it is acknowledged
param disk_stops: bool = true                       # false: the disk thread goes on while the database is brought up to the log
param truncates: bool = true                        # false: a follower keeps what its leader does not know
param remembers: bool = true                        # false: a crash forgets the epochs

assume servers >= 2

type Server = 1..servers
type Epoch = 0..max_epoch
type Index = 0..max_log
type Round = 0..max_round
record Zxid(epoch: Epoch, counter: 0..max_txns)
type History = seq[Zxid, max_log]                   # a transaction is known by its zxid

enum Quorums = majorities, anybody
enum Role = off, looking, following, leading
enum Phase = election, discovery, synchronization, broadcast
enum Kind = DIFF, TRUNC, SNAP, NEWLEADER, UPTODATE, PROPOSAL, COMMIT
record Packet(kind: Kind, zxid: Zxid)               # of UPTODATE it means nothing

# FastLeaderElection: the order of the fields is the order of votes.
record Vote(epoch: Epoch, zxid: Zxid, leader: Server)
record Note(src: Server, to: Server, state: Role, round: Round, vote: Vote)

# How far a leader's LearnerHandler has come with a follower.
enum Stage = absent, joined, acked, syncing, led, ready, active
record Conn(
    stage: Stage,
    live: bool,                                     # the follower is still at the other end
    seen: Epoch,                                    # of FOLLOWERINFO
    counted: bool,                                  # of ACKEPOCH: is it a promise of the new epoch?
    summary: Vote,                                  # of ACKEPOCH: the follower's epoch and last zxid
    mode: Kind?,
    base: Zxid,                                     # what the leader had processed
    plan: Zxid,                                     # what DIFF, TRUNC or SNAP says
    planned: bool,                                  # that is logged,
    opened: bool,                                   # and sent
    floating: bool,                                 # after SNAP, what is sent begins somewhere from `commits` to `proposals`
    latest: Packet,                                 # what was sent last
    proposals: Index,                               # how much of the leader's history is sent,
    commits: Index,                                 # and committed
    due: Index,                                     # what must be sent, and what committed, before NEWLEADER
    due_commits: Index,
    promised: bool,                                 # the follower has acknowledged NEWLEADER,
    counted_in: bool,                               # its ACK of that is received as such
    thanks: 0..2,                                   # how many ACKs with the counter 0 came later: one, for UPTODATE
    written: Index,                                 # so much has it given to its disk, and may acknowledge,
    acks: Index                                     # and so much has it acknowledged
)

def none_yet(s: Server): Vote = Vote(0, Zxid(0, 0), s)
def nobody(s: Server): Conn =
    Conn(
        absent,
        false,
        0,
        false,
        none_yet(s),
        none,
        Zxid(0, 0),
        Zxid(0, 0),
        false,
        false,
        false,
        Packet(UPTODATE, Zxid(0, 0)),
        0,
        0,
        0,
        0,
        false,
        false,
        0,
        0,
        0
    )
def majority(q: set[Server]) = 2 * len(q) > servers
def enough(q: set[Server]) = majority(q) or quorums == anybody and q != {}
def end(h: History): Zxid = Zxid(0, 0) if len(h) == 0 else last(h)
def larger(a: Zxid, b: Zxid): Zxid = a if a > b else b
def better(a: Vote, b: Vote): Vote = a if a > b else b
# How many of a history's transactions have a zxid up to z; histories are sorted.
def position(h: History, z: Zxid): Index =
    len(h) if end(h) <= z else len({i for i in indices(h) if h[i] <= z})

# ── what is on disk ──
var history: map Server -> History = {_s: [] for _s in Server}           # with what is only in memory yet
var written: map Server -> Index = {_s: 0 for _s in Server}              # so much of it was given to the disk thread,
var logged: map Server -> Index = {_s: 0 for _s in Server}               # and so much has surely been written by it
var floor: map Server -> Index = {_s: 0 for _s in Server}                # as much is in its database after its connection was lost
var accepted: map Server -> Epoch = {_s: 0 for _s in Server}             # acceptedEpoch
var current: map Server -> Epoch = {_s: 0 for _s in Server}              # currentEpoch
var label: map Server -> Zxid = {_s: Zxid(0, 0) for _s in Server}        # (e, 0), which a new leader takes for processed
var snapped: map Server -> Index = {_s: 0 for _s in Server}              # how much of the history the last snapshot has

# ── what is in memory ──
var role: map Server -> Role = {_s: off for _s in Server}
var phase: map Server -> Phase = {_s: election for _s in Server}
var leader: map Server -> Server? = {_s: none for _s in Server}
var delivered: map Server -> Index = {_s: 0 for _s in Server}            # given to the commit processor,
var applied: map Server -> Index = {_s: 0 for _s in Server}              # and applied
var kept_from: map Server -> Index = {_s: 0 for _s in Server}            # where committedLog begins

# of an election
var voting: map Server -> bool = {_s: false for _s in Server}
var round: map Server -> Round = {_s: 0 for _s in Server}                # logicalclock
var vote: map Server -> Vote = {s: none_yet(s) for s in Server}
var heard: map Server -> set[Note] = {_s: {} for _s in Server}
var owes: map Server -> Server? = {_s: none for _s in Server}            # to whom it will say who leads
var said: set[Note] = {}

# Only with one_by_one.  WorkerReceiver logs a notification first, and reads the server's role and vote at any time after that.
var handling: map Server -> Note? = {_s: none for _s in Server}          # the notification that it logged last
var overtaken: map Server -> bool = {_s: false for _s in Server}         # the server has given up a role since then
var former: map Server -> set[Note] = {_s: {} for _s in Server}          # the answers in that role, kept until the next one

# of a leader
var epoch: map Server -> Epoch = {_s: 0 for _s in Server}                # the one that it proposes; 0: none yet
var summary: map Server -> Vote = {s: none_yet(s) for s in Server}       # leaderStateSummary
var finished: map Server -> bool = {_s: false for _s in Server}          # electionFinished: a quorum has promised
var decided: map Server -> Index = {_s: 0 for _s in Server}              # how much of its history is committed
var self_acks: map Server -> Index = {_s: 0 for _s in Server}
var conn: map Server -> map Server -> Conn = {_l: {f: nobody(f) for f in Server} for _l in Server}

# of a follower
var calls: map Server -> Server? = {_s: none for _s in Server}           # FOLLOWERINFO is on its way
var at: map Server -> Server? = {_s: none for _s in Server}              # whose follower its connection leads to
var down: map Server -> seq[Packet] = {_s: [] for _s in Server}  # sent on that connection
var mode: map Server -> Kind? = {_s: none for _s in Server}
var synced: map Server -> bool = {_s: false for _s in Server}            # it has NEWLEADER, whatever has become of the leader
var offer: map Server -> Epoch = {_s: 0 for _s in Server}                # only with one_by_one: the epoch of its LEADERINFO
var told: map Server -> Index = {_s: 0 for _s in Server}                 # how many commits it knows of
var saved: map Server -> History? = {_s: none for _s in Server}          # what is on disk while a snapshot is only in memory

var crashes: 0..max_crashes = 0
ghost agreed: History = []                          # the longest history that was ever committed

def tip(s: Server): Zxid = larger(label[s], end(history[s]))
def own(s: Server): Vote = Vote(current[s], tip(s), s)
def reached(l: Server, least: Stage) = {f for f in Server if conn[l][f].stage >= least}
def ahead(l: Server, f: Server) =
    most_recent and (conn[l][f].summary.epoch, conn[l][f].summary.zxid) > (summary[l].epoch, summary[l].zxid)
def promises(l: Server) = {l} | {f for f in reached(l, acked) if conn[l][f].counted and not ahead(l, f)}
def holders(l: Server, i: Index) =
    {f for f in Server if self_acks[l] > i if f == l else conn[l][f].acks > i}

# ── crashes ──

action Start(s: Server)
    require role[s] == off
    role[s] := looking

# What the disk thread has not yet written may be written or not.
action Load(s: Server)
    require role[s] == looking and round[s] == 0
    choose n in range(logged[s], written[s] + 1)
    choose base in {label[s], Zxid(0, 0)}
    label[s] := base if base > end(history[s][0:n]) else Zxid(0, 0)
    history[s] := history[s][0:n]
    written[s] := n
    logged[s] := n
    floor[s] := 0 if disk_stops else n
    delivered[s] := n
    applied[s] := n
    told[s] := n
    kept_from[s] := max(min(snapped[s], n), n - committed_log)
    conn := {l: conn[l] with [s] = (conn[l][s] with written = min(conn[l][s].written, n)) for l in Server}

def waits(l: Server, f: Server) = conn[l][f].stage == joined and conn[l][f].live and epoch[l] > 0

def disconnect(s: Server)                           # from its leader, and as a leader from all others
    if one_by_one                                   # no line says that LEADERINFO is sent, so it may be on its way
        offer := {f: 0 if f == s else epoch[s] if waits(s, f) else offer[f] for f in Server}
    epoch[s] := 0
    finished[s] := false
    at[s] := none
    down[s] := []
    mode[s] := none
    synced[s] := false
    conn := {
            l: {f: nobody(f) for f in Server} if l == s else conn[l] with [s] = (conn[l][s] with live = false)
            for l in Server
        }

action Crash(s: Server)
    require role[s] != off and crashes < max_crashes
    crashes += 1
    role[s] := off
    phase[s] := election
    leader[s] := none
    voting[s] := false
    round[s] := 0
    vote[s] := none_yet(s)
    heard[s] := {}
    owes[s] := none
    handling[s] := none
    overtaken[s] := false
    former[s] := {}
    disconnect(s)
    if saved[s] != none
        history[s] := the(saved[s])
        written[s] := len(the(saved[s]))
        logged[s] := len(the(saved[s]))
        saved[s] := none
    if not remembers
        accepted[s] := 0
        current[s] := 0

# ── election ──

action NewElection(s: Server)                       # lookForLeader
    require role[s] == looking and not voting[s] and round[s] < max_round
    # At the end of following or leading the database is brought up to what the log has by then.
    choose n in range(max(min(applied[s], written[s]), logged[s] if disk_stops else floor[s]), written[s] + 1)
    choose base in {label[s], Zxid(0, 0)}
    label[s] := base if base > end(history[s][0:n]) else Zxid(0, 0)
    history[s] := history[s][0:n]
    written[s] := n
    logged[s] := n
    delivered[s] := n
    applied[s] := n
    told[s] := n
    if disk_stops
        conn := {l: conn[l] with [s] = (conn[l][s] with written = min(conn[l][s].written, n)) for l in Server}
    voting[s] := true
    round[s] += 1
    vote[s] := own(s)
    summary[s] := own(s)

# sendNotifications: after a better vote or a later round, or again after a while.
action Notify(s: Server, to: set[Server])
    require voting[s] and not oracle and (one_by_one or to == Server)
    choose m in heard[s] | {Note(s, s, looking, round[s], vote[s])}
    require m.state == looking and m.round >= round[s]
    vote[s] := better(m.vote, vote[s] if m.round == round[s] else own(s))
    round[s] := m.round
    said := said | {Note(s, t, looking, round[s], vote[s]) for t in to}

def next_rounds(s: Server): set[Round] =
    {m.round for m in heard[s]} | {round[s] if voting[s] else min(round[s] + 1, max_round)}
def next_votes(s: Server): set[Vote] = {m.vote for m in heard[s] if m.state == looking} | {vote[s], own(s)}

# WorkerReceiver: it answers whoever is behind.
action Hear(s: Server, listening: bool)
    require role[s] != off
    choose m in said where m.to == s
    require listening == (role[s] == looking) or one_by_one
    require one_by_one or m not in heard[s]
    if role[s] == looking
        heard[s] := heard[s] | {m}
        if m.state == looking and m.round < round[s]
            said := said | {Note(s, m.src, looking, round[s], vote[s])}
        if m.state == looking and one_by_one        # the election may go on before the round and the vote are read
            said := said
                | {
                    Note(s, m.src, looking, r, v)
                    for r in next_rounds(s)
                    for v in next_votes(s)
                    if r > m.round
                }
    if m.state == looking
        owes[s] := m.src
    if one_by_one
        handling[s] := m
        overtaken[s] := false

# What a leader or follower says to a server that is looking; also while it takes over the new epoch into its vote.
def votes(s: Server, to: Server): set[Note] =
    {
        Note(s, to, role[s], round[s], (vote[s] with epoch = e))
        for e in ({vote[s].epoch, current[s]} if phase[s] >= synchronization else {vote[s].epoch})
    }

# The role changes before the vote does, so an answer may still have the vote from before the election.
def answers(s: Server, to: Server): set[Note] =
    ({} if role[s] == looking else votes(s, to))
    | (
        {Note(s, to, role[s], 0, own(s))} if one_by_one and phase[s] == election and role[s] != looking
        else {}
    )
    | {n with to = to, state = role[s] for n in former[s] if phase[s] == election or overtaken[s]}

action Reply(s: Server)
    require role[s] == following or role[s] == leading or overtaken[s]
    require owes[s] != none
    said := said | answers(s, the(owes[s]))
    owes[s] := none
    if overtaken[s]                                 # what is answered was not queued
        heard[s] := {}

def backers(s: Server) =
    {m.src for m in heard[s] if m.round == round[s] and m.vote == vote[s] and m.state == looking}

action Elect(s: Server)                             # a quorum votes as it does
    require voting[s] and majority(backers(s))
    # In a log, better votes may be queued between the last look at the queue and the change of role.
    require one_by_one
        or not exists m in heard[s]. m.state == looking and m.round == round[s] and m.vote > vote[s]
    voting[s] := false
    heard[s] := {}
    if not one_by_one                               # the thread that receives may have heard one just before, and answer it
        owes[s] := none
    leader[s] := vote[s].leader
    role[s] := leading if vote[s].leader == s else following

action Join(s: Server)                              # a quorum follows a leader, who says so itself
    require voting[s]
    choose m in heard[s] where m.state == following or m.state == leading
    let with_it = {
            x.src
            for x in heard[s]
            if (x.state == following or x.state == leading)
            and x.vote.leader == m.vote.leader
            and (x.vote.epoch == m.vote.epoch or m.round == round[s] and x.round == round[s])
            or x.state == looking and m.round == round[s] and x.round == round[s] and x.vote == m.vote
        }
    require majority(with_it)
    require m.round == round[s] if m.vote.leader == s
        else exists x in heard[s]. x.src == m.vote.leader and x.state == leading
    voting[s] := false
    heard[s] := {}
    if not one_by_one
        owes[s] := none
    round[s] := m.round
    vote[s] := m.vote
    leader[s] := m.vote.leader
    role[s] := leading if m.vote.leader == s else following

action Appoint(s: Server, l: Server)
    require voting[s] and oracle
    voting[s] := false
    leader[s] := l
    role[s] := leading if l == s else following

# Only a server that runs, so one in its broadcast phase, brings its database up to the log when it is shut down.
def caught_up(s: Server): Index = 0 if disk_stops or phase[s] != broadcast else logged[s]

action Lose(s: Server)                              # a follower's connection ends, for whatever reason
    require role[s] == following
    floor[s] := caught_up(s)
    phase[s] := election
    leader[s] := none
    if at[s] != none
        conn[the(at[s])][s].live := false
    at[s] := none
    down[s] := []

action Quit(s: Server)
    require role[s] == following or role[s] == leading
    if leader[s] != none
        floor[s] := caught_up(s)
    if one_by_one and not oracle
        former[s] := votes(s, s)
    if handling[s] != none                          # the receiving thread may find the server looking by now
        let m = the(handling[s])
        overtaken[s] := true
        if m.state == looking
            said := said | {n with state = looking for n in votes(s, m.src)}
        if m.state != looking or owes[s] != none
            heard[s] := {m}
    role[s] := looking
    phase[s] := election
    leader[s] := none
    disconnect(s)
    if saved[s] != none
        history[s] := the(saved[s])
        written[s] := len(the(saved[s]))
        logged[s] := len(the(saved[s]))
        saved[s] := none

# ── discovery ──

action Discover(s: Server)
    require leader[s] != none and phase[s] == election and at[s] == none
    phase[s] := discovery
    if role[s] == following
        calls[s] := leader[s]
        at[s] := leader[s]
        down[s] := []
        mode[s] := none
        conn := {
                l: conn[l] with [s] = (conn[l][s] with written = min(conn[l][s].written, conn[l][s].acks))
                for l in Server
            }
    else
        decided[s] := len(history[s])
        self_acks[s] := len(history[s])
        snapped[s] := len(history[s])

action FollowerInfo(l: Server, f: Server)
    require role[l] == leading and phase[l] >= discovery and calls[f] == l
    calls[f] := none
    conn[l][f] := nobody(f) with stage = joined, live = at[f] == l, seen = accepted[f]

# getEpochToPropose: when the leader and enough followers are there; those that come at once may count or not.
action ProposeEpoch(l: Server)
    require role[l] == leading and phase[l] == discovery and epoch[l] == 0
    require majority(reached(l, joined) | {l})
    choose q in subsets(reached(l, joined)) where majority(q | {l})
    let e = max(1, max(accepted[l], max(conn[l][f].seen for f in q)) + next_epoch)
    require e <= max_epoch
    epoch[l] := e
    accepted[l] := e

action LeaderInfo(f: Server)
    require role[f] == following and phase[f] == discovery and at[f] != none
    let l = the(at[f])
    require waits(l, f) or offer[f] > 0
    let e = epoch[l] if waits(l, f) else offer[f]
    if one_by_one
        offer[f] := e
    if e >= accepted[f]
        if waits(l, f)
            conn[l][f] := conn[l][f] with stage = acked,
                    counted = e > accepted[f] or next_epoch == 0,
                    summary = own(f)
        accepted[f] := e
        phase[f] := synchronization
    else
        phase[f] := election

# ── synchronization ──

# syncFollower.  n: how much of its history the leader has applied; the last may be under way, and so may its label.
action Sync(l: Server, f: Server)
    require role[l] == leading and epoch[l] > 0
    require conn[l][f].stage == acked
    require finished[l] or not ahead(l, f) and majority(promises(l))
    choose n in range(max(applied[l] - (1 if one_by_one else 0), kept_from[l]), applied[l] + 1)
    choose base in {label[l], Zxid(0, 0)} where base == label[l] or vote[l].epoch != current[l]
    let processed = larger(base, end(history[l][0:n]))
    let peer = conn[l][f].summary.zxid
    let top = end(history[l][0:n]) if n > kept_from[l] else processed
    let least = history[l][kept_from[l]] if n > kept_from[l] else processed
    let p = position(history[l][0:n], peer)
    let known = peer.counter == 0 or p > 0 and history[l][p - 1] == peer
    choose how in {DIFF, TRUNC, SNAP}
        where how == DIFF if peer == processed
        else how == TRUNC if peer > top and peer.counter > 0
        else how == (
            DIFF if known else TRUNC if p > 0 and p < n and history[l][p].epoch == peer.epoch else SNAP
        ) if least <= peer and peer <= top
        else how == SNAP
        or known and how == DIFF
        or not known
        and how == TRUNC
        and p > 0
        and p < n
        and history[l][p].epoch == peer.epoch if peer < least
        else how == SNAP
    let from = n if how == SNAP else p
    finished[l] := true
    conn[l][f] := conn[l][f] with stage = syncing,
            mode = how,
            base = processed,
            plan = (
                processed if how == SNAP
                else peer if peer == processed
                else top if how == DIFF or peer > top
                else end(history[l][0:p])
            ),
            proposals = from,
            commits = from,
            due = len(history[l]),
            due_commits = decided[l],
            written = from,
            acks = from

action Snap(l: Server, f: Server)                   # forwards what is not applied by now, and sends the rest
    let c = conn[l][f]
    require role[l] == leading and c.stage == syncing and c.mode == SNAP and not c.opened
    conn[l][f] := c with opened = true, floating = true, proposals = applied[l]
    if c.live and at[f] == l
        down[f] := down[f] + [Packet(SNAP, c.plan)]

action Plan(l: Server, f: Server)                   # says so
    let c = conn[l][f]
    require one_by_one
        and role[l] == leading
        and c.stage >= syncing
        and c.opened == (c.mode == SNAP)
        and not c.planned
    conn[l][f].planned := true

action LeaderSynchronizes(l: Server)                # its own waitForEpochAck is over
    require role[l] == leading and phase[l] == discovery and epoch[l] > 0
    require finished[l] or majority(promises(l))
    phase[l] := synchronization
    finished[l] := true
    current[l] := epoch[l]

action Send(l: Server, f: Server, kind: Kind)       # the sender's thread
    let c = conn[l][f]
    require role[l] == leading and l != f and c.stage >= syncing and kind != SNAP
    require c.opened == (kind != DIFF and kind != TRUNC)
    choose i in range(c.commits if c.floating and kind == PROPOSAL else c.proposals, c.proposals + 1)
    require (kind == DIFF or kind == TRUNC) implies c.mode == kind
    require kind == PROPOSAL implies i < len(history[l])
    # Forwarding starts before the snapshot is taken, so there is no gap between them.
    require kind == PROPOSAL and c.floating and c.live and mode[f] == SNAP implies i <= len(history[f])
    require kind == COMMIT implies not c.floating and c.commits < c.proposals
    require kind == COMMIT implies c.commits < decided[l]
    require kind == NEWLEADER implies c.stage == syncing
    require kind == NEWLEADER
        implies c.proposals >= c.due and (c.proposals if c.floating else c.commits) >= c.due_commits
    require kind == UPTODATE implies c.stage == ready and phase[l] == broadcast
    let z = history[l][i] if kind == PROPOSAL
        else history[l][c.commits] if kind == COMMIT
        else Zxid(epoch[l], 0) if kind == NEWLEADER
        else c.plan if kind == DIFF or kind == TRUNC
        else Zxid(0, 0)
    conn[l][f] := conn[l][f] with opened = true,
            latest = Packet(kind, z),
            stage = (led if kind == NEWLEADER else active if kind == UPTODATE else c.stage),
            floating = c.floating and kind != PROPOSAL,
            proposals = (i + 1 if kind == PROPOSAL else c.proposals),
            commits = (
                c.commits + 1 if kind == COMMIT else i if c.floating and kind == PROPOSAL else c.commits
            )
    if c.live and at[f] == l
        down[f] := down[f] + [Packet(kind, z)]

# What a follower's main thread reads.  Before UPTODATE proposals wait in memory; NEWLEADER gives them to the disk.
action Receive(f: Server)
    require role[f] == following and phase[f] >= synchronization and len(down[f]) > 0 and at[f] != none
    let l = the(at[f])
    let p = down[f][0]
    down[f] := down[f][1:len(down[f])]
    if p.kind == DIFF
        mode[f] := DIFF
    elif p.kind == TRUNC
        mode[f] := TRUNC
        if truncates
            let n = position(history[f], p.zxid)
            history[f] := history[f][0:n]
            written[f] := n
            logged[f] := n
            delivered[f] := n
            applied[f] := n
            told[f] := n
            label[f] := Zxid(0, 0)
            kept_from[f] := min(kept_from[f], n)
            snapped[f] := min(snapped[f], n)
    elif p.kind == SNAP                             # of the leader's database as it is by now
        choose n in range(position(history[l], p.zxid), applied[l] + 1)
        let forwarded = {position(history[l], q.zxid) for q in elems(down[f]) if q.kind == PROPOSAL}
        require forwarded == {} or min(forwarded) <= n + 1  # no gap, as in Send
        choose base in {p.zxid, label[l]}
        mode[f] := SNAP
        saved[f] := history[f][0:written[f]]
        history[f] := history[l][0:n]
        written[f] := n
        logged[f] := 0
        delivered[f] := n
        applied[f] := n
        told[f] := n
        kept_from[f] := n
        label[f] := base if base.counter == 0 and base > end(history[l][0:n]) else Zxid(0, 0)
    elif p.kind == PROPOSAL
        if p.zxid > end(history[f])                 # a snapshot may have it already
            history[f] := history[f] + [p.zxid]
            if phase[f] == broadcast
                written[f] := len(history[f])
                conn[l][f].written := len(history[f])
    elif p.kind == COMMIT
        if told[f] == 0 or p.zxid > history[f][told[f] - 1]
            require told[f] < len(history[f]) and history[f][told[f]] == p.zxid
            if mode[f] != DIFF and not synced[f] or not one_by_one and phase[f] == broadcast
                delivered[f] := told[f] + 1
                applied[f] := told[f] + 1
            told[f] += 1
    elif p.kind == NEWLEADER
        require mode[f] != none
        synced[f] := true
        current[f] := p.zxid.epoch
        written[f] := len(history[f])
        if mode[f] == DIFF and logs_first
            logged[f] := len(history[f])
        if mode[f] != DIFF                          # takeSnapshot
            logged[f] := told[f]
            snapped[f] := told[f]
            saved[f] := none
        conn[l][f] := conn[l][f] with promised = true,
                written = len(history[f]),
                acks = (conn[l][f].acks if mode[f] == DIFF else told[f])
    else
        require synced[f]
        phase[f] := broadcast
        if not one_by_one
            delivered[f] := told[f]
            applied[f] := told[f]
        written[f] := len(history[f])
        conn[l][f].written := len(history[f])

action NewLeaderAck(l: Server, f: Server)
    require role[l] == leading and conn[l][f].stage == led and conn[l][f].promised
    conn[l][f] := conn[l][f] with stage = ready, counted_in = true

# The disk thread may be faster than the main thread: then the leader takes the ACK of a transaction for that of NEWLEADER.
action MistakenAck(l: Server, f: Server)
    let c = conn[l][f]
    require one_by_one and role[l] == leading and c.stage == led and c.promised and c.acks < c.written
    conn[l][f] := c with stage = ready, acks = c.acks + 1
    logged[f] := max(logged[f], min(c.acks + 1, written[f]))

action Establish(l: Server, q: set[Server])         # startZkServer
    require role[l] == leading and phase[l] == synchronization
    require enough(q)
    require q subset {l} | {f for f in reached(l, ready) if conn[l][f].counted_in}
    phase[l] := broadcast
    label[l] := Zxid(epoch[l], 0)
    agreed := history[l] if len(history[l]) > len(agreed) else agreed

action Announce(s: Server)                          # updateElectionVote
    require phase[s] == broadcast and (one_by_one or not oracle) and vote[s].epoch != current[s]
    vote[s] := vote[s] with epoch = current[s]

# ── broadcast ──

action Propose(l: Server)
    require role[l] == leading and phase[l] == broadcast and len(history[l]) < max_log
    let z = end(history[l])
    let n = z.counter + 1 if z.epoch == epoch[l] else 1
    require n <= max_txns
    history[l] := history[l] + [Zxid(epoch[l], n)]
    written[l] := len(history[l])

action SelfAck(l: Server)                           # the leader's disk
    require role[l] == leading and self_acks[l] < len(history[l])
    self_acks[l] += 1
    logged[l] := self_acks[l]

# A follower's disk thread has written the next transaction, and its ACK arrives.
action Ack(l: Server, f: Server)
    let c = conn[l][f]
    require role[l] == leading and c.stage >= ready and c.acks < c.written
    logged[f] := max(logged[f], min(c.acks + 1, written[f]))
    conn[l][f].acks := c.acks + 1

action UptodateAck(l: Server, f: Server)            # which nobody needs
    let c = conn[l][f]
    require one_by_one and role[l] == leading and c.stage >= ready
    require c.thanks < (1 if c.stage == active else 0) + (0 if c.counted_in else 1)
    conn[l][f].thanks := c.thanks + 1

action Decide(l: Server)                            # tryToCommit; its own acknowledgement need not be among them
    require role[l] == leading and phase[l] == broadcast and decided[l] < len(history[l])
    require enough(holders(l, decided[l]))
    decided[l] += 1
    if not one_by_one
        delivered[l] := decided[l]
        applied[l] := decided[l]
    agreed := history[l][0:decided[l]] if decided[l] > len(agreed) else agreed

action Deliver(s: Server)                           # CommitProcessor.commit
    require phase[s] == broadcast and delivered[s] < (decided[s] if role[s] == leading else told[s])
    delivered[s] += 1

action Apply(s: Server)                             # FinalRequestProcessor
    require role[s] != off and applied[s] < delivered[s]
    kept_from[s] := max(kept_from[s], applied[s] + 1 - committed_log)
    applied[s] += 1

def primary(s: Server) = role[s] == leading and phase[s] == broadcast
def has(s: Server, i: Index) = len(history[s]) > i and history[s][i] == agreed[i]

invariant OneLeader: forall a, b: Server. primary(a) and primary(b) and epoch[a] == epoch[b] implies a == b
invariant Agreement:
    forall s: Server.
        role[s] == following and phase[s] == broadcast and told[s] > 0
        implies told[s] <= len(agreed) and history[s][told[s] - 1] == agreed[told[s] - 1]
invariant PrimaryIntegrity:
    forall s: Server.
        primary(s) and len(agreed) > 0 and last(agreed).epoch < epoch[s] implies has(s, len(agreed) - 1)
invariant Stored: len(agreed) > 0 implies majority({s for s in Server if has(s, len(agreed) - 1)})
invariant InOrder: forall s: Server. len(history[s]) < 2 or history[s][len(history[s]) - 2] < end(history[s])
invariant Epochs: forall s: Server. current[s] <= accepted[s]
invariant KnowsItself: forall s: Server. (role[s] == leading) == (leader[s] == s)

# A server that is still looking counts only in the round in which the election ends.
step ElectedByQuorum:
    forall s: Server.
        not oracle and leader[s] == none and leader'[s] != none
        implies majority(
            {
                m.src
                for m in heard[s]
                if m.vote.leader == leader'[s]
                and (m.state != looking or m.round == round[s] and m.round == round'[s])
            }
        )
# checkLeader: a server joins a quorum only if its leader says that it leads.
step LeaderConfirms:
    forall s: Server.
        not oracle and leader[s] == none and leader'[s] != none and not majority(backers(s))
        implies (
            round'[s] == round[s] if leader'[s] == s
            else exists m in heard[s]. m.src == leader'[s] and m.state == leading
        )
step AcksAreLogged:
    forall l: Server.
        role[l] == leading
        implies forall f: Server.
            conn'[l][f].acks > conn[l][f].acks and conn'[l][f].stage >= ready
            implies logged'[f] >= min(conn'[l][f].acks, written[f])
step TruncatesAll:
    forall s: Server.
        truncates and mode[s] != TRUNC and mode'[s] == TRUNC
        implies snapped'[s] <= len(history'[s]) and kept_from'[s] <= min(kept_from[s], len(history'[s]))
step SnapshotIsAtomic:
    forall s: Server. saved[s] != none and role'[s] != following implies history'[s][0:logged'[s]] == saved[s]

reachable Established: exists s: Server. primary(s) or not oracle and role[s] == leading
terminal: exists s: Server. round[s] == max_round

# All features together have too many states, so each instance leaves many actions out, and says so with
# `not_checked "action"`. Its declared count guards the others. `spectrace check -v` names the idle ones.

instance once: servers = 2, oracle = true, max_epoch = 1, max_log = 1
    not_checked "action", not_checked "SnapshotIsAtomic", not_checked "TruncatesAll"
    expect holds
    states 571 by "TLC"

instance pair: servers = 2, oracle = true, max_round = 2
    not_checked "action"
    expect holds
    states 49507 by "TLC"

instance crash: servers = 2, oracle = true, max_round = 2, max_crashes = 1, logs_first = true
    bound round[1] + round[2] <= 3 and leader[1] != 1
    not_checked "action"
    expect holds
    states 76290 by "TLC"

instance zk4646: servers = 2, oracle = true, max_round = 2, max_epoch = 2, max_log = 1
    max_crashes = 1
    bound leader[1] != 1 and leader[2] != 1 and len(down[1]) <= 1
    expect violates Stored
    length 46 by "TLC"

instance zk4712: servers = 2, oracle = true, max_round = 2, disk_stops = false
    expect violates Stored
    length 29 by "TLC"

instance alone: servers = 3, oracle = true, max_epoch = 1, max_log = 1, quorums = anybody
    expect violates Stored
    length 16 by "TLC"

# Server 2 follows 1, and then 3.
instance forgets: servers = 3, oracle = true, max_epoch = 1, max_log = 1, max_crashes = 1
    remembers = false
    bound (leader[1] == none or leader[1] == 1) and leader[2] != 2 and (leader[3] == none or leader[3] == 3) and (role[1] != off or role[3] == off)
    expect violates OneLeader
    length 39 by "TLC"

instance shorter_log: servers = 3, oracle = true, max_round = 2, most_recent = false
    bound (leader[1] == none or leader[1] == 1) and leader[2] != 2 and (leader[3] == none or leader[3] == 3) and round[1] <= 1 and round[3] <= 1 and len(down[2]) <= 1
    expect violates Stored
    length 41 by "TLC"

# In the steps that a log tells of: a leader that has committed, but not yet applied, sends TRUNC to whoever has more.
instance steps: servers = 2, oracle = true, max_round = 2, max_epoch = 1, max_log = 1
    one_by_one = true
    expect violates Stored
    length 36 by "TLC"

# With notifications instead of the oracle; server 1 comes when the others have elected 3.
instance election: servers = 3, max_epoch = 1, max_log = 1
    bound len(said) <= 11 and (forall s: Server. len(heard[s]) <= 2 and phase[s] == election) and (role[1] == off or role[2] == following and role[3] == leading)
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 77038 by "TLC"

instance once_by_steps: servers = 2, oracle = true, max_epoch = 1, max_txns = 2, one_by_one = true
    not_checked "action", not_checked "SnapshotIsAtomic", not_checked "TruncatesAll"
    expect holds
    states 43903 by "TLC"

instance notified: servers = 2, max_epoch = 1, max_log = 1, one_by_one = true
    bound len(said) <= 6 and forall s: Server. phase[s] == election
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 15525 by "TLC"

instance reelected: servers = 2, max_epoch = 1, max_log = 1, max_round = 2, one_by_one = true
    bound len(said) <= 6 and forall s: Server. phase[s] == election and len(heard[s]) <= 2
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 25808 by "TLC"

# ── narrow instances: each bound leads the search to rules that only long behaviours reach ──

def quits(s: Server) = round[s] - (1 if voting[s] or leader[s] != none else 0)   # since its last start
def led_by(s: Server, l: Server) = leader[s] == none or leader[s] == l
def steps_to_discovery(s: Server) =
    0 if role[s] == off or phase[s] != election or round[s] == 0 and crashes > 0
    else 1 if leader[s] != none
    else 2 if voting[s]
    else 4 if role[s] == following
    else 3 if round[s] < max_round
    else 0
# The number of steps that need not wait for another server. Taking them first removes most interleavings.
def backlog() = sum(len(down[s]) + steps_to_discovery(s) for s in Server)

instance election_crash: servers = 2, max_epoch = 1, max_log = 1, one_by_one = true, max_crashes = 1
    bound len(said) <= 4 and forall s: Server. phase[s] == election
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 4883 by "TLC"

instance rounds: servers = 2, max_epoch = 1, max_log = 1, max_round = 2
    bound len(said) <= 8 and len(heard[1]) + len(heard[2]) <= 2 and forall s: Server. phase[s] == election
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 32363 by "TLC"

instance answered: servers = 2, max_epoch = 1, max_log = 1, one_by_one = true
    bound len(said) <= 6 and len(heard[1]) + len(heard[2]) <= 2 and phase[1] == election and quits(2) == 0
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 6031 by "TLC"

instance restarted: servers = 2, max_epoch = 1, max_log = 1, max_round = 2, max_crashes = 1
    bound restarted_bound()
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 14521 by "TLC"

def replies() = {m for m in said if m.state != looking}
def quits_at_once(s: Server) = role[s] != following or leader[s] != none
# A server crashes after round 2, and hears replies of that round while it is in round 1.
def restarted_bound() =
    len(replies()) <= 2
    and (forall m in replies(). m.round == 2)
    and len(heard[1]) + len(heard[2]) <= 2
    and (crashes == 0 or round[1] + round[2] <= 3 and exists s: Server. round[s] == 2 and leader[s] == 2)
    and forall s: Server.
        quits(s) <= 1 and phase[s] == election and quits_at_once(s) and (voting[s] or heard[s] == {})

instance two_leaders: servers = 3, max_epoch = 1, max_log = 1
    bound two_leaders_bound()
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 5105 by "TLC"

# Server 2 hears no vote for 3, so the votes of server 1 may elect both.
def two_leaders_bound() =
    len(replies()) <= 2
    and (forall m in heard[2]. m.vote.leader == 2)
    and (exists s in {2, 3}. heard[s] == {} and owes[s] == none)
    and forall s: Server.
        phase[s] == election
        and quits(s) == 0
        and (said == {} or round[s] == 1)
        and len(heard[s]) <= (4 if role[2] == leading and role[3] == leading else 2)
        and (leader[s] == none or owes[s] == none or voting[the(owes[s])])

instance newcomer: servers = 3, max_epoch = 1, max_log = 1, max_round = 2
    bound others_elect_twice() and first_listens_last()
    not_checked "action", not_checked "OneLeader", not_checked "Agreement", not_checked "Stored"
    not_checked "SnapshotIsAtomic"
    expect holds
    states 20419 by "TLC"

# Servers 2 and 3 elect a leader, begin an epoch, and elect again. They reply to server 1 meanwhile.
def others_elect_twice() =
    len(replies()) <= 3
    and (forall m in replies(). m.to == 1)
    and (role[3] == off if role[2] == off else said != {})
    and (heard[2] == {} or heard[3] == {})
    and (owes[2] == none or owes[3] == none)
    and conn[3][2].stage <= led
    and len(down[2]) <= 1
    and quits(3) <= quits(2)
    and (quits(2) == 0 or current[2] == 1)
    and (round[2] <= 1 or quits(3) == 1)
    and forall s in {2, 3}.
        quits(s) <= 1
        and quits_at_once(s)
        and (leader[s] == none or owes[s] in {none, 1})
        and (voting[s] or heard[s] == {})
        and (round[s] == 1 or phase[s] == election)
        and forall m in heard[s]. m.src != 1 and m.round == round[s] and m.vote >= vote[s]
# Only then does server 1 hear two or three of all these notifications.
def first_listens_last() =
    phase[1] == election
    and (round[1] == 0 or quits(1) < round[1])
    and (voting[1] or owes[1] == none)
    and (forall m in said. m.src != 1 or m.round == 2 or m.vote.leader == 1)
    and len(heard[1]) <= (
        3 if round[1] == 2 and (forall m in heard[1]. m.src != 1 and (m.state != looking or m.round == 2))
        else 2
    )
    and (
        heard[1] == {} and leader[1] == none
        or forall s in {2, 3}. round[s] == 2 and leader[s] != none and owes[s] == none
    )

instance offered: servers = 3, oracle = true, max_epoch = 1, max_log = 1, one_by_one = true, max_crashes = 1
    bound offered_bound() and (backlog() == 0 or backlog()' < backlog())
    not_checked "action", not_checked "Agreement", not_checked "Stored"
    expect holds
    states 1336 by "TLC"

# Server 3 reads LEADERINFO only after its leader is gone. Synchronisation needs a run without faults.
def offered_bound() =
    conn[2][3].stage <= joined
    and (crashes == 0 or accepted[2] > 0 and exists s: Server. role[s] == off)
    and forall s: Server.
        led_by(s, 2) and (not finished[2] or role[3] == off and quits(s) + crashes == 0 and history[s] == [])

instance rivals: servers = 3, oracle = true, max_round = 3, max_log = 1
    bound rivals_bound() and (backlog() == 0 or backlog()' < backlog())
    not_checked "action", not_checked "Agreement", not_checked "Stored"
    expect holds
    states 3776 by "TLC"

# Server 2 follows 1, 3, and 1 again. Packets are sent only if 3 stays off.
def rivals_bound() =
    quits(1) == 0
    and led_by(1, 1)
    and led_by(2, 3 if round[2] == 2 else 1)
    and led_by(3, 1 if round[3] == 3 else 3)
    and forall s: Server.
        quits(s) <= 2
        and history[s] == []
        and (role[3] == off or current[2] == 0 and forall f: Server. not conn[s][f].opened)

instance four: servers = 4, oracle = true, max_round = 2, max_log = 1
    bound four_bound() and (backlog() == 0 or backlog()' < backlog())
    not_checked "action", not_checked "Agreement", not_checked "Stored"
    expect holds
    states 382 by "TLC"

# Servers 2 and 3 follow 1 and then 4. Only server 2 accepts the first epoch.
def four_bound() =
    not finished[1]
    and quits(1) + quits(4) == 0
    and accepted[3] != 1
    and forall s: Server.
        led_by(s, 4 if s == 4 or round[s] == 2 else 1) and quits(s) <= accepted[1] and history[s] == []

instance diverged: servers = 3, oracle = true, max_round = 2, max_txns = 2
    bound diverged_bound() and (backlog() == 0 or backlog()' < backlog())
    not_checked "action"
    expect holds
    states 20639 by "TLC"

# Server 1 leads first, and nobody gets its second transaction. It returns when 3 is established.
def diverged_bound() =
    (role[3] == off or agreed != [])
    and quits(2) <= quits(3)
    and quits(3) <= quits(1)
    and (quits(1) == 0 or current[2] > 0 and current[3] > 0)
    and Zxid(1, 2) not in elems(history[2]) | elems(history[3])
    and (conn[3][1].stage == absent or primary(3))
    and forall s: Server. led_by(s, 1 if round[s] == 1 else 3) and quits(s) <= 1

instance truncated: servers = 2, oracle = true, max_round = 3, max_txns = 2, max_crashes = 1
    committed_log = 0, most_recent = false, logs_first = true
    bound truncated_bound() and end(history[2]).epoch < 2 and (backlog() == 0 or backlog()' < backlog())
    not_checked "action"
    expect holds
    states 19426 by "TLC"

instance not_truncated: servers = 2, oracle = true, max_round = 3, most_recent = false, truncates = false
    bound truncated_bound() and (backlog() == 0 or backlog()' < backlog())
    expect violates Agreement
    length 45 by "TLC"

# Server 1 leads. It then crashes or tries to lead again, which takes a snapshot, and at last follows 2.
def truncated_bound() =
    led_by(1, 2 if round[1] == 3 or crashes == 1 else 1)
    and led_by(2, 1 if round[2] == 1 else 2)
    and quits(2) <= 1
    and quits(1) <= 2 - 2 * crashes
    and (crashes == 0 or round[2] == 2)
    and (quits(1) == 0 or quits(2) == 1)

instance catches_up: servers = 2, oracle = true, max_round = 2, max_txns = 2, max_crashes = 2
    committed_log = 1, logs_first = true
    bound catches_up_bound() and (backlog() == 0 or backlog()' < backlog())
    not_checked "action", not_checked "Agreement", not_checked "Stored"
    expect holds
    states 1201 by "TLC"

# The leader crashes with two uncommitted transactions, and leads again. Then its follower may crash.
def catches_up_bound() =
    led_by(1, 1)
    and led_by(2, 1)
    and quits(1) == 0
    and quits(2) <= accepted[2]
    and agreed == []
    and (quits(2) == 0 if crashes == 0 else len(history[1]) == 2 and logged[1] == 2)
    and (round[2] == 0 implies crashes == 0 or role[2] == off and accepted[2] == 2)
    and (crashes == 2 implies role[2] == off)

instance slow_disk: servers = 2, oracle = true, max_round = 2, max_epoch = 1, max_log = 1, max_crashes = 1
    disk_stops = false
    bound slow_disk_bound() and (backlog() == 0 or backlog()' < backlog())
    not_checked "action", not_checked "Agreement", not_checked "Stored"
    expect holds
    states 6119 by "TLC"

# Nothing is committed, so `Stored` holds. Faults come after NEWLEADER.
def slow_disk_bound() =
    agreed == []
    and conn[1][2].mode != TRUNC
    and forall s: Server.
        led_by(s, 1)
        and quits(s) <= 1
        and (quits(s) + crashes == 0 or current[2] == 1)
        and (crashes == 0 or round[s] <= 1)

instance rejoined: servers = 2, oracle = true, max_round = 2, max_txns = 2, one_by_one = true
    bound rejoined_bound() and (backlog() == 0 or backlog()' < backlog())
    not_checked "action"
    expect holds
    states 2535 by "TLC"

# The follower misses two proposals, gets them before NEWLEADER, and writes one.
def rejoined_bound() =
    logged[2] <= 1
    and quits(1) == 0
    and quits(2) <= (1 if len(history[1]) == 2 else 0)
    and (round[2] == 2 or history[2] == [] and not conn[1][2].planned and conn[1][2].thanks == 0)
    and forall s: Server. led_by(s, 1) and vote[s].epoch == max(round[s] - 1, 0)

instance late: servers = 3, oracle = true, max_epoch = 1, max_txns = 2, committed_log = 1, one_by_one = true
    bound late_bound()
    not_checked "action"
    expect holds
    states 5620 by "TLC"

# Server 3 starts when two transactions are committed. The leader may still be applying them.
def late_bound() =
    (role[3] == off or len(agreed) == 2 and phase[2] == broadcast)
    and quits(1) + quits(2) == 0
    and (quits(3) == 0 or role[3] == following and conn[1][3].stage <= syncing)
    and conn[1][2].commits == 0
    and delivered[1] <= applied[1] + 1
    and len(down[2]) <= 2
    and len(down[3]) <= 3
    and forall s: Server.
        led_by(s, 1) and vote[s].epoch == 0 and conn[1][s].thanks == 0 and not conn[1][s].planned

# An empty snapshot is enough if both transactions follow it, even after the first has left committedLog.
scenario forwards_all in late
    ...
    expect kept_from[1] == 1
    expect down[3] == [Packet(SNAP, Zxid(1, 0)), Packet(PROPOSAL, Zxid(1, 1)), Packet(PROPOSAL, Zxid(1, 2))]
    Receive(3)
    expect history[3] == []
