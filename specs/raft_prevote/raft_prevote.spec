protocol raft_prevote
    "Raft with pre-votes (Ongaro, Consensus: Bridging Theory and Practice, 2014, section 9.6)."

sort Server
param max_term: int
param max_log: int
param pre_vote: bool = true                         # false: whoever hears nothing stands for election at once
param hears_first: bool = true                      # false: a server is willing although it hears the leader

assume max_term >= 1 and max_log >= 1

type Term = 0..max_term
type Started = 1..max_term
type Index = 0..max_log
type Log = seq[Started, max_log]                    # of an entry only the term counts here
enum Role = follower, candidate, leader
quorum Majority of Server

network set
message PreVote(term: Started, lastLogIndex: Index, lastLogTerm: Term)
message PreVoteReply(term: Started)
message RequestVote(term: Started, lastLogIndex: Index, lastLogTerm: Term)
message RequestVoteReply(term: Started)
message AppendEntries(term: Started, entries: Log)
message AppendEntriesReply(term: Started, matchIndex: Index)

ghost committed: Log = []                           # whatever a leader has ever called committed, crash or not

def last_term(l: Log) = 0 if l == [] else last(l)

process Server
    durable currentTerm: Term = 0
    durable votedFor: Server? = none
    durable log: Log = []
    var role: Role = follower
    var hears: bool = false                         # the leader has been heard of since the last election timeout
    var willing: set[Server] = {}                   # who would vote for this server in the next term
    var votesGranted: set[Server] = {}              # of a candidate
    var matchIndex: map Server -> Index = {p: 0 for p in Server}    # of a leader
    var commitIndex: Index = 0                      # as far as this server has learned as leader
    ghost missed: set[Started] = {}                 # the terms that it was willing to begin, hearing no leader

    def upToDate(index: Index, term: Term) = (term, index) >= (last_term(log), len(log))
    def has_all(entries: Log) = len(entries) <= len(log) and log[0:len(entries)] == entries

    # The election timeout: nothing has come from a leader.
    action Timeout
        require role != leader and currentTerm + 1 in Term
        role := follower
        hears := false
        votesGranted := {}
        willing := {self}
        missed += {currentTerm + 1}
        if pre_vote
            send PreVote(currentTerm + 1, len(log), last_term(log))

    # "Would you vote for me?"  Nobody's term changes.
    on PreVote(term, lastLogIndex, lastLogTerm) from candidateId
        discard candidateId == self or term <= currentTerm
        require role != leader and (not hears or not hears_first) and upToDate(lastLogIndex, lastLogTerm)
        if not hears
            missed += {term}
        send PreVoteReply(term) to candidateId

    # An answer counts in the current round.
    on PreVoteReply(term) from voter
        discard term <= currentTerm or willing == {} or voter in willing
        willing += {voter}

    action Stand
        require willing in Majority or not pre_vote and willing != {}
        currentTerm += 1
        role := candidate
        votedFor := self
        willing := {}
        votesGranted := {self}
        send RequestVote(currentTerm, len(log), last_term(log))

    on RequestVote(term, lastLogIndex, lastLogTerm) from candidateId
        discard candidateId == self
            or term < currentTerm
            or term == currentTerm and votedFor != none and votedFor != candidateId
        let grants = upToDate(lastLogIndex, lastLogTerm)
        require term > currentTerm or grants
        if term > currentTerm
            currentTerm := term
            role := follower
            hears := false
            willing := {}
            votesGranted := {}
            matchIndex := {p: 0 for p in Server}
        votedFor := candidateId if grants else none
        if grants
            send RequestVoteReply(term) to candidateId

    # The first AppendEntries is the heartbeat that says who leads.
    on RequestVoteReply(term) from voter
        discard term < currentTerm or term == currentTerm and role != candidate
        votesGranted += {voter}
        if votesGranted in Majority
            role := leader
            votesGranted := {}
            send AppendEntries(currentTerm, log)

    action ClientRequest
        require role == leader and len(log) < max_log
        log := log + [currentTerm]
        send AppendEntries(currentTerm, log)

    on AppendEntries(term, entries) from leaderId
        discard leaderId == self or term < currentTerm
        if term > currentTerm
            currentTerm := term
            votedFor := none
        role := follower
        hears := true
        willing := {}
        votesGranted := {}
        matchIndex := {p: 0 for p in Server}
        if not has_all(entries)
            log := entries
        send AppendEntriesReply(term, len(entries)) to leaderId

    on AppendEntriesReply(term, index) from p
        discard term < currentTerm or term == currentTerm and (role != leader or index <= matchIndex[p])
        matchIndex[p] := index
        let replicated = {
                i
                for i in Index
                if i <= len(log)
                and (i <= commitIndex or log[i - 1] == currentTerm)
                and {q for q in Server if q == self or matchIndex[q] >= i} in Majority
            }
        let n = max(replicated)
        if n > commitIndex
            commitIndex := n
            committed := committed + log[min(len(committed), n):n]

def heard_by(l: Server) = {s for s in Server if s == l or hears[s] and currentTerm[s] == currentTerm[l]}

def begins_with(l: Log, first: Log) = len(first) <= len(l) and l[0:len(first)] == first

# A leader that a majority hears is deposed only by a term that a majority was willing to begin while it heard no leader.
step LeaderStays:
    forall l: Server.
        role[l] == leader and heard_by(l) in Majority and role'[l] != leader
        implies {s for s in Server if currentTerm'[l] in missed[s]} in Majority
invariant ElectionSafety:
    forall s, t: Server.
        role[s] == leader and role[t] == leader and currentTerm[s] == currentTerm[t] implies s == t
invariant LeaderCompleteness:
    forall l: Server.
        role[l] == leader
        implies (currentTerm[l] >= last_term(committed) implies begins_with(log[l], committed))
        and forall s: Server.
            currentTerm[s] <= currentTerm[l]
            implies begins_with(log[l], log[s][0:commitIndex[s]])
invariant StateMachineSafety: forall s: Server. begins_with(committed, log[s][0:commitIndex[s]])
# A leader commits an entry of its own term that a majority has (thesis, section 3.6.2).
step CommitRule:
    forall s: Server.
        commitIndex'[s] > commitIndex[s]
        implies log[s][commitIndex'[s] - 1] == currentTerm[s]
        and {t for t in Server if begins_with(log[t], log[s][0:commitIndex'[s]])} in Majority
reachable NextLeader:
    max_term == 1 or exists s: Server. role[s] == leader and currentTerm[s] > 1 and commitIndex[s] > 0
liveness Elects: eventually exists s: Server. role[s] == leader
terminal: forall s: Server. role[s] == leader or currentTerm[s] == max_term

instance small: Server = 3, max_term = 2, max_log = 1
    not_checked "discard PreVoteReply"
    expect holds
    orbits 37842 by "TLC with SYMMETRY"

instance no_pre_vote: Server = 3, max_term = 2, max_log = 1, pre_vote = false
    expect violates LeaderStays
    length 8 by "TLC"

instance partial_links: Server = 3, max_term = 2, max_log = 1, hears_first = false
    expect violates LeaderStays
    length 12 by "TLC"

# A timeout that is shorter than a round of pre-votes.
instance restarting: Server = 2, max_term = 1, max_log = 1, fair Server
    asks Elects
    expect violates Elects
    states 41 by "TLC"

# With three servers, the first reply always completes a majority. With four it does not.
instance four_servers: Server = 4, max_term = 1, max_log = 1
    bound len({s for s in Server if willing[s] != {} or votedFor[s] == s}) <= 1
    expect holds
    orbits 275 by "TLC with SYMMETRY"

# A leader commits before its log is full.
instance two_entries: Server = 2, max_term = 2, max_log = 2
    expect holds
    orbits 217 by "TLC with SYMMETRY"
