protocol paxos_log
    "A replicated log by Multi-Paxos (Lamport, Paxos Made Simple, 2001, section 3), for a proof with any sizes."

sort Acceptor, Replica, Command
param max_ballot: int
param max_slot: int
param highest_vote: bool = true                 # false: a new leader proposes what it likes in every slot

type Ballot = 0..max_ballot
type Slot = 0..max_slot                         # the instances of consensus
quorum Majority of Acceptor

# A promise tells of all votes of its acceptor in lower ballots. Once it is given there will be no other, so they can be looked up.
network set
message Prepare(bal: Ballot)                    # phase 1 of all slots at once
message Promise(acc: Acceptor, bal: Ballot)
message Accept(bal: Ballot, slot: Slot, cmd: Command)
message Accepted(acc: Acceptor, bal: Ballot, slot: Slot, cmd: Command)

var promised: map Acceptor -> Ballot? = {a: none for a in Acceptor}
var log: map Replica -> map Slot -> Command? = {r: {s: none for s in Slot} for r in Replica}

def votes_below(a: Acceptor, b: Ballot, s: Slot, c: Ballot, x: Command) = c < b and sent Accepted(a, c, s, x)

# No vote in this slot that the quorum tells of, or the one with the highest ballot is for x.
def shows_safe(q: set[Acceptor], b: Ballot, s: Slot, x: Command) =
    (forall a in q, c: Ballot, y: Command. not votes_below(a, b, s, c, y))
    or exists a in q, c: Ballot.
        votes_below(a, b, s, c, x)
        and forall e in q, d: Ballot, y: Command. votes_below(e, b, s, d, y) implies d <= c

action Begin(b: Ballot)
    require not sent Prepare(b)
    send Prepare(b)

action Join(a: Acceptor, b: Ballot)
    require sent Prepare(b) and b > promised[a]
    promised[a] := b
    send Promise(a, b)

action Propose(b: Ballot, s: Slot, x: Command)
    require not sent Accept(b, s, _)
    require exists q: Majority.
            (forall a in q. sent Promise(a, b)) and (not highest_vote or shows_safe(q, b, s, x))
    send Accept(b, s, x)

action Vote(a: Acceptor, b: Ballot, s: Slot, x: Command)
    require sent Accept(b, s, x) and b >= promised[a] and not sent Accepted(a, b, s, x)
    promised[a] := b
    send Accepted(a, b, s, x)

def chosen(s: Slot, x: Command) = exists b: Ballot, q: Majority. forall a in q. sent Accepted(a, b, s, x)

# In order: whatever stands before has been executed.
action Execute(r: Replica, s: Slot, x: Command)
    require log[r][s] == none and chosen(s, x)
    require forall t: Slot. t < s implies log[r][t] != none
    log[r][s] := x

invariant Agreement: forall s: Slot, x, y: Command. chosen(s, x) and chosen(s, y) implies x == y
invariant LogsAgree:
    forall p, r: Replica, s: Slot. log[p][s] != none and log[r][s] != none implies log[p][s] == log[r][s]
invariant NoGaps: forall r: Replica, s, t: Slot. log[r][s] != none and t < s implies log[r][t] != none
step Final: forall r: Replica, s: Slot. log[r][s] != none implies log'[r][s] == log[r][s]

# Why the logs agree, for `spectrace prove`: what is proposed in a slot at b is safe there, that is, nothing else can be chosen
# below b.
def never_votes(a: Acceptor, c: Ballot, s: Slot) = c < promised[a] and not sent Accepted(a, c, s, _)
def safe_at(b: Ballot, s: Slot, x: Command) =
    forall c: Ballot.
        c < b implies exists q: Majority. forall a in q. sent Accepted(a, c, s, x) or never_votes(a, c, s)

lemma ProposalsAreSafe:
    forall b: Ballot, s: Slot, x: Command. sent Accept(b, s, x) implies safe_at(b, s, x) or not highest_vote
lemma OneProposalPerBallot:
    forall b: Ballot, s: Slot, x, y: Command. sent Accept(b, s, x) and sent Accept(b, s, y) implies x == y
lemma VotesAreProposed:
    forall a: Acceptor, b: Ballot, s: Slot, x: Command. sent Accepted(a, b, s, x) implies sent Accept(b, s, x)
lemma VotesAreKept:
    forall a: Acceptor, b: Ballot, s: Slot. sent Accepted(a, b, s, _) implies b <= promised[a]
lemma PromisesAreKept: forall a: Acceptor, b: Ballot. sent Promise(a, b) implies b <= promised[a]
lemma ExecutedIsChosen: forall r: Replica, s: Slot, x: Command. log[r][s] == x implies chosen(s, x)
reachable AllExecuted: forall r: Replica, s: Slot. log[r][s] != none
liveness Executed: eventually forall r: Replica, s: Slot. log[r][s] != none

refines replicated_log
    slots = max_slot + 1

terminal: true

instance one_slot: Acceptor = 3, Replica = 2, Command = 2, max_ballot = 1, max_slot = 0
    not_checked "NoGaps"
    expect holds
    states 11217 by "TLC"
    orbits 959 by "TLC with SYMMETRY"

instance two_slots: Acceptor = 2, Replica = 1, Command = 2, max_ballot = 1, max_slot = 1
    expect holds
    states 5629 by "TLC"
    orbits 1665 by "TLC with SYMMETRY"

instance proposes_freely: Acceptor = 3, Replica = 2, Command = 2, max_ballot = 1, max_slot = 0
    highest_vote = false
    expect violates Agreement
    length 12 by "TLC"

# A command is eventually executed, if every process is fair.
instance executed: Acceptor = 3, Replica = 1, Command = 1, max_ballot = 1, max_slot = 0
    fair Begin, fair Join, fair Propose, fair Vote, fair Execute
    asks Executed
    not_checked "NoGaps"
    expect holds
    states 2737 by "TLC"

instance leader_stops: Acceptor = 3, Replica = 1, Command = 1, max_ballot = 1, max_slot = 0
    fair Begin, fair Join, fair Vote, fair Execute
    asks Executed
    expect violates Executed
    states 2737 by "TLC"

# All replicas execute the same commands in the same order.
instance one_log: Acceptor = 2, Replica = 2, Command = 2, max_ballot = 1, max_slot = 0
    asks replicated_log
    not_checked "NoGaps"
    expect holds
    states 253 by "TLC"

# Only with three ballots can a quorum report two different votes, of which the highest must win.
# To save states, a ballot begins after the one before has proposed, and only a quorum promises.
instance three_ballots: Acceptor = 3, Replica = 1, Command = 2, max_ballot = 2, max_slot = 0
    bound forall b: Ballot. (b > 0 and sent Prepare(b) implies sent Accept(b - 1, _, _)) and len({a for a in Acceptor if sent Promise(a, b)}) <= 2
    not_checked "NoGaps"
    expect holds
    orbits 7576 by "TLC with SYMMETRY"
