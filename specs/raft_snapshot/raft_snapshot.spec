protocol raft_snapshot
    "Raft with log compaction (Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, extended version, 2014, section 7)."

sort Server, Value
param max_term: int
param max_log: int
param keep_term: bool = true                        # false: with the last entry its term is forgotten
param retain: bool = true                           # false: a snapshot replaces the whole log, also what comes after it
param newer_only: bool = true                       # false: a late snapshot replaces what is newer
param vote_again: bool = true                       # false: an answered request leaves `in_flight`

assume max_term >= 1 and max_log >= 1

type Term = 0..max_term
type Started = 1..max_term
type Index = 0..max_log
record Entry(term: Started, value: Value)
type Log = seq[Entry, max_log]
record Progress(nextIndex: 1..max_log + 1, matchIndex: Index)
enum Role = follower, candidate, leader
quorum Majority of Server

network set
message RequestVote(term: Started, lastLogIndex: Index, lastLogTerm: Term)
message RequestVoteReply(term: Started)
message AppendEntries(
    term: Started,
    prevLogIndex: Index,
    prevLogTerm: Term,
    entries: Log,
    leaderCommit: Index
)
message InstallSnapshot(
    term: Started,
    lastIncludedIndex: Index,
    lastIncludedTerm: Term,
    data: Log
)
message AppendEntriesReply(term: Started, success: bool, matchIndex: Index)    # to both

ghost committed: Log = []                           # whatever a leader has ever called committed, crash or not

def idle() = {p: Progress(1, 0) for p in Server}

process Server
    durable currentTerm: Term = 0
    durable votedFor: Server? = none
    durable log: Log = []                           # the entries after the snapshot: entry i of the paper is log[i - lastIncludedIndex - 1]
    durable lastIncludedIndex: Index = 0            # of the snapshot
    durable lastIncludedTerm: Term = 0
    durable snapshot: Log = []
    var role: Role = follower
    var commitIndex: Index = 0                      # what is committed is applied
    var state: Log = []                             # of the state machine, which remembers all that it was given
    var votesGranted: set[Server] = {}              # of a candidate
    var progress: map Server -> Progress = idle()   # of a leader

    def lastLogIndex() = lastIncludedIndex + len(log)
    def term_at(i: Index) =
        lastIncludedTerm if i == lastIncludedIndex else log[i - lastIncludedIndex - 1].term
    def has(i: Index, t: Term) =
        lastIncludedIndex <= i and i <= lastLogIndex() and term_at(i) == t
    def after(i: Index) = log[i - lastIncludedIndex:]
    def has_all(i: Index, entries: Log) =
        len(entries) <= len(after(i)) and after(i)[0:len(entries)] == entries
    def committed_to(i: Index) = state + log[commitIndex - lastIncludedIndex:i - lastIncludedIndex]

    def follow()
        role := follower
        votesGranted := {}
        progress := idle()

    # After a crash the state machine starts from the snapshot.
    on restart
        commitIndex := lastIncludedIndex
        state := snapshot

    # "Each server takes snapshots independently, covering just the committed entries in its log."
    action Compact
        require commitIndex > lastIncludedIndex
        let term = term_at(commitIndex)
        log := after(commitIndex)
        lastIncludedIndex := commitIndex
        lastIncludedTerm := term if keep_term else 0
        snapshot := state

    action Timeout
        require role != leader and currentTerm + 1 in Term
        currentTerm += 1
        role := candidate
        votedFor := self
        votesGranted := {self}
        send RequestVote(currentTerm, lastLogIndex(), term_at(lastLogIndex()))

    on RequestVote(term, index, lastTerm) from candidateId
        discard candidateId == self
            or term < currentTerm
            or term == currentTerm and votedFor != none and (votedFor != candidateId or not vote_again)
        let upToDate = (lastTerm, index) >= (term_at(lastLogIndex()), lastLogIndex())
        require term > currentTerm or upToDate
        if term > currentTerm
            currentTerm := term
            follow()
        votedFor := candidateId if upToDate else none
        if upToDate
            send RequestVoteReply(term) to candidateId

    on RequestVoteReply(term) from voter
        discard term < currentTerm or term == currentTerm and role != candidate
        votesGranted += {voter}
        if votesGranted in Majority
            role := leader
            votesGranted := {}
            progress := {p: Progress(lastLogIndex() + 1, 0) for p in Server}

    action ClientRequest(v: Value)
        require role == leader and lastLogIndex() < max_log
        log := log + [Entry(currentTerm, v)]

    # What p is sent next; a snapshot, if the log no longer has it.
    action Replicate(p: Server)
        require role == leader and p != self
        let prev = progress[p].nextIndex - 1
        if prev < lastIncludedIndex
            send InstallSnapshot(currentTerm, lastIncludedIndex, lastIncludedTerm, snapshot) to p
        else
            send AppendEntries(currentTerm, prev, term_at(prev), after(prev), commitIndex) to p

    on AppendEntries(term, prevLogIndex, prevLogTerm, entries, leaderCommit) from leaderId
        discard term < currentTerm
            or term == currentTerm
            and role == follower
            and (
                prevLogIndex + len(entries) <= lastIncludedIndex
                or has(prevLogIndex, prevLogTerm)
                and has_all(prevLogIndex, entries)
                and min(leaderCommit, prevLogIndex + len(entries)) <= commitIndex
            )
        if term > currentTerm
            currentTerm := term
            votedFor := none
        follow()
        if prevLogIndex < lastIncludedIndex         # so far it is committed, which the leader has, too
            send AppendEntriesReply(term, true, lastIncludedIndex) to leaderId
        elif has(prevLogIndex, prevLogTerm)
            if not has_all(prevLogIndex, entries)
                log := log[0:prevLogIndex - lastIncludedIndex] + entries
            let upto = prevLogIndex + len(entries)
            if min(leaderCommit, upto) > commitIndex
                state := committed_to(min(leaderCommit, upto))
                commitIndex := min(leaderCommit, upto)
            send AppendEntriesReply(term, true, upto) to leaderId
        else
            send AppendEntriesReply(term, false, prevLogIndex - 1) to leaderId

    # Figure 13, with the whole snapshot in one message.
    on InstallSnapshot(term, index, lastTerm, data) from leaderId
        discard term < currentTerm
            or term == currentTerm and role == follower and index <= commitIndex and newer_only
        if term > currentTerm
            currentTerm := term
            votedFor := none
        follow()
        if index > commitIndex or not newer_only
            log := after(index) if retain and has(index, lastTerm) else []
            lastIncludedIndex := index
            lastIncludedTerm := lastTerm
            snapshot := data
            commitIndex := index
            state := data
        send AppendEntriesReply(term, true, index) to leaderId

    on AppendEntriesReply(term, success, index) from p
        discard term < currentTerm
            or term == currentTerm
            and (
                role != leader
                or index < progress[p].matchIndex
                or success and index == progress[p].matchIndex
                or not success and index + 1 >= progress[p].nextIndex
            )
        if success
            progress[p] := Progress(index + 1, index)
            let replicated = {
                    i
                    for i in Index
                    if i <= lastLogIndex()
                    and (i <= commitIndex or term_at(i) == currentTerm)
                    and {q for q in Server if q == self or progress[q].matchIndex >= i} in Majority
                }
            if max(replicated) > commitIndex
                state := committed_to(max(replicated))
                committed := committed + state[min(len(committed), len(state)):]
                commitIndex := max(replicated)
        else
            progress[p].nextIndex := index + 1

def whole(s: Server) = snapshot[s] + log[s]
def begins_with(l: Log, first: Log) = len(first) <= len(l) and l[0:len(first)] == first

invariant ElectionSafety:
    forall s, t: Server.
        role[s] == leader and role[t] == leader and currentTerm[s] == currentTerm[t] implies s == t
invariant LogMatching:
    forall s, t: Server.
        forall i in indices(whole(s)).
            i < len(whole(t)) and whole(s)[i].term == whole(t)[i].term
            implies whole(s)[0:i + 1] == whole(t)[0:i + 1]
invariant LeaderCompleteness:
    forall l: Server.
        role[l] == leader
        implies (
            currentTerm[l] >= (0 if committed == [] else last(committed).term)
            implies begins_with(whole(l), committed)
        )
        and forall s: Server.
            currentTerm[s] <= currentTerm[l] implies begins_with(whole(l), state[s])
invariant StateMachineSafety:
    forall s: Server. begins_with(committed, state[s])
# The snapshot is what it says it is, and with it and the log the state machine has been given all that is committed.
invariant SnapshotComplete:
    forall s: Server. len(snapshot[s]) == lastIncludedIndex[s] and len(state[s]) == commitIndex[s]
# A follower has the entries that its leader counts, unless a bug discards them.
invariant MatchIndexIsSound:
    forall l, s: Server.
        retain and newer_only and currentTerm[s] == currentTerm[l]
        implies progress[l][s].matchIndex <= lastIncludedIndex[s] + len(log[s])
# Only a restart goes back, and that to the snapshot.
step Forward:
    forall s: Server.
        lastIncludedIndex[s] <= lastIncludedIndex'[s]
        and (commitIndex[s] <= commitIndex'[s] or commitIndex'[s] == lastIncludedIndex[s])

reachable Installed: sent InstallSnapshot(_, _, _, _)
reachable AllCompacted: forall s: Server. lastIncludedIndex[s] == max_log
liveness CatchesUp: committed != [] leads_to forall s: Server. state[s] == committed
terminal: forall s: Server. role[s] == leader or currentTerm[s] == max_term

instance small: Server = 3, Value = 1, max_term = 2, max_log = 1
    expect holds
    states 38859 by "TLC"
    orbits 6514 by "TLC with SYMMETRY"

instance crash: Server = 3, Value = 1, max_term = 2, max_log = 1, fault crash(Server) <= 1
    not_checked "discard AppendEntries, discard InstallSnapshot"
    expect holds
    states 151617 by "TLC"
    orbits 25399 by "TLC with SYMMETRY"

instance three_terms: Server = 3, Value = 1, max_term = 3, max_log = 1
    expect holds
    orbits 42889 by "TLC with SYMMETRY"

# A log of two entries, with at most two messages in flight.
instance two: Server = 3, Value = 1, max_term = 2, max_log = 2, vote_again = false
    bound in_flight <= 2
    not_checked "discard AppendEntries"
    expect holds
    orbits 44798 by "TLC with SYMMETRY"

instance forgotten_term: Server = 3, Value = 1, max_term = 3, max_log = 1, keep_term = false
    expect violates LeaderCompleteness
    length 16 by "TLC"

instance discards_all: Server = 3, Value = 1, max_term = 2, max_log = 2, retain = false, vote_again = false
    bound in_flight <= 2
    expect violates LeaderCompleteness
    length 18 by "TLC"

instance late_snapshot: Server = 3, Value = 1, max_term = 2, max_log = 2, newer_only = false
    vote_again = false
    bound in_flight <= 2
    expect violates Forward
    length 17 by "TLC"

instance unwritten: Server = 3, Value = 1, max_term = 2, max_log = 1, fault crash(Server) <= 1
    volatile snapshot
    expect violates SnapshotComplete
    length 9 by "TLC"

# Whoever lacks an entry eventually gets it, from the log or with a snapshot.
instance catches_up: Server = 3, Value = 1, max_term = 1, max_log = 1, jointly fair Server, fair Replicate
    asks CatchesUp
    expect holds
    states 5573 by "TLC"

instance sent_once: Server = 3, Value = 1, max_term = 1, max_log = 1, jointly fair Server, unfair Replicate
    asks CatchesUp
    expect violates CatchesUp
    states 5573 by "TLC"

# With three servers, the first reply always completes a majority. With four it does not.
instance four_servers: Server = 4, Value = 1, max_term = 1, max_log = 1
    bound len({s for s in Server if votedFor[s] == s}) <= 1
    expect holds
    orbits 1537 by "TLC with SYMMETRY"

# A new leader has committed more than its followers have acknowledged to it.
instance new_leader: Server = 3, Value = 1, max_term = 2, max_log = 2, vote_again = false
    bound in_flight <= 3 and forall s: Server. currentTerm[s] == 2 implies len(committed) == 2
    not_checked "discard AppendEntries"
    expect holds
    orbits 55416 by "TLC with SYMMETRY"
