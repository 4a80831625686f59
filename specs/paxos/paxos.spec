protocol paxos
    "Single-decree Paxos (Lamport, Paxos Made Simple, 2001) as processes that know only what they are told."

sort Acceptor, Value
param proposers: int = 2
param rounds: int = 1                               # how many ballots each proposer has
param quorum_size: int = len(Acceptor) // 2 + 1
param raise_promise: bool = true                    # false: accepting a proposal promises nothing
param highest_vote: bool = true                     # false: a proposer prefers its own value to the votes it is told of

assume proposers >= 1 and rounds >= 1

type Proposer = 0..proposers - 1
type Ballot = 0..proposers * rounds - 1             # proposer p owns p, p + proposers, p + 2 * proposers ...
record Vote(bal: Ballot, val: Value)
quorum Quorum(q) of Acceptor where len(q) >= quorum_size
enum Phase = idle, preparing, proposed

network set
message Prepare(bal: Ballot)
message Promise(acc: Acceptor, bal: Ballot, vote: Vote?)
message Accept(bal: Ballot, val: Value)
message Accepted(acc: Acceptor, bal: Ballot, val: Value)

process Proposer
    durable ballot: Ballot? = none                  # the last ballot begun, never begun again
    var phase: Phase = idle
    var promises: set[Acceptor] = {}
    var best: Vote? = none                          # the highest vote among the promises

    # Section 2.2, phase 1 (a).
    action Begin
        let b = self if ballot == none else the(ballot) + proposers
        require b in Ballot
        ballot := b
        phase := preparing
        promises := {}
        best := none
        send Prepare(b)

    on Promise(acc, bal, vote)
        require phase == preparing and bal == ballot
        promises += {acc}
        if vote != none and (best == none or the(vote).bal > the(best).bal)
            best := vote

    # Phase 2 (a): the value of the highest vote, or any value if there is none.
    action Propose(v: Value)
        require phase == preparing and promises in Quorum
        require not highest_vote or best == none or the(best).val == v
        phase := proposed
        send Accept(the(ballot), v)

process Acceptor
    durable promised: Ballot? = none
    durable vote: Vote? = none

    # Phase 1 (b).
    on Prepare(bal)
        require bal > promised                      # none is below every ballot
        promised := bal
        send Promise(self, bal, vote)

    # Phase 2 (b).
    on Accept(bal, val)
        require bal >= promised
        if raise_promise
            promised := bal
        vote := Vote(bal, val)
        send Accepted(self, bal, val)

def chosen_at(b: Ballot, v: Value) = exists q: Quorum. forall a in q. sent Accepted(a, b, v)
def chosen(v: Value) = exists b: Ballot. chosen_at(b, v)

invariant Agreement: forall v, w: Value. chosen(v) and chosen(w) implies v == w
invariant OneValuePerBallot:
    forall b: Ballot, v, w: Value. sent Accept(b, v) and sent Accept(b, w) implies v == w

# "The value with the most votes, once more than half have voted" is true of the votes of one ballot, and of no others.
def votes(b: Ballot, v: Value) = len({a for a in Acceptor if sent Accepted(a, b, v)})

invariant DecidedByMajority:
    forall b: Ballot, v, w: Value.
        chosen_at(b, v) implies votes(b, v) >= quorum_size and votes(b, w) <= votes(b, v)
reachable SomethingChosen: exists v: Value. chosen(v)
liveness Progress: eventually exists v: Value. chosen(v)

refines consensus
    chosen = {v for v in Value if chosen(v)}

terminal: forall p: Proposer. ballot[p] != none and the(ballot[p]) + proposers not in Ballot

instance small: Acceptor = 3, Value = 2
    expect holds
    states 14784 by "TLC"
    orbits 1582 by "TLC with SYMMETRY"
    transitions 63328 by "TLC"

instance three_ballots: Acceptor = 3, Value = 2, proposers = 3
    expect holds
    states 1399776 by "TLC"
    orbits 125444 by "TLC with SYMMETRY"
    transitions 7147296 by "TLC"

# The same faults and quorums as in the variants below, with what they lack.
instance acceptor_crash: Acceptor = 3, Value = 2, fault crash(Acceptor) <= 1
    expect holds
    states 29568 by "TLC"
    orbits 3164 by "TLC with SYMMETRY"
    transitions 171008 by "TLC"

instance proposer_crash: Acceptor = 3, Value = 2, rounds = 2, proposers = 1, fault crash(Proposer) <= 1
    expect holds
    states 18640 by "TLC"
    orbits 2034 by "TLC with SYMMETRY"
    transitions 76214 by "TLC"

instance four_acceptors: Acceptor = 4, Value = 2
    expect holds
    states 100324 by "TLC"
    orbits 3692 by "TLC with SYMMETRY"
    transitions 556870 by "TLC"

instance unraised: Acceptor = 3, Value = 2, proposers = 3, raise_promise = false
    expect violates Agreement
    length 23 by "TLC"

instance amnesia: Acceptor = 3, Value = 2, fault crash(Acceptor) <= 1, volatile promised, volatile vote
    expect violates Agreement
    length 17 by "TLC"

instance reused_ballot: Acceptor = 3, Value = 2, rounds = 2, proposers = 1, fault crash(Proposer) <= 1
    volatile ballot
    expect violates OneValuePerBallot
    length 11 by "TLC"

instance disjoint_quorums: Acceptor = 4, Value = 2, quorum_size = 2
    expect violates Agreement
    length 16 by "TLC"

instance free_value: Acceptor = 3, Value = 2, highest_vote = false
    expect violates Agreement
    length 16 by "TLC"

# Section 2.4: a distinguished proposer that reaches a majority succeeds. For proposers that compete see paxos_progress.
instance one_stops: Acceptor = 3, Value = 1, proposers = 1, fault stop(Acceptor) <= 1, fair Proposer
    fair Acceptor
    asks Progress
    expect holds
    states 336 by "TLC"

instance two_stop: Acceptor = 3, Value = 1, proposers = 1, fault stop(Acceptor) <= 2, fair Proposer
    fair Acceptor
    asks Progress
    expect violates Progress
    states 588 by "TLC"

# Once a value is chosen, no other is.
instance one_choice: Acceptor = 3, Value = 2
    asks consensus, not_checked "property consensus [on steps]"
    expect holds
    states 14784 by "TLC"

instance another_choice: Acceptor = 3, Value = 2, highest_vote = false
    asks consensus
    expect violates consensus
    length 16 by "TLC"

# A proposer that tries again forgets the votes that it heard of in its earlier ballot.
instance retries: Acceptor = 2, Value = 2, rounds = 3, proposers = 1
    expect holds
    orbits 588 by "TLC with SYMMETRY"
