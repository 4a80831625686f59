protocol raft_progress
    "When Raft has a leader that stays (Ongaro, Consensus: Bridging Theory and Practice, 2014, chapters 3, 6 and 9)."

param servers: int = 3
param links: Links = whole                          # what a link failure leaves
param apart: bool = true                            # false: two servers may stand for election at the same time
param pre_vote: bool = false                        # true: a server asks first whether it would be elected
param check_quorum: bool = false                    # true: a leader resigns if no majority answers it

assume servers >= 1

type Server = 0..servers - 1
type Term = 0..servers
enum Links = whole, deaf, chain                     # all; server 0 hears nobody; servers 0 and 2 do not hear each other
enum Role = follower, candidate, leader

var failed: bool = false
var term: map Server -> Term = {s: 0 for s in Server}
var voted: map Server -> Server? = {s: none for s in Server}      # in this term
var role: map Server -> Role = {s: follower for s in Server}

# Does s hear t?
def hears(s: Server, t: Server) =
    s == t
    or not failed
    or links == whole
    or links == deaf and s != 0
    or links == chain and {s, t} != {0, 2}
def majority(q: set[Server]) = 2 * len(q) > servers
def led(s: Server) = exists l: Server. role[l] == leader and hears(s, l) and term[l] >= term[s]
def reaches(s: Server) = {t for t in Server if hears(s, t) and hears(t, s)}
def votes(s: Server) = {t for t in Server if hears(s, t) and voted[t] == s and term[t] == term[s]}
# Nobody will vote for c any more, and it has too few votes.
def lost(c: Server) =
    not majority(votes(c)) and forall s: Server. hears(s, c) implies term[s] >= term[c] and voted[s] != none

action Fail
    require not failed and links != whole
    failed := true

# Only the order of terms counts. So they are numbered from 0 again with each new one, and there are finitely many states.
strongly fair action Timeout(s: Server)
    require role[s] != leader and not led(s)
    require not apart or forall c: Server. role[c] == candidate implies lost(c)
    require not pre_vote or majority({t for t in reaches(s) if not led(t)})
    choose t in Term where t > term[s] and t <= max(values(term)) + 1
    let terms = {term[p] for p in Server if p != s} | {t}
    term := {p: len({u for u in terms if u < (t if p == s else term[p])}) for p in Server}
    role[s] := candidate
    voted[s] := s

# RequestVote: whoever hears of a later term follows.
fair action Ask(c: Server, s: Server)
    require role[c] == candidate and hears(s, c) and term[s] <= term[c]
    require term[s] < term[c] or voted[s] == none
    term[s] := term[c]
    role[s] := follower
    voted[s] := c

fair action Win(c: Server)
    require role[c] == candidate and majority(votes(c))
    role[c] := leader

# AppendEntries, and its answer.
fair action Heartbeat(l: Server, s: Server)
    require role[l] == leader and l != s and hears(s, l)
    if term[s] <= term[l]
        require term[s] < term[l] or role[s] == candidate
        if term[s] < term[l]
            voted[s] := none
        term[s] := term[l]
        role[s] := follower
    else
        require hears(l, s)
        term[l] := term[s]
        voted[l] := none
        role[l] := follower

fair action Resign(l: Server)
    require check_quorum and role[l] == leader and not majority(reaches(l))
    role[l] := follower

def leads(l: Server) =
    role[l] == leader and majority(reaches(l)) and majority({s for s in Server if term[s] <= term[l]})

invariant OneLeader:
    forall s, t: Server. role[s] == leader and role[t] == leader and term[s] == term[t] implies s == t
liveness Settles: eventually always exists l: Server. leads(l)
terminal: true

# Timeouts that are random let one server stand before the others: it stays leader.
instance settles:
    expect holds
    states 28 by "TLC"

instance split_votes: apart = false
    expect violates Settles
    states 440 by "TLC"

# Server 0 sends, but hears nobody. It deposes each leader, unless it has to ask first; and if it leads, it has to notice that
# nobody answers.
instance deaf: links = deaf, check_quorum = true
    expect violates Settles
    states 123 by "TLC"

instance deaf_pre_vote: links = deaf, pre_vote = true
    expect violates Settles
    states 62 by "TLC"

instance deaf_check_quorum: links = deaf, pre_vote = true, check_quorum = true
    expect holds
    states 85 by "TLC"

# Server 1 hears everybody, and the others only server 1.
instance chain: links = chain
    expect violates Settles
    states 80 by "TLC"

instance chain_pre_vote: links = chain, pre_vote = true
    expect holds
    states 56 by "TLC"

# Half of the servers are not a majority.
instance two_servers: servers = 2
    not_checked "Heartbeat"
    expect holds
    states 7 by "TLC"
