protocol fast_paxos
    "Consensus in two message delays, with recovery from collisions (Lamport, Fast Paxos, 2006)."

sort Acceptor, Value
param rounds: int                                   # the odd ones are fast, the even ones classic
param classic_quorum: int = len(Acceptor) // 2 + 1
# Any two fast quorums meet in every classic quorum, and in every third fast one.
param fast_quorum: int = max((2 * len(Acceptor) - classic_quorum) // 2, 2 * len(Acceptor) // 3) + 1
param checks_o4: bool = true                        # false: any value of the highest round is picked, as in Paxos

type Round = 0..rounds                              # 0: none yet
record Vote(vrnd: Round, vval: Value?)

def is_fast(i: Round) = i % 2 == 1
def quorum_size(i: Round) = fast_quorum if is_fast(i) else classic_quorum

network set
message Proposal(val: Value)
message Phase1a(rnd: Round)
message Phase1b(rnd: Round, vote: Vote, acc: Acceptor)
message Phase2a(rnd: Round, val: Value?)            # none is the paper's `any`
message Phase2b(rnd: Round, val: Value, acc: Acceptor)

ghost votes: set[(Acceptor, Round, Value)] = {}

single process Proposer
    action Propose(v: Value)
        send Proposal(v)

process Acceptor
    durable rnd: Round = 0
    durable vote: Vote = Vote(0, none)
    var any: bool = false                           # it may vote for any proposal in round rnd

    def cast(i: Round, v: Value)
        rnd := i
        vote := Vote(i, v)
        any := false
        votes += {(self, i, v)}
        send Phase2b(i, v, self)

    on Phase1a(i)
        discard i <= rnd
        rnd := i
        any := false
        send Phase1b(i, vote, self)

    on Phase2a(i, v)
        discard i < rnd or i <= vote.vrnd
        if v == none
            rnd := i
            any := true
        else
            cast(i, the(v))

    on Proposal(v)
        require any
        cast(rnd, v)

# It coordinates every round, and is also the learner.
single process Coordinator
    durable crnd: Round = 0
    durable phase: 1..2 = 1
    durable learned: Value? = none
    var M: map Acceptor -> Vote? = {a: none for a in Acceptor}      # the replies in this phase

    def Q() = {a for a in Acceptor if M[a] != none}
    def voters(vote: Vote) = {a for a in Acceptor if M[a] == vote}

    # Figure 2: which values may have been chosen in the highest round k in which anyone in Q has voted?
    def k() = max(the(M[a]).vrnd for a in Q())
    def V() = {the(M[a]).vval for a in Q() if the(M[a]).vrnd == k()}
    def O4(w: Value?) = len(voters(Vote(k(), w)) | (Acceptor - Q())) >= quorum_size(k())
    def is_pickable(v: Value) = v in V() and (O4(v) or not checks_o4 or not exists w in V(). O4(w))

    def enter(i: Round, p: 1..2)
        crnd := i
        phase := p
        M := {a: none for a in Acceptor}

    # No round comes before the first, so it needs no phase 1.
    action StartRound
        require crnd < rounds and learned == none
        if crnd == 0
            enter(1, 2)
            send Phase2a(1, none)
        else
            enter(crnd + 1, 1)
            send Phase1a(crnd)

    on Phase1b(i, vote, a)
        discard i < crnd or phase == 2
        M[a] := vote

    action SendAny
        require phase == 1 and is_fast(crnd) and len(Q()) >= fast_quorum and k() == 0
        enter(crnd, 2)
        send Phase2a(crnd, none)

    on Proposal(v)
        require phase == 1 and len(Q()) >= quorum_size(crnd) and k() == 0
        enter(crnd, 2)
        send Phase2a(crnd, v)

    action SendPicked(v: Value)
        require phase == 1 and len(Q()) >= quorum_size(crnd) and is_pickable(v)
        enter(crnd, 2)
        send Phase2a(crnd, v)

    on Phase2b(i, v, a)
        discard i < crnd or learned != none
        require phase == 2
        M[a] := Vote(i, v)

    # Section 3.2: after a collision, the phase 2b messages serve as the next round's phase 1b messages.
    action CoordinatedRecovery(v: Value)
        require phase == 2 and is_fast(crnd) and crnd < rounds
        require len(Q()) >= classic_quorum and len(V()) > 1 and is_pickable(v)
        enter(crnd + 1, 2)
        send Phase2a(crnd, v)

    action Learn(v: Value)
        require phase == 2 and len(voters(Vote(crnd, v))) >= quorum_size(crnd)
        learned := v
        M := {a: none for a in Acceptor}

def chosen() =
    {v for _, i, v in votes if len({a for a in Acceptor if (a, i, v) in votes}) >= quorum_size(i)}

invariant Consistency: len(chosen()) <= 1
invariant Nontriviality: forall v in chosen(). sent Proposal(v)
invariant LearnsChosen: learned == none or the(learned) in chosen()
reachable Learns: learned != none
reachable FastPath: learned != none and crnd == 1
reachable SlowPath: rounds == 1 or learned != none and crnd > 1
terminal: true

# A fast round needs all three acceptors, and a classic round recovers from its collisions.
instance three: Acceptor = 3, Value = 2, rounds = 2
    not_checked "SendAny"
    expect holds
    orbits 785 by "TLC with SYMMETRY"

# Majorities as fast quorums: the coordinator cannot tell which of two values was chosen.
instance fast_majority: Acceptor = 3, Value = 2, rounds = 2, fast_quorum = 2
    expect violates Consistency
    length 14 by "TLC"

# The rule of classic Paxos picks the loser of a collision.
instance classic_rule: Acceptor = 4, Value = 2, rounds = 2, checks_o4 = false
    expect violates Consistency
    length 18 by "TLC"

# With four acceptors, three are a quorum of either kind.
instance four: Acceptor = 4, Value = 2, rounds = 2
    not_checked "SendAny"
    expect holds
    orbits 2040 by "TLC with SYMMETRY"

# Votes of two earlier rounds compete.
instance three_rounds: Acceptor = 3, Value = 2, rounds = 3
    expect holds
    orbits 4832 by "TLC with SYMMETRY"

# Larger classic quorums do not make a majority a fast quorum.
instance unanimous: Acceptor = 3, Value = 2, rounds = 3, classic_quorum = 3
    expect holds
    orbits 3498 by "TLC with SYMMETRY"

# A fast round with a phase 1 is followed by a recovery.
instance four_rounds: Acceptor = 2, Value = 2, rounds = 4
    expect holds
    orbits 2706 by "TLC with SYMMETRY"
