protocol tendermint
    "One height of Tendermint consensus (Buchman, Kwon and Milosevic, 2018, algorithm 1)."

sort Value
param n: int                                        # validators
param rounds: int
param extra_power: int = 0                          # validator 0 has 1 + this much voting power, the others have 1

type Validator = 0..n - 1
type Round = 0..rounds - 1                          # none is the paper's -1, and its nil
enum Step = propose, prevote, precommit
record Vote(sender: Validator, round: Round, value: Value?)
record Offer(round: Round, value: Value, valid: Round?)

def proposer(r: Round) = r % n
def power(senders: set[Validator]) = len(senders) + (extra_power if 0 in senders else 0)
def two_thirds(senders: set[Validator]) = 3 * power(senders) > 2 * power(Validator)     # 2f + 1
def one_third(senders: set[Validator]) = 3 * power(senders) > power(Validator)          # f + 1
def voted(votes: set[Vote], r: Round, v: Value?) = {x.sender for x in votes if x.round == r and x.value == v}
def voted_any(votes: set[Vote], r: Round) = {x.sender for x in votes if x.round == r}

network set
message Proposal(round: Round, value: Value, valid: Round?)
message Prevote(round: Round, value: Value?)
message Precommit(round: Round, value: Value?)

process Validator
    durable round: Round = 0
    durable phase: Step = propose                   # the paper's `step`
    durable decision: Value? = none
    durable lockedValue: Value? = none
    durable lockedRound: Round? = none
    durable validValue: Value? = none
    durable validRound: Round? = none
    # The message log. It has a validator's own messages at once.
    durable proposals: set[Offer] = {}
    durable prevotes: set[Vote] = {}
    durable precommits: set[Vote] = {}

    def is_proposed(r: Round, v: Value) = exists x in proposals. x.round == r and x.value == v
    def has_polka(r: Round, v: Value?) = two_thirds(voted(prevotes, r, v))

    def start_round(r: Round)
        round := r
        phase := propose

    def cast_prevote(v: Value?)
        phase := prevote
        prevotes += {Vote(self, round, v)}
        send Prevote(round, v)

    def cast_precommit(v: Value?)
        phase := precommit
        precommits += {Vote(self, round, v)}
        send Precommit(round, v)

    # Lines 14 to 19.
    action Propose(v: Value)
        require decision == none and self == proposer(round) and phase == propose
        require validValue in {none, v} and forall x in proposals. x.round != round
        proposals += {Offer(round, v, validRound)}
        send Proposal(round, v, validRound)

    # Lines 22 and 28.
    action UponProposal
        require decision == none and phase == propose
        choose x in proposals where x.round == round
        require x.valid == none or x.valid < round and has_polka(the(x.valid), x.value)
        cast_prevote(x.value if lockedRound <= x.valid or lockedValue == x.value else none)

    # Line 36.
    action UponPolka(v: Value)
        require decision == none and phase >= prevote and validRound != round
        require is_proposed(round, v) and has_polka(round, v)
        if phase == prevote
            lockedValue := v
            lockedRound := round
            cast_precommit(v)
        validValue := v
        validRound := round

    # Line 44.
    action UponNilPolka
        require decision == none and phase == prevote and has_polka(round, none)
        cast_precommit(none)

    # Line 49. The validator goes on to the next height, with an empty message log.
    action Decide(v: Value)
        require exists x in proposals. x.value == v and two_thirds(voted(precommits, x.round, v))
        decision := v
        proposals := {}
        prevotes := {}
        precommits := {}

    # Line 55.
    action SkipRounds
        choose r in {x.round for x in prevotes | precommits} | {x.round for x in proposals}
        let proposers = {proposer(r) for x in proposals if x.round == r}
        require r > round and one_third(proposers | voted_any(prevotes | precommits, r))
        start_round(r)

    # Lines 57 to 67, with the conditions of lines 21, 34 and 47 under which the timeouts are scheduled.
    action OnTimeoutPropose
        require decision == none and phase == propose and self != proposer(round)
        cast_prevote(none)

    action OnTimeoutPrevote
        require phase == prevote and two_thirds(voted_any(prevotes, round))
        cast_precommit(none)

    action OnTimeoutPrecommit
        require two_thirds(voted_any(precommits, round)) and round + 1 in Round
        start_round(round + 1)

    on Proposal(r, v, vr) from p
        discard decision != none or p != proposer(r) or Offer(r, v, vr) in proposals
        proposals += {Offer(r, v, vr)}

    on Prevote(r, v) from p
        discard decision != none or Vote(p, r, v) in prevotes
        prevotes += {Vote(p, r, v)}

    on Precommit(r, v) from p
        discard decision != none or Vote(p, r, v) in precommits
        precommits += {Vote(p, r, v)}

def correct() = Validator - byzantine(Validator)

invariant Agreement: len({decision[p] for p in correct()} - {none}) <= 1
step Final: forall p in correct(). decision[p] != none implies decision'[p] == decision[p]
reachable Decides: forall p in correct(). decision[p] != none
terminal: true

# Two validators, which need each other's votes, in two rounds.
instance two: n = 2, Value = 2, rounds = 2
    not_checked "UponNilPolka"
    expect holds
    orbits 4077 by "TLC with SYMMETRY"

# A validator with three quarters of the power forgets its lock in a crash, and the chain forks.
instance amnesia: n = 2, Value = 2, rounds = 2, extra_power = 2, fault crash(Validator) <= 1
    volatile lockedValue, volatile lockedRound
    bound forall x in prevotes[0] | precommits[0]. x.sender == 0
    expect violates Agreement
    length 14 by "TLC"

# The fix: the lock is on disk.
instance remembers: n = 2, Value = 2, rounds = 2, extra_power = 2, fault crash(Validator) <= 1
    bound forall x in prevotes[0] | precommits[0]. x.sender == 0
    expect holds
    orbits 26192 by "TLC with SYMMETRY"

# Three validators in one round.
instance three: n = 3, Value = 1, rounds = 1
    not_checked "UponNilPolka", not_checked "SkipRounds", not_checked "OnTimeoutPrecommit"
    expect holds
    states 8682 by "TLC"

# A Byzantine proposer equivocates, and claims polkas that never were.
instance faulty_proposer: n = 2, Value = 2, rounds = 2, extra_power = 2, fault byzantine(Validator) <= 1
    bound 1 in byzantine(Validator) and not (sent Prevote from 1 or sent Precommit from 1) and len({(v, vr) for v in Value for vr in {none, 0, 1} if sent Proposal(1, v, vr)}) <= 2
    not_checked "SkipRounds", not_checked "on Prevote", not_checked "on Precommit"
    not_checked "byzantine Validator Prevote", not_checked "byzantine Validator Precommit"
    expect holds
    states 2967 by "TLC"
    orbits 1487 by "TLC with SYMMETRY"

# The Byzantine proposer has the power for a polka, and claims one of the current round.
instance strong_proposer: n = 2, Value = 1, rounds = 1, extra_power = 2, fault byzantine(Validator) <= 1
    bound 0 in byzantine(Validator)
    not_checked "Propose", not_checked "SkipRounds", not_checked "OnTimeoutPrecommit"
    expect holds
    states 2807 by "TLC"

# Exactly a third of the power does not make a validator skip a round.
instance exact_third: n = 2, Value = 1, rounds = 2, extra_power = 1
    not_checked "UponNilPolka"
    expect holds
    states 1957 by "TLC"

# The Byzantine proposer makes polkas for two values, whether or not it has proposed them.
instance two_polkas: n = 2, Value = 2, rounds = 1, extra_power = 2, fault byzantine(Validator) <= 1
    bound 0 in byzantine(Validator) and in_flight <= 6
    not_checked "Propose", not_checked "SkipRounds", not_checked "OnTimeoutPrecommit"
    expect holds
    orbits 25347 by "TLC with SYMMETRY"
