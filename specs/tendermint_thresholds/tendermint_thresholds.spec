protocol tendermint_thresholds
    "Tendermint with Byzantine validators, by rules that count the votes sent (Buchman, Kwon and Milosevic, 2018)."

sort Correct, Value
param rounds: int
param faulty: int = 1                               # Byzantine validators; each has cast every possible vote
param amnesia: int = 0                              # so many times a correct validator forgets its lock
param checks_valid_round: bool = true               # false: any earlier polka releases a lock, even one older than it

type Round = 0..rounds - 1                          # none is the paper's -1, and its nil
enum Step = propose, prevote, precommit

var round: map Correct -> Round = {p: 0 for p in Correct}
var phase: map Correct -> Step = {p: propose for p in Correct}      # the paper's `step`
var lockedValue: map Correct -> Value? = {p: none for p in Correct}
var lockedRound: map Correct -> Round? = {p: none for p in Correct}
# How many correct validators have voted for each value in each round.
var prevotes: map (Round, Value) -> 0..len(Correct) = {(r, v): 0 for r in Round for v in Value}
var precommits: map (Round, Value) -> 0..len(Correct) = {(r, v): 0 for r in Round for v in Value}
var forgotten: 0..amnesia = 0

def is_quorum(votes: int) = 3 * (votes + faulty) > 2 * (len(Correct) + faulty)     # 2f + 1 of 3f + 1
def has_polka(r: Round, v: Value) = is_quorum(prevotes[(r, v)])
def decisions() = {v for v in Value if exists r: Round. is_quorum(precommits[(r, v)])}

# Lines 22 and 28. Any proposal may arrive, as if every proposer were Byzantine.
action UponProposal(p: Correct, v: Value, vr: Round?)
    require phase[p] == propose and (vr == none or vr < round[p] and has_polka(the(vr), v))
    require lockedRound[p] <= vr or lockedValue[p] == v or vr != none and not checks_valid_round
    prevotes[(round[p], v)] += 1
    phase[p] := prevote

# Line 36. A validator that has prevoted nil is still in the step `propose` here.
action UponPolka(p: Correct, v: Value)
    require phase[p] != precommit and has_polka(round[p], v)
    lockedValue[p] := v
    lockedRound[p] := round[p]
    precommits[(round[p], v)] += 1
    phase[p] := precommit

# Lines 55 and 65. Votes for nil only delay a validator, so it may leave a round at any time.
action StartRound(p: Correct)
    require round[p] + 1 in Round
    round[p] += 1
    phase[p] := propose

action Forget(p: Correct)
    require forgotten < amnesia and lockedValue[p] != none
    forgotten += 1
    lockedValue[p] := none
    lockedRound[p] := none

# Line 49: a validator can decide any value that has 2f + 1 precommits in one round.
invariant Agreement: len(decisions()) <= 1
reachable Decides: decisions() != {}
reachable Unlocks:
    rounds == 1
    or len(Value) == 1
    or exists v, w: Value. v != w and precommits[(0, v)] > 0 and w in decisions()
terminal: true

# Four validators, of which one is Byzantine.
instance four: Correct = 3, Value = 2, rounds = 2
    expect holds
    orbits 701 by "TLC with SYMMETRY"

# One correct validator forgets its lock. With the Byzantine one, that is more than a third.
instance amnesia: Correct = 3, Value = 2, rounds = 2, amnesia = 1
    expect violates Agreement
    length 11 by "TLC"

# No validator is Byzantine, but two of four forget their locks.
instance two_forget: Correct = 4, faulty = 0, Value = 2, rounds = 2, amnesia = 2
    expect violates Agreement
    length 17 by "TLC"

# One of four may forget its lock if no other is faulty.
instance one_forgets: Correct = 4, faulty = 0, Value = 2, rounds = 2, amnesia = 1
    expect holds
    orbits 3923 by "TLC with SYMMETRY"

# Two Byzantine validators of four equivocate.
instance equivocation: Correct = 2, faulty = 2, Value = 2, rounds = 2
    expect violates Agreement
    length 4 by "TLC"

# A proposal with a polka that is older than the lock releases it.
instance old_polka: Correct = 3, Value = 2, rounds = 3, checks_valid_round = false
    expect violates Agreement
    length 14 by "TLC"

# The correct version of `old_polka`.
instance three_rounds: Correct = 3, Value = 2, rounds = 3
    expect holds
    orbits 19595 by "TLC with SYMMETRY"

# Of six validators, a quorum is five.
instance six: Correct = 5, Value = 2, rounds = 1
    not_checked "StartRound"
    expect holds
    orbits 31 by "TLC with SYMMETRY"
