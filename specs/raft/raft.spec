protocol raft
    "Raft (Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, extended version, 2014)."

# The rules of figure 2 come first, in its order and with its numbers. Options, extensions and
# state-space reductions follow them, and then the properties of figure 3.

sort Server, Value
param max_term: int
param max_log: int

type Term = 0..max_term
type Started = 1..max_term                          # the terms of candidates, leaders and entries
type Index = 0..max_log
record Entry(term: Started, value: Value)
type Log = seq[Entry, max_log]                      # entry i of the paper is log[i - 1]
record Progress(nextIndex: 1..max_log + 1, matchIndex: Index)
enum Role = follower, candidate, leader
quorum Majority of Server

# The sender of a request is the paper's leaderId or candidateId.
network set
message AppendEntries(
    term: Started,
    prevLogIndex: Index,
    prevLogTerm: Term,
    entries: seq[Entry, batch],
    leaderCommit: Index
)
message AppendEntriesReply(term: Started, success: bool, matchIndex: Index)
message RequestVote(term: Started, lastLogIndex: Index, lastLogTerm: Term)
message RequestVoteReply(term: Started, voteGranted: bool)

def term_at(l: Log, i: Index) = 0 if i == 0 else l[i - 1].term
def last_term(l: Log) = term_at(l, len(l))
def idle() = {p: Progress(1, 0) for p in Server}

process Server
    # ---- State

    durable currentTerm: Term = 0
    durable votedFor: Server? = none
    durable log: Log = []
    var role: Role = follower
    var commitIndex: Index = 0                      # also lastApplied: committed entries count as applied
    var votesGranted: set[Server] = {}              # on candidates
    var progress: map Server -> Progress = idle()   # on leaders: nextIndex[] and matchIndex[]

    # ---- AppendEntries RPC (section 5.3)

    on AppendEntries(term, prevLogIndex, prevLogTerm, entries, leaderCommit) from leaderId
        discard obsolete_entries(term, prevLogIndex, prevLogTerm, entries, leaderCommit)
        # 1. Reject a stale term.
        if term < currentTerm
            send AppendEntriesReply(currentTerm, false, 0) to leaderId
        else
            update_term(term)
            convert_to_follower()                   # a candidate yields to the leader of its term
            cancel_pre_vote()
            # 2. Reject if the log has no entry of prevLogTerm at prevLogIndex.
            if not has(prevLogIndex, prevLogTerm)
                send AppendEntriesReply(currentTerm, false, retry_index(prevLogIndex)) to leaderId
            else
                # 3. and 4. Delete from the first conflicting entry on, and append the new entries.
                if not has_all(prevLogIndex, entries) or not keep_matching
                    log := log[0:prevLogIndex] + entries
                # 5. Follow leaderCommit, at most to the last new entry.
                let lastNew = prevLogIndex + len(entries)
                commitIndex := max(commitIndex, min(leaderCommit, lastNew))
                send AppendEntriesReply(currentTerm, true, lastNew) to leaderId

    def has(i: Index, t: Term) = i <= len(log) and term_at(log, i) == t
    def has_all(i: Index, entries: seq[Entry, batch]) =
        i + len(entries) <= len(log) and forall k in indices(entries). log[i + k].term == entries[k].term

    # ---- RequestVote RPC (sections 5.2 and 5.4.1)

    on RequestVote(term, lastLogIndex, lastLogTerm) from candidateId
        discard obsolete_vote_request(term, candidateId)
        let newTerm = term > currentTerm
        update_term(term)
        # 1. Reject a stale term.
        # 2. Vote for one candidate in a term, and only if its log is at least as up-to-date.
        let mayVote = term == currentTerm and (votedFor == none or votedFor == candidateId)
        if mayVote and (up_to_date(lastLogIndex, lastLogTerm) or not check_up_to_date)
            votedFor := candidateId
            send RequestVoteReply(currentTerm, true) to candidateId
        else
            refuse_vote(candidateId, newTerm)

    def up_to_date(lastLogIndex: Index, lastLogTerm: Term) =
        lastLogTerm > last_term(log) or lastLogTerm == last_term(log) and lastLogIndex >= len(log)

    # ---- Rules for all servers (section 5.1)

    # A request or response with a higher term makes the server a follower of that term.
    def update_term(term: Term)
        if term > currentTerm
            step_down(term)

    def step_down(term: Term)
        currentTerm := term
        votedFor := none
        convert_to_follower()

    def convert_to_follower()
        role := follower
        votesGranted := {}
        progress := idle()

    # ---- Rules for followers and candidates (section 5.2)

    # The election timeout elapses.
    action Timeout
        require role != leader and currentTerm + 1 in Term
        if pre_votes and {self} not in Majority
            start_pre_vote()
        else
            start_election()
            if {self} in Majority                   # a cluster of one server
                become_leader()

    def start_election()
        currentTerm += 1
        votedFor := self
        role := candidate
        votesGranted := {self}
        send RequestVote(currentTerm, len(log), last_term(log))

    # With votes from a majority, become leader.
    on RequestVoteReply(term, voteGranted) from voter
        discard term < currentTerm or term == currentTerm and (role != candidate or not voteGranted)
        if term > currentTerm
            step_down(term)
        else
            votesGranted += {voter}
            if votesGranted in Majority
                become_leader()

    # ---- Rules for leaders (sections 5.2 to 5.4)

    # Upon election, send an empty AppendEntries to each server. `Heartbeat` repeats it.
    def become_leader()
        role := leader
        votesGranted := {}
        progress := {p: Progress(len(log) + 1, 0) for p in Server}
        for p in Server - {self}
            send_entries(p, len(log) + 1)

    # Append a client's command to the local log.
    action ClientRequest(v: Value)
        require role == leader and len(log) < max_log
        log += [Entry(currentTerm, v)]
        if {self} in Majority                       # a cluster of one server
            commit(len(log))
        for p in Server - {self}
            if not far_behind(p)
                send_entries(p, progress[p].nextIndex)

    # Send a follower the entries from its nextIndex on.
    def send_entries(p: Server, next: 1..max_log + 1)
        send AppendEntries(currentTerm, next - 1, term_at(log, next - 1), batch_from(next), commitIndex) to p

    def batch_from(next: 1..max_log + 1) = log[next - 1:min(len(log), next - 1 + batch)]

    # On success, update nextIndex and matchIndex. On a mismatch, decrement nextIndex and retry.
    on AppendEntriesReply(term, success, matchIndex) from p
        discard obsolete_reply(term, success, matchIndex, p)
        if term > currentTerm
            step_down(term)
        elif success
            progress[p] := Progress(matchIndex + 1, matchIndex)
            let indexes = {n for n in Index if n > commitIndex and n <= len(log) and committable(n)}
            if indexes != {}
                commit(max(indexes))
                for q in Server - {self}
                    send_entries(q, progress[q].nextIndex)
            elif matchIndex < len(log)
                send_entries(p, matchIndex + 1)
        else
            progress[p].nextIndex := matchIndex + 1
            send_entries(p, matchIndex + 1)

    # Commit an N > commitIndex that a majority stores, if it is of the current term (section 5.4.2).
    def committable(n: Index) =
        (term_at(log, n) == currentTerm or not commit_only_own_term)
        and {q for q in Server if q == self or progress[q].matchIndex >= n} in Majority

    def commit(n: Index)
        commitIndex := n
        committed := committed + log[min(len(committed), n):n]
        committedIn := max(committedIn, currentTerm)

    # ---- Options: messages of figure 2 that are off by default, since they multiply the states

    # `resend`. A heartbeat may carry any prefix of the missing entries, and an earlier commitIndex.
    action Heartbeat(p: Server)
        require resend and role == leader and p != self
        let next = progress[p].nextIndex
        if full_heartbeats
            send_entries(p, next)
        else
            choose n in range(0, len(batch_from(next)) + 1)
            choose prev in {next - 1} if n > 0 else {0, next - 1, len(log)}
            choose c in {0, min(commitIndex, progress[p].matchIndex), min(commitIndex, prev), commitIndex}
            send AppendEntries(currentTerm, prev, term_at(log, prev), log[prev:prev + n], c) to p

    # `refusals`. Without the reply, the step is taken only if it has changed the term.
    def refuse_vote(candidateId: Server, newTerm: bool)
        if refusals
            send RequestVoteReply(currentTerm, false) to candidateId
        else
            require newTerm

    # ---- Extension `catch_up` (end of section 5.3): followers that are far behind

    # After a rejection, the leader goes back by a whole message, and at least to the end of the log.
    def retry_index(prev: Index) = min(len(log), max(0, prev - batch)) if catch_up else prev - 1

    # A new entry would not fit into the next message, so that is not repeated for it.
    def far_behind(p: Server) = catch_up and progress[p].nextIndex + batch <= len(log)

    # ---- Extension: Pre-Vote (thesis, section 9.6). A server first asks whether it would be elected.

    var hears: bool = false                         # has it heard from a leader since its last election timeout?
    var willing: set[Server] = {}                   # who would vote for it in the next term

    def start_pre_vote()
        role := follower
        votesGranted := {}
        hears := false
        willing := {self}
        send PreVote(currentTerm + 1, len(log), last_term(log))

    def cancel_pre_vote()
        hears := pre_votes
        willing := {}

    on PreVote(term, lastLogIndex, lastLogTerm) from candidateId
        discard candidateId == self or term <= currentTerm
        require role != leader and not hears
        require up_to_date(lastLogIndex, lastLogTerm)
        send PreVoteReply(term) to candidateId

    on PreVoteReply(term) from voter
        discard term <= currentTerm or willing == {} or voter in willing
        willing += {voter}
        if willing in Majority
            willing := {}
            start_election()

    # ---- Extension: read-only queries (section 8; thesis, section 6.4)

    var round: Round = 0                            # the number of the last read
    var readIndex: Index = 0                        # the commitIndex when that read began
    var confirmedBy: set[Server] = {}
    ghost expected: Index = 0                       # how many entries that read must see

    # The leader must have committed an entry of its term, and a majority must confirm that it still leads.
    action Read
        require role == leader and round < max_reads and term_at(log, commitIndex) == currentTerm
        round += 1
        if confirm_reads and {self} not in Majority
            readIndex := commitIndex
            expected := len(committed)
            confirmedBy := {self}
            send Confirm(currentTerm, round)
        else
            stale := stale or commitIndex < len(committed)

    on Confirm(term, n) from leaderId
        discard leaderId == self or term < currentTerm
        update_term(term)
        send Confirmed(term, n) to leaderId

    on Confirmed(term, n) from p
        discard term < currentTerm or n < round or role != leader or confirmedBy == {} or p in confirmedBy
        confirmedBy += {p}
        if confirmedBy in Majority
            confirmedBy := {}
            stale := stale or readIndex < expected

    # ---- State-space reductions: messages that can no longer change anything leave the network

    # Of a stale term, or a repetition of what the follower already has.
    def obsolete_entries(
        term: Term,
        prev: Index,
        prevTerm: Term,
        entries: seq[Entry, batch],
        leaderCommit: Index
    ) =
        term < currentTerm and not refusals
        or not resend
        and term == currentTerm
        and role == follower
        and has(prev, prevTerm)
        and has_all(prev, entries)
        and min(leaderCommit, prev + len(entries)) <= commitIndex

    # Its own request, or one that it would refuse in silence or has already granted.
    def obsolete_vote_request(term: Term, candidateId: Server) =
        candidateId == self
        or not refusals
        and (
            term < currentTerm
            or term == currentTerm and votedFor != none and (votedFor != candidateId or not resend)
        )

    # The reply to a request of a stale term, or to one that later replies have overtaken.
    def obsolete_reply(term: Term, success: bool, matchIndex: Index, p: Server) =
        term < currentTerm
        or term == currentTerm
        and (
            role != leader
            or matchIndex < progress[p].matchIndex
            or matchIndex == progress[p].matchIndex and (success or progress[p].nextIndex == matchIndex + 1)
            or not success and matchIndex + 1 >= progress[p].nextIndex
        )

# Options.
param batch: int = max_log                          # the most entries in one message
param resend: bool = false                          # true: leaders send heartbeats, and repeated requests are answered
param full_heartbeats: bool = false                 # true: a heartbeat carries all missing entries
param refusals: bool = false                        # true: stale requests and denied votes are answered
assume max_term >= 1 and max_log >= 1 and batch >= 1

# Known bugs: each `false` drops one condition of figure 2.
param commit_only_own_term: bool = true             # false: a leader counts replicas of any entry (figure 8)
param check_up_to_date: bool = true                 # false: a voter ignores the candidate's log (section 5.4.1)
param keep_matching: bool = true                    # false: even a delayed message truncates the log where it ends

# Extensions.
param catch_up: bool = false
param pre_votes: bool = false

message PreVote(term: Started, lastLogIndex: Index, lastLogTerm: Term)
message PreVoteReply(term: Started)

param max_reads: int = 0                            # how many reads a server may begin as leader
param confirm_reads: bool = true                    # false, a bug: a leader answers without confirming that it leads
type Round = 0..max_reads

message Confirm(term: Started, round: Round)
message Confirmed(term: Started, round: Round)

# History variables, for the properties.
ghost committed: Log = []                           # every entry that a leader has ever committed
ghost committedIn: Term = 0                         # the last term in which one has
ghost stale: bool = false                           # has a read missed an entry that was committed before it began?

type Position = 0..max_log - 1                      # from 0, as in `log`

def applied(s: Server) = log[s][0:min(len(log[s]), commitIndex[s])]
def begins_with(l: Log, first: Log) = len(first) <= len(l) and l[0:len(first)] == first

# Figure 3.
invariant ElectionSafety:
    forall s, t: Server.
        role[s] == leader and role[t] == leader and currentTerm[s] == currentTerm[t] implies s == t
step LeaderAppendOnly:
    forall s: Server.
        role[s] == leader and role'[s] == leader
        implies len(log[s]) <= len(log'[s]) and log'[s][0:len(log[s])] == log[s]
# By induction on the index, the logs are identical up to such an entry.
invariant LogMatching:
    forall s, t: Server.
        forall i in indices(log[s]).
            i < len(log[t]) and log[s][i].term == log[t][i].term
            implies log[s][i] == log[t][i] and (i == 0 or log[s][i - 1].term == log[t][i - 1].term)
invariant LeaderCompleteness:
    forall l: Server.
        role[l] == leader
        implies (currentTerm[l] >= committedIn implies begins_with(log[l], committed))
        and forall s: Server. currentTerm[s] <= currentTerm[l] implies begins_with(log[l], applied(s))
invariant StateMachineSafety: forall s: Server. begins_with(committed, applied(s))
invariant FreshReads: not stale
# A majority stores every committed entry.
invariant DecidedByMajority:
    forall s: Server.
        forall i in indices(log[s]).
            i < commitIndex[s]
            implies {t for t in Server if i < len(log[t]) and log[t][i] == log[s][i]} in Majority

reachable SomeLeader: exists s: Server. role[s] == leader
reachable SomeCommit: exists s: Server. commitIndex[s] > 0
reachable LaterCommit:
    max_term == 1 or exists s: Server. commitIndex[s] > 0 and term_at(log[s], commitIndex[s]) > 1
# Nobody deposes the leader of the last term.
liveness Commits:
    forall s: Server.
    role[s] == leader and currentTerm[s] == max_term and log[s] != []
    leads_to committed != []

refines replicated_log
    Replica = Server
    Command = Value
    slots = max_log
    log = {s: {i: log[s][i].value if i < len(applied(s)) else none for i in Position} for s in Server}

terminal: forall s: Server. role[s] == leader or currentTerm[s] == max_term

instance small: Server = 3, Value = 1, max_term = 2, max_log = 2
    expect holds
    states 45051 by "TLC"
    orbits 7562 by "TLC with SYMMETRY"

instance values: Server = 3, Value = 2, max_term = 2, max_log = 2
    expect holds
    states 181368 by "TLC"
    orbits 15231 by "TLC with SYMMETRY"

instance four_terms: Server = 3, Value = 1, max_term = 4, max_log = 1
    expect holds
    states 131252 by "TLC"
    orbits 22039 by "TLC with SYMMETRY"

instance crash: Server = 3, Value = 1, max_term = 2, max_log = 1, fault crash(Server) <= 1
    expect holds
    states 15638 by "TLC"
    orbits 2671 by "TLC with SYMMETRY"

instance refused: Server = 3, Value = 1, max_term = 2, max_log = 1, refusals = true
    expect holds
    states 53223 by "TLC"
    orbits 8906 by "TLC with SYMMETRY"

instance resent: Server = 3, Value = 1, max_term = 2, max_log = 2, resend = true, full_heartbeats = true
    expect holds
    states 108306 by "TLC"
    orbits 18108 by "TLC with SYMMETRY"

instance heartbeats: Server = 2, Value = 1, max_term = 2, max_log = 2, resend = true
    expect holds
    states 5453 by "TLC"
    orbits 2728 by "TLC with SYMMETRY"

instance reads: Server = 3, Value = 1, max_term = 2, max_log = 2, max_reads = 1
    expect holds
    states 315378 by "TLC"
    orbits 52653 by "TLC with SYMMETRY"

instance pre_vote: Server = 3, Value = 1, max_term = 2, max_log = 1, pre_votes = true
    not_checked "discard PreVoteReply"
    expect holds
    states 40028 by "TLC"

instance figure_8: Server = 3, Value = 1, max_term = 4, max_log = 1, commit_only_own_term = false
    expect violates LeaderCompleteness
    length 20 by "TLC"

instance any_log: Server = 3, Value = 1, max_term = 2, max_log = 2, check_up_to_date = false
    expect violates LeaderCompleteness
    length 9 by "TLC"

instance forgotten_vote: Server = 3, Value = 1, max_term = 2, max_log = 1, fault crash(Server) <= 1
    volatile votedFor
    expect violates ElectionSafety
    length 7 by "TLC"

instance forgotten_term: Server = 3, Value = 1, max_term = 2, max_log = 1, fault crash(Server) <= 1
    volatile currentTerm
    expect violates ElectionSafety
    length 7 by "TLC"

instance forgotten_log: Server = 3, Value = 1, max_term = 2, max_log = 1, fault crash(Server) <= 1
    volatile log
    expect violates DecidedByMajority
    length 7 by "TLC"

instance alone: Server = 1, Value = 2, max_term = 2, max_log = 1, fault crash(Server) <= 1
    volatile log
    expect violates LeaderCompleteness
    length 4 by "TLC"

instance late_append: Server = 3, Value = 1, max_term = 2, max_log = 2, resend = true, keep_matching = false
    expect violates DecidedByMajority
    length 7 by "TLC"

instance stale_reads: Server = 3, Value = 1, max_term = 2, max_log = 2, max_reads = 1, confirm_reads = false
    expect violates FreshReads
    length 14 by "TLC"

# A leader commits what it finds in its log only with an entry of its own term.
instance commits: Server = 3, Value = 1, max_term = 1, max_log = 1, jointly fair Server
    asks Commits
    expect holds
    states 443 by "TLC"

instance no_new_entry: Server = 2, Value = 1, max_term = 2, max_log = 1, jointly fair Server
    asks Commits
    expect violates Commits
    states 61 by "TLC"

# All replicas execute the same commands in the same order.
instance one_log: Server = 2, Value = 2, max_term = 2, max_log = 2
    asks replicated_log, not_checked "property replicated_log [on steps]"
    expect holds
    states 595 by "TLC"

# A server that is a majority by itself waits for no reply.
instance single: Server = 1, Value = 1, max_term = 2, max_log = 2, pre_votes = true, max_reads = 1
    fault crash(Server) <= 1
    not_checked "on AppendEntries, on AppendEntriesReply, on RequestVote, on RequestVoteReply"
    not_checked "on PreVote, on PreVoteReply, on Confirm, on Confirmed"
    expect holds
    states 24 by "TLC"

# With three servers, the first reply always completes a majority. With four it does not.
instance four_servers: Server = 4, Value = 1, max_term = 1, max_log = 1, pre_votes = true, max_reads = 1
    bound len({s for s in Server if willing[s] != {} or votedFor[s] == s}) <= 1
    expect holds
    orbits 1052 by "TLC with SYMMETRY"

# The confirmation of one read does not count for the next.
instance two_reads: Server = 2, Value = 1, max_term = 1, max_log = 1, max_reads = 2
    expect holds
    orbits 21 by "TLC with SYMMETRY"

instance lagging: Server = 3, Value = 1, max_term = 2, max_log = 2, batch = 1, catch_up = true
    expect holds
    states 24315 by "TLC"
