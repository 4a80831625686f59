protocol etcd_raft
    "Raft as etcd-io/raft runs it (raft.go, 2024), one step for each event that its state tracing tells of."

sort Server
param max_term: int
param max_index: int
param max_outbox: int = 4
param starts: bool = false        # servers start with nothing and are told their peers (otherwise all are members from the start)
param filled: bool = false        # or with a storage that somebody has filled
param pre_vote: bool = false
param check_quorum: bool = false  # a server that hears of its leader may ignore a candidate, and answers an old leader
param partial: bool = false       # a leader may send fewer entries than there are: a message has a largest size
param reports: bool = false       # that a follower cannot be reached may have been reported before its last answer
param stores: bool = true         # what uses the library stores what Ready hands over before it sends the messages
param late: bool = false          # it does so some time after Ready, and a crash before that loses it
param explicit: bool = false      # also a single change may ask for a joint configuration
param untraced: bool = false      # a message that leaves no line may bring a later term

type Term = 0..max_term
type Index = 0..max_index
enum Role = follower, candidate, leader, pre_candidate
enum Kind = MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp, MsgSnap, MsgVote, MsgVoteResp
record Change(add: set[Server], learn: set[Server], drop: set[Server], joint: bool)  # nobody: leave the joint configuration
record Entry(term: Term, change: Change?)
record Disk(term: Term, vote: Server?, commit: Index, log: seq[Entry, max_index])
record Msg(
    kind: Kind,
    term: Term,
    index: Index,
    log_term: Term,
    count: Index,                 # how many entries (of a snapshot: its index), which is all that a trace tells of them
    commit: Index,
    vote: Server?,                # never used
    reject: bool,
    hint: Index,
    entries: seq[Entry, max_index]
)
record Out(to: Server, msg: Msg)
record Handed(disk: Disk, messages: seq[Out, max_outbox])
record Input(sender: Server, msg: Msg)
# What a server is in the middle of; between handlers it is idle (stale: idle after a message of an old term).
enum Doing = off, restoring, loading, filling, found, booting, idle, stale, handling, polling, electing,
    defeated, proposing, committing

network bag
message Raft(
    kind: Kind,
    term: Term,
    index: Index,
    log_term: Term,
    count: Index,
    commit: Index,
    vote: Server?,
    reject: bool,
    hint: Index,
    entries: seq[Entry, max_index]
)

def waits(m: Msg) = m.kind in {MsgAppResp, MsgVoteResp}   # what promises that something is stored
def signal(kind: Kind, t: Term): Msg = Msg(kind, t, 0, 0, 0, 0, none, false, 0, [])
def term_at(log: seq[Entry, max_index], i: Index) = 0 if i == 0 else log[i - 1].term
def matches(log: seq[Entry, max_index], i: Index, t: Term) = i <= len(log) and term_at(log, i) == t
# findConflictByTerm: the last place up to i where the term is at most t
def conflict(log: seq[Entry, max_index], i: Index, t: Term): Index =
    i if i == 0 or i <= len(log) and term_at(log, i) <= t
    else max(j for j in range(0, min(i, len(log)) + 1) if term_at(log, j) <= t)
def latest(log: seq[Entry, max_index], i: Index, p: Server, adds: bool): Index =
    max(
        {0}
        | {
            j
            for j in range(1, i + 1)
            if log[j - 1].change != none
            and (
                p in the(log[j - 1].change).add if adds
                else p in the(log[j - 1].change).drop | the(log[j - 1].change).learn
            )
        }
    )
# The voters after the first i entries.
def voters(log: seq[Entry, max_index], i: Index): set[Server] =
    {
        p
        for p in Server
        if latest(log, i, p, true) > latest(log, i, p, false) or not starts and latest(log, i, p, false) == 0
    }
def learning(log: seq[Entry, max_index], i: Index): set[Server] =
    {
        p
        for p in Server
        if exists j in range(1, i + 1).
            log[j - 1].change != none
            and p in the(log[j - 1].change).learn
            and not exists k in range(j + 1, i + 1).
                log[k - 1].change != none and p in the(log[k - 1].change).add | the(log[k - 1].change).drop
    }
# The voters before the last of these changes, if that is a joint one.
def old_voters(log: seq[Entry, max_index], i: Index): set[Server] =
    {
        p
        for p in Server
        if exists j in range(1, i + 1).
            log[j - 1].change != none
            and the(log[j - 1].change).joint
            and p in voters(log, j - 1)
            and not exists k in range(j + 1, i + 1). log[k - 1].change != none
    }
def majority(of: set[Server], in_all: set[Server]) = 2 * len(of & in_all) > len(in_all)

process Server
    durable disk: Disk = Disk(0, none, 0, [])       # what Ready hands over to be stored
    durable started: bool = not starts
    var doing: Doing = off if starts else idle
    var input: Input? = none                        # the message that is handled
    var outbox: seq[Out, max_outbox] = []      # what the next Ready will send, after it has stored the rest
    var handed: Handed? = none                      # what the last Ready has handed over and is not stored yet
    var term: Term = 0
    var vote: Server? = none
    var commit: Index = 0
    var log: seq[Entry, max_index] = []
    var role: Role = follower
    var lead: Server? = none
    var conf: set[Server] = {} if starts else Server
    var outgoing: set[Server] = {}                  # the other half of a joint configuration
    var learners: set[Server] = {}
    var applied: Index = 0                          # the last change of configuration that was applied
    durable peers: Index = 0                            # how many entries a start writes
    var asking: set[Server] = {}
    var ayes: set[Server] = {}
    var nays: set[Server] = {}
    var proposal: seq[Entry, max_index] = []
    var pending: Index = 0                          # pendingConfIndex
    var match: map Server -> Index = {p: 0 for p in Server}
    var next: map Server -> 1..max_index + 1 = {p: 1 for p in Server}
    var probing: set[Server] = {}                   # whose next index is a guess
    var snapshot: map Server -> Index = {p: 0 for p in Server}  # PendingSnapshot: that one is on its way

    def at_rest() = doing == idle or doing == stale
    def members() = conf | outgoing | learners
    def quorum(of: set[Server]) = majority(of, conf) and (outgoing == {} or majority(of, outgoing))
    def last_term() = term_at(log, len(log))
    def changes(after: Index, upto: Index) =
        {i for i in range(after + 1, upto + 1) if log[i - 1].change != none}

    # ── a start, and a restart ──

    action Start                                    # InitState
        require doing == off
        choose start in range(0, disk.commit + 1)    # where the stored log begins
        log := disk.log
        commit := start
        doing := restoring
        started := true

    action Restore                                  # ApplyConfChange: what the application kept of the configuration
        require doing == restoring
        choose upto in range(0, disk.commit + 1)
        # It has known all its peers since it was bootstrapped, and may apply the entries that say so again.
        choose done in {upto} | {i for i in range(commit, peers) if commit > 0}
        conf := voters(log, upto)
        learners := learning(log, upto)
        outgoing := old_voters(log, upto)
        applied := max({0} | changes(0, done))
        doing := loading

    action Fill                                     # the storage has an entry more before the first start
        require filled and not started and doing in {off, filling} and commit == 0 and len(log) < max_index
        choose t in Term where t == term_at(log, min(len(log), 1)) or log == []
        log := log + [Entry(t, none)]
        doing := filling

    action StartFilled                              # InitState
        require doing == filling and commit == 0
        choose start in range(1, len(log) + 1)
        commit := start
        started := true

    action Find(all: set[Server])                   # ApplyConfChange, of the configuration in such a storage
        require doing == filling and commit > 0 and all != {}
        log := [Entry(term_at(log, 1), Change(all, {}, {}, false))] + log[1:]
        conf := all
        applied := 1
        doing := found

    action LoadFound(t: Term, v: Server?)           # BecomeFollower, with the HardState in such a storage
        require doing == found
        choose n in range(commit, len(log) + 1)
        term := t
        vote := v
        commit := n
        disk := Disk(t, v, n, log)
        doing := idle

    action Load                                     # BecomeFollower, in newRaft
        require doing == loading
        term := disk.term
        vote := disk.vote
        commit := disk.commit
        doing := idle

    action Bootstrap                                # BecomeFollower, in Bootstrap
        require starts and doing == idle and term == 0 and log == []
        term := 1
        doing := booting

    action AddPeer                                  # ApplyConfChange, in Bootstrap
        require doing == booting
        choose n in range(1, max_index + 1) where peers in {0, n}
        choose p in Server - conf
        peers := n
        log := log + [Entry(1, Change({p}, {}, {}, false))]
        conf := conf | {p}
        if len(log) == n
            commit := n
            doing := idle

    on restart
        require started
        doing := off if starts else idle
        if not starts
            log := disk.log
            term := disk.term
            vote := disk.vote
            commit := disk.commit

    # ── messages ──

    action Ready
        require at_rest() and handed == none        # Advance has said that what was handed over is stored
        if late
            handed := Handed(Disk(term, vote, commit, log), outbox)
        elif stores
            disk := Disk(term, vote, commit, log)
        for i in {i for i in indices(outbox) if not late or not waits(outbox[i].msg)}
            let m = outbox[i].msg
            send Raft(
                m.kind,
                m.term,
                m.index,
                m.log_term,
                m.count,
                m.commit,
                m.vote,
                m.reject,
                m.hint,
                m.entries
            ) to outbox[i].to
        outbox := []

    action Store                                    # what Ready has handed over, and then sends what has waited for that
        require handed != none
        disk := the(handed).disk
        for i in {i for i in indices(the(handed).messages) if waits(the(handed).messages[i].msg)}
            let m = the(handed).messages[i].msg
            send Raft(
                m.kind,
                m.term,
                m.index,
                m.log_term,
                m.count,
                m.commit,
                m.vote,
                m.reject,
                m.hint,
                m.entries
            ) to the(handed).messages[i].to
        handed := none

    on Raft(kind, of, index, log_term, count, committed, voted, reject, hint, entries) from p
        require at_rest()
        let m = Msg(kind, of, index, log_term, count, committed, voted, reject, hint, entries)
        choose ignored in {false, check_quorum and m.kind == MsgVote and m.term > term and lead != none}
        if m.term < term
            doing := stale if check_quorum and m.kind in {MsgApp, MsgHeartbeat} else idle
        elif ignored
            doing := idle
        elif (
            m.term > term or m.kind == MsgVote or m.kind in {MsgApp, MsgHeartbeat, MsgSnap} and role != leader
        )
            input := Input(p, m)
            doing := handling
        elif m.kind == MsgVoteResp and role == candidate
            if not m.reject and p not in nays
                ayes += {p}
            if m.reject and p not in ayes
                nays += {p}
            doing := electing if quorum(ayes)
                else defeated if 2 * len(nays & conf) >= len(conf)
                or outgoing != {} and 2 * len(nays & outgoing) >= len(outgoing)
                else idle
        elif m.kind == MsgAppResp and role == leader and p in members()
            if m.reject
                let guess = conflict(log, m.hint, m.log_term) if m.log_term > 0 else m.hint
                if p in probing
                    if next[p] == m.index + 1
                        next[p] := max(max(min(m.index, guess + 1), match[p] + 1), 1)
                elif m.index > match[p]
                    next[p] := match[p] + 1
                    probing += {p}
            choose reported in {false, reports and m.index == match[p]}  # that p cannot be reached
            if (
                not m.reject
                and (
                    m.index > match[p]
                    or m.index == match[p] and (p in probing and snapshot[p] == 0 or reported)
                )
            )
                match[p] := m.index
                choose resumes in {true, m.index >= snapshot[p]}         # no, if the leader's log begins after it
                if resumes
                    next[p] := m.index + 1 if p in probing or reported else max(next[p], m.index + 1)
                    probing -= {p}
                    snapshot[p] := 0
                else
                    next[p] := max(next[p], m.index + 1)
                doing := committing

    # ── following ──

    action Follow                                   # BecomeFollower, for the message at hand
        require doing == handling
        let m = the(input).msg
        let leads = m.kind in {MsgApp, MsgHeartbeat, MsgSnap}
        require m.term > term or leads and role != follower
        if m.term > term
            vote := none
        term := m.term
        role := follower
        lead := the(input).sender if leads else none
        pending := 0
        if not leads and m.kind != MsgVote
            doing := idle
            input := none

    action StepDown                                 # BecomeFollower, without a message that is traced
        choose t in Term
            where t == term and role != follower and (at_rest() and role != candidate or doing == defeated)
            or t > term and at_rest() and (role == pre_candidate or untraced)
        if t > term
            vote := none
        term := t
        role := follower
        lead := none
        pending := 0
        doing := idle

    action HandleAppend
        require doing == handling
            and the(input).msg.kind == MsgApp
            and the(input).msg.term == term
            and role == follower
        let m = the(input).msg
        let upto = m.index + m.count
        lead := the(input).sender
        if m.index < commit
            outbox := outbox + [Out(the(input).sender, (signal(MsgAppResp, term) with index = commit))]
        elif matches(log, m.index, m.log_term)
            if upto > len(log) or log[m.index:upto] != m.entries
                log := log[0:m.index] + m.entries
            commit := max(commit, min(m.commit, upto))
            outbox := outbox + [Out(the(input).sender, (signal(MsgAppResp, term) with index = upto))]
        else
            let hint = conflict(log, min(m.index, len(log)), m.log_term)
            outbox := outbox
                + [
                    Out(
                        the(input).sender,
                        (
                            signal(MsgAppResp, term) with index = m.index,
                                reject = true,
                                hint = hint,
                                log_term = term_at(log, hint)
                        )
                    )
                ]
        doing := idle
        input := none

    action HandleHeartbeat
        require doing == handling
            and the(input).msg.kind == MsgHeartbeat
            and the(input).msg.term == term
            and role == follower
        lead := the(input).sender
        commit := max(commit, the(input).msg.commit)
        outbox := outbox + [Out(the(input).sender, signal(MsgHeartbeatResp, term))]
        doing := idle
        input := none

    action InstallSnapshot                          # ApplyConfChange, in restore
        require doing == handling
            and the(input).msg.kind == MsgSnap
            and the(input).msg.term == term
            and role == follower
        let m = the(input).msg
        require m.count > commit and not matches(log, m.count, term_at(m.entries, m.count))
        log := m.entries
        commit := m.count
        conf := voters(m.entries, m.count)
        learners := learning(m.entries, m.count)
        outgoing := old_voters(m.entries, m.count)
        applied := max({0} | {i for i in range(1, m.count + 1) if m.entries[i - 1].change != none})

    action HandleSnapshot
        require doing == handling
            and the(input).msg.kind == MsgSnap
            and the(input).msg.term == term
            and role == follower
        let m = the(input).msg
        lead := the(input).sender
        if m.count > commit and matches(log, m.count, term_at(m.entries, m.count))
            commit := m.count
        outbox := outbox + [Out(the(input).sender, (signal(MsgAppResp, term) with index = commit))]
        doing := idle
        input := none

    action AnswerStale                              # so that a leader of an old term learns of the new one
        require doing == stale
        choose to in Server - {self}
        outbox := outbox + [Out(to, signal(MsgAppResp, term))]
        doing := idle

    # ── elections ──

    action PreCampaign
        require pre_vote and at_rest() and role in {follower, candidate} and self in conf | outgoing
        role := pre_candidate
        lead := none

    action Campaign                                 # BecomeCandidate
        require at_rest()
            and role != leader
            and self in conf | outgoing
            and changes(applied, commit) == {}
            and term < max_term
        role := candidate
        term := term + 1
        vote := self
        lead := none
        ayes := {}
        nays := {}
        asking := conf | outgoing
        doing := polling

    action AskVote(to: Server)
        require doing == polling and to in asking
        asking := asking - {to}
        outbox := outbox
            + [
                Out(
                    to,
                    signal(MsgVoteResp, term) if to == self
                    else (signal(MsgVote, term) with index = len(log), log_term = last_term())
                )
            ]
        if asking == {}
            doing := idle

    action HandleVote
        require doing == handling and the(input).msg.kind == MsgVote and the(input).msg.term == term
        let m = the(input).msg
        let p = the(input).sender
        if (vote == p or vote == none and lead == none) and (m.log_term, m.index) >= (last_term(), len(log))
            vote := p
            outbox := outbox + [Out(p, signal(MsgVoteResp, term))]
        else
            outbox := outbox + [Out(p, (signal(MsgVoteResp, term) with reject = true))]
        doing := idle
        input := none

    action BecomeLeader
        require doing == electing and role == candidate
        role := leader
        lead := self
        pending := len(log)
        match := {p: len(log) if p == self else 0 for p in Server}
        next := {_p: len(log) + 1 for _p in Server}
        probing := Server - {self}
        snapshot := {_p: 0 for _p in Server}
        elected[term] += {self}

    # ── leading ──

    action Propose                                  # Replicate: an entry more; the first is the new leader's own
        require role == leader
            and (at_rest() or doing in {electing, proposing})
            and len(log) + len(proposal) < max_index
        proposal := proposal + [Entry(term, none)]
        doing := proposing

    action ChangeConf(add: set[Server], learn: set[Server], drop: set[Server])
        require role == leader and (at_rest() or doing == proposing) and len(log) + len(proposal) < max_index
        require pending <= commit
            and changes(applied, pending) == {}
            and outgoing == {}
            and add | learn | drop != {}
        choose joint in {len(add | learn | drop) > 1, explicit or len(add | learn | drop) > 1}
        proposal := proposal + [Entry(term, Change(add, learn, drop, joint))]
        pending := len(log) + len(proposal)
        doing := proposing

    action Append                                   # SendAppendEntriesResponse to itself
        require role == leader
            and (
                doing == proposing
                or at_rest()
                and outgoing != {}
                and len(log) < max_index
                and pending <= commit
                and changes(applied, pending) == {}
            )
        if doing == proposing
            log := log + proposal
        else                                        # applying a joint configuration leads to leaving it
            log := log + [Entry(term, Change({}, {}, {}, false))]
            pending := len(log)
        outbox := outbox + [Out(self, (signal(MsgAppResp, term) with index = len(log)))]
        proposal := []
        doing := idle

    action SendAppend(to: Server)
        require role == leader and at_rest() and to in members() - {self}
        # match: the transport has reported that `to` cannot be reached, or that it did not get the snapshot; snapshot: that it did
        choose prev in {max(match[to], snapshot[to]), match[to]} if snapshot[to] > 0
            else {next[to] - 1, match[to]}
        require prev <= len(log)
        choose n in range(0, len(log) - prev + 1) where partial or n == len(log) - prev
        choose answered in {false, reports and snapshot[to] == 0 and prev != next[to] - 1}  # since then, which ends the guessing
        if prev != next[to] - 1 and not answered
            probing += {to}
        snapshot[to] := 0
        next[to] := prev + 1 if to in probing else prev + n + 1
        outbox := outbox
            + [
                Out(
                    to,
                    Msg(MsgApp, term, prev, term_at(log, prev), n, commit, none, false, 0, log[prev:prev + n])
                )
            ]

    action SendHeartbeat(to: Server)
        require role == leader and at_rest() and to in members() - {self}
        outbox := outbox + [Out(to, (signal(MsgHeartbeat, term) with commit = min(match[to], commit)))]

    action SendSnapshot(to: Server)
        require role == leader and at_rest() and to in members() - {self}
        choose n in range(1, commit + 1)
        next[to] := n + 1
        probing += {to}
        snapshot[to] := n
        outbox := outbox + [Out(to, (signal(MsgSnap, term) with count = n, entries = log[0:n]))]

    action Commit                                   # maybeCommit: only an entry of this term, held by a quorum
        require doing == committing
        let upto = max(
                {commit}
                | {
                    match[p]
                    for p in conf | outgoing
                    if match[p] > commit
                    and term_at(log, match[p]) == term
                    and quorum({q for q in members() if match[q] >= match[p]})
                }
            )
        doing := idle
        if upto > commit
            commit := upto
            decided := decided + log[min(len(decided), upto):upto]

    action ApplyConfChange
        require at_rest() and changes(applied, commit) != {}
        let i = min(changes(applied, commit))
        let c = the(log[i - 1].change)
        let joins = (c.add | c.learn) - members()
        applied := i
        outgoing := conf if c.joint else {}
        learners := (learners | c.learn) - c.add - c.drop
        conf := (conf | c.add) - c.drop - c.learn
        match := {p: 0 if p in joins else match[p] for p in Server}
        next := {p: max(len(log), 1) if p in joins else next[p] for p in Server}
        probing := probing | joins
        snapshot := {p: 0 if p in joins else snapshot[p] for p in Server}
        if role == leader and self in conf | outgoing
            doing := committing

ghost elected: map Term -> set[Server] = {_t: {} for _t in Term}
ghost decided: seq[Entry, max_index] = []         # whatever a leader has ever called committed, crash or not

invariant ElectionSafety: forall t: Term. len(elected[t]) <= 1
invariant LogMatching:
    forall a, b: Server.
        doing[a] == filling
        or doing[b] == filling
        or agree(log[a], log[b], len(log[a]) if len(log[a]) < len(log[b]) else len(log[b]))
invariant CommittedAgree:
    forall a, b: Server.
        commit[a] <= commit[b] and doing[a] != filling and doing[b] != filling
        implies log[a][0:commit[a]] == log[b][0:commit[a]]
invariant LeaderCompleteness:
    forall l, a: Server.
        role[l] == leader and term[l] >= term[a] and doing[a] != filling
        implies commit[a] <= len(log[l]) and log[l][0:commit[a]] == log[a][0:commit[a]]
invariant CommittedStays:
    forall l: Server.
        role[l] == leader and term[l] >= term_at(decided, len(decided)) and doing[l] != filling
        implies len(decided) <= len(log[l]) and log[l][0:len(decided)] == decided
invariant CommitInLog: forall a: Server. commit[a] <= len(log[a])
invariant OneVote: forall a: Server. role[a] in {candidate, leader} implies vote[a] == a
invariant HintsBack: forall a: Server. forall o in elems(outbox[a]). o.msg.hint <= o.msg.index
step JointIfSeveral:
    forall a: Server.
        forall e in elems(proposal'[a]).
            e.change == none or the(e.change).joint or len(affected(the(e.change))) <= 1
step CommitBacked:
    forall a: Server.
        role'[a] == leader and commit'[a] > commit[a]
        implies majority({b for b in Server if stored(disk[b], log[a], commit'[a])}, conf[a])
step TermsAreElected:                               # also one that a message without a line has brought
    forall a: Server.
        untraced
        and term'[a] > term[a]
        and doing[a] in {idle, stale}
        and doing'[a] == idle
        and role'[a] == follower
        implies exists b: Server. term[b] >= term'[a] or disk[b].term >= term'[a]
step Durable:
    forall a: Server.
        disk'[a].commit >= disk[a].commit
        and disk'[a].term >= disk[a].term
        and (disk'[a].term == disk[a].term and disk[a].vote != none implies disk'[a].vote == disk[a].vote)

def agree(s: seq[Entry, max_index], t: seq[Entry, max_index], n: Index) =
    s[0:n] == t[0:n] if term_at(s, n) == term_at(t, n)
    else forall i in range(1, n + 1). s[i - 1].term == t[i - 1].term implies s[0:i] == t[0:i]
def stored(d: Disk, s: seq[Entry, max_index], n: Index) = len(d.log) >= n and d.log[0:n] == s[0:n]
def affected(c: Change) = c.add | c.learn | c.drop
def adds_one(c: Change?) = c == none or len(the(c).add) == 1 and the(c).drop | the(c).learn == {}
def starts_alone(p: Server, n: Index, s: seq[Entry, max_index]) =
    n == 0 or n == 1 and (len(s) == 0 or p in the(s[0].change).add)

reachable Elects: exists a: Server. role[a] == leader
terminal: exists a: Server. len(log[a]) == max_index     # a new leader has no place for its entry

# All features together have too many states, so each instance leaves many actions out, and says so with
# `not_checked "action"`. Its declared count guards the others. `spectrace check -v` names the idle ones.

instance election: Server = 2, max_term = 1, max_index = 1
    bound in_flight <= 2 and forall a: Server. len(outbox[a]) <= (1 if role[a] == leader else 2)
    not_checked "action"
    expect holds
    states 87472 by "TLC"

instance careless: Server = 2, max_term = 1, max_index = 1, stores = false
    bound in_flight <= 2 and forall a: Server. len(outbox[a]) <= 2
    expect violates CommitBacked
    length 22 by "TLC"

instance joins: Server = 2, max_term = 2, max_index = 3, starts = true, check_quorum = true
    bound in_flight <= 1 and len({a for a in Server if peers[a] > 0}) <= 1 and forall a: Server. len(outbox[a]) <= 1 and starts_alone(a, peers[a], log[a]) and forall i in indices(proposal[a]). adds_one(proposal[a][i].change)
    not_checked "action"
    expect holds
    states 97047 by "TLC"

instance alone: Server = 1, max_term = 2, max_index = 2, pre_vote = true, fault crash(Server) <= 1
    bound in_flight <= 2 and forall a: Server. len(outbox[a]) <= 2
    not_checked "action"
    expect holds
    states 8886 by "TLC"

instance stale: Server = 2, max_term = 2, max_index = 1, check_quorum = true
    bound in_flight <= 2 and forall a: Server. disk[a].term < 2 and commit[a] == 0 and len(outbox[a]) <= (1 if role[a] == leader else 3 if term[a] == 2 else 2)
    not_checked "action"
    expect holds
    states 94128 by "TLC"

instance filled: Server = 1, max_term = 1, max_index = 2, starts = true, filled = true, late = true
    fault crash(Server) <= 1
    bound in_flight <= 2 and forall a: Server. len(outbox[a]) <= 2 and peers[a] <= 1
    not_checked "action"
    expect holds
    states 1097 by "TLC"

instance changes: Server = 1, max_term = 2, max_index = 4, starts = true, explicit = true, pre_vote = true
    fault crash(Server) <= 1
    bound in_flight <= 1 and forall a: Server. len(outbox[a]) <= 1 and peers[a] <= 1
    not_checked "action"
    expect holds
    states 24495 by "TLC"

instance rivals: Server = 3, max_term = 1, max_index = 1
    bound in_flight <= 4 and forall a: Server. len(outbox[a]) <= (3 if disk[a].term == 0 and role[a] == candidate else 1) and proposal[a] == [] and len({b for b in Server if vote[b] == b}) <= 2
    not_checked "action"
    expect holds
    states 8029 by "TLC"

instance elections: Server = 2, max_term = 2, max_index = 1, pre_vote = true
    bound in_flight <= 2 and forall a: Server. len(outbox[a]) <= 2 and proposal[a] == []
    not_checked "action"
    expect holds
    states 16033 by "TLC"

# ── narrow instances: each bound leads the search to rules that only long behaviours reach ──

def is_busy(a: Server) =
    doing[a] not in {off, idle}
    or outbox[a] != []
    or doing[a] == idle and disk[a] != Disk(term[a], vote[a], commit[a], log[a])
# One server at a time works, up to its Ready. It proposes one entry at a time, and asks for its own vote first.
def in_turns() =
    len({a for a in Server if is_busy(a)}) <= 1
    and forall a: Server. len(proposal[a]) <= 1 and (a in asking[a] implies outbox[a] == [])
# The number of exchanges under way. If it may grow only from 0, each ends before the next begins; if also
# from 1, one message may be delayed.
def traffic() = in_flight + sum(max(len(outbox[a]) + len(asking[a]), 1 if is_busy(a) else 0) for a in Server)
def sends_no(kinds: set[Kind]) = forall a: Server. forall o in elems(outbox[a]). o.msg.kind not in kinds
def fixed_members() = forall a: Server. forall e in elems(proposal[a]). e.change == none

instance reelected: Server = 2, max_term = 2, max_index = 2, partial = true
    bound in_turns() and fixed_members() and (traffic() == 0 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 4637 by "TLC with SYMMETRY"

instance overtaken: Server = 2, max_term = 1, max_index = 2, reports = true
    bound overtaken_bound() and (traffic() <= 1 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 5085 by "TLC with SYMMETRY"

def overtaken_bound() = in_turns() and fixed_members() and sends_no({MsgHeartbeat})

instance lease: Server = 2, max_term = 2, max_index = 1, check_quorum = true, pre_vote = true
    bound lease_bound() and (traffic() <= 1 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 28761 by "TLC with SYMMETRY"

def lease_bound() = in_turns() and fixed_members() and sends_no({MsgApp, MsgSnap})

instance loser: Server = 3, max_term = 1, max_index = 1
    bound loser_bound() and (traffic() <= 1 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 17500 by "TLC with SYMMETRY"

# After the election, only a request for a vote is delayed.
def loser_bound() =
    overtaken_bound()
    and (
        traffic() <= 1 or sent Raft(MsgVote, _, _, _, _, _, _, _, _, _) or forall a: Server. role[a] != leader
    )

instance conflicts: Server = 3, max_term = 3, max_index = 3
    bound conflicts_bound() and (traffic() == 0 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 9231 by "TLC with SYMMETRY"

# Two servers lead a term each, and share at most the first entry; the third only votes. One of the two wins
# term 3, and probes the other's log.
def conflicts_bound() =
    in_turns()
    and fixed_members()
    and sends_no({MsgSnap, MsgHeartbeat})
    and elected[1] & elected[2] == {}
    and (exists a: Server. log[a] == [] and vote[a] != a and lead[a] == none)
    and forall a: Server.
        commit[a] <= 1
        and (term[a] <= 1 or elected[term[a] - 1] != {})
        and (term[a] == 1 and vote[a] == a implies role[a] != follower)
        and (
            term[a] == 3 and vote[a] == a
            implies role[a] == leader or role[a] == candidate and len(log[a]) == 2
        )
        and (role[a] == leader or term_at(log[a], len(log[a])) < 3)
        and forall o in elems(outbox[a]).
            o.msg.kind == MsgApp
            implies term[a] == 3 and log[o.to] != [] or term[a] == 1 and len(log[a]) == 1 and commit[a] == 0

instance bootstrapped: Server = 2, max_term = 2, max_index = 2, starts = true, fault crash(Server) <= 1
    bound bootstrapped_bound() and (traffic() == 0 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 600 by "TLC with SYMMETRY"

# One server is told both peers. The other starts later, with an empty log.
def bootstrapped_bound() =
    in_turns()
    and (forall a: Server. peers[a] != 1 or term[a] <= 1)
    and exists a: Server. peers[a] == 0 and (not started[a] or exists b: Server. disk[b].commit == 2)

instance leaves: Server = 1, max_term = 2, max_index = 5, explicit = true
    bound leaves_bound() and (traffic() <= 1 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    states 15624 by "TLC"

def leaves_bound() =
    in_turns()
    and forall a: Server. forall e in elems(proposal[a]). e.change in {none, Change({a}, {}, {}, true)}

instance joint_election: Server = 2, max_term = 2, max_index = 3, explicit = true
    bound joint_election_bound() and (traffic() <= 1 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 16676 by "TLC with SYMMETRY"

# The second entry removes the follower. Messages are delayed only in elections.
def joint_election_bound() =
    in_turns()
    and sends_no({MsgHeartbeat, MsgSnap})
    and forall a: Server.
        (traffic() <= 1 or role[a] != leader)
        and forall e in elems(proposal[a]).
            e.change == (Change({}, {}, Server - {a}, true) if len(log[a]) == 1 else none)

instance learner: Server = 2, max_term = 1, max_index = 3, explicit = true
    bound learner_bound() and (traffic() == 0 or traffic()' <= traffic())
    not_checked "action"
    expect holds
    orbits 1197 by "TLC with SYMMETRY"

# The second entry demotes or removes the follower. The third is a joint change, which only a snapshot carries.
def learner_bound() =
    in_turns()
    and sends_no({MsgHeartbeat})
    and forall a: Server.
        (vote[a] == a) == (role[a] != follower)
        and (role[a] == leader or applied[a] in {0, commit[a]})
        and (forall o in elems(outbox[a]). o.msg.kind != MsgApp or len(log[a]) == 2 and commit[a] == 0)
        and forall e in elems(proposal[a]).
            e.change in (
                {none} if log[a] == []
                else {Change({}, Server - {a}, {}, false), Change({}, {}, Server - {a}, false)} if len(
                    log[a]
                ) == 1
                else {Change({b}, {}, {}, true) for b in Server}
            )
def configuration(a: Server) = (conf[a], outgoing[a], learners[a])

# Installing a snapshot gives the same configuration as applying its changes one by one.
impossible scenario configurations_differ in learner
    ...
    expect applied[Server1] == applied[Server2] and configuration(Server1) != configuration(Server2)
