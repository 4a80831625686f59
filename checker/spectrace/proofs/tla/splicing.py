"""Finds a counterexample to induction without the solver, for a TLA+ module too large for it.

Such a counterexample (CTI) is a state that satisfies all invariants, with a step that breaks one.
It shows the user of `prove` which lemma is missing, which a time-out does not.

A missing lemma relates values that are each reachable, but not together. So a candidate is
*spliced* from two states of random walks: it may have the messages of one, and the log of one node
from the other. The TLA+ evaluator tests whether the invariants hold in it, and whether a step
breaks one. A failure is discarded if it may be due to the evaluator's cutting off `Nat`
(`may_depend_on_top`). To find nothing says nothing.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import combinations, islice
from random import Random
from typing import NamedTuple

from spectrace.core.interface.runtime import Meter, WorkLimitExceeded
from spectrace.core.interface.tla import (
    Behaviour,
    EvaluationError,
    Failure,
    Function,
    State,
    Value,
    show,
)
from spectrace.proofs.lemmas.suspects import MAX_SUSPECTS
from spectrace.proofs.tla.instances import (
    SEARCH_UNITS,
    UNITS_PER_STEP,
    Bridge,
    Counterexample,
    TlaInstance,
    may_depend_on_top,
)
from spectrace.proofs.tla.translation.forms import split_clauses

INITIAL_STATES = 20
WALK_LENGTH = 40
OTHER_VALUES = 10  # of a variable, to tell whether the failure depends on it
LEAST_SAMPLE = 200  # states of walks, before the first candidate


class SplicedCti(NamedTuple):
    """A counterexample to induction, with the variables that the report points out.

    The failure depends on the `relevant` ones. The `suspects` are a few of these whose values occur
    together in no sampled state, so the missing lemma is probably about them.
    """

    counterexample: Counterexample
    relevant: list[str]
    suspects: list[str]


def find_spliced_cti(bridge: Bridge, tla: TlaInstance) -> SplicedCti | None:
    """Tries candidates for a fixed amount of work. The caller may set a deadline."""
    random = Random(0)
    sample: list[State] = []
    variables = bridge.translation.variables
    meter = Meter(2 * SEARCH_UNITS)
    with suppress(EvaluationError, WorkLimitExceeded), meter.running():
        for state in _walk(tla, random) if tla.satisfies_assumptions() else ():
            meter.spend(UNITS_PER_STEP)
            sample.append(state)
            if len(sample) < LEAST_SAMPLE:
                continue
            # A variable that no step changes is like a constant, and keeps its value.
            candidate = tuple(
                one if str(x) in bridge.translation.unchanged else _splice(one, other, random)
                for x, one, other in zip(variables, state, random.choice(sample), strict=True)
            )
            failure = _find_bad_step(tla, candidate)
            if failure and not may_depend_on_top(bridge, tla, failure, False):
                return _explain(Counterexample(tla, failure), list(map(str, variables)), sample)
    return None


def _walk(tla: TlaInstance, random: Random) -> Iterator[State]:
    """The states of one walk after another. All enabled actions are equally likely."""
    starts = list(islice(tla.evaluator.initial_states(), INITIAL_STATES))
    while starts:
        state = random.choice(starts)
        for _ in range(WALK_LENGTH):
            yield state
            steps = [step for step in tla.evaluator.successors(state) if step.state != state]
            if not steps:
                break
            action = random.choice(sorted({str(step.action) for step in steps}))
            state = random.choice([step.state for step in steps if str(step.action) == action])


def _splice(one: Value, other: Value, random: Random) -> Value:
    """One of the two values, or a value with parts of both."""
    if one == other or random.random() < 1 / 2:
        return random.choice([one, other])
    if isinstance(one, frozenset) and isinstance(other, frozenset):
        return one & other | {x for x in sorted(one ^ other, key=show) if random.random() < 1 / 2}
    if isinstance(one, tuple) and isinstance(other, tuple) and len(one) == len(other):
        return tuple(_splice(x, y, random) for x, y in zip(one, other, strict=True))
    if isinstance(one, Function) and isinstance(other, Function) and one.keys() == other.keys():
        return Function({x: _splice(one[x], other[x], random) for x in sorted(one, key=show)})
    return one


def _find_bad_step(tla: TlaInstance, state: State) -> Failure | None:
    """A step that makes a property false, if all invariants hold in the state."""
    holds = tla.evaluator.holds
    with suppress(EvaluationError):
        if not all(holds(x.term, state) for x in tla.model.invariants):
            return None
        for step in tla.evaluator.successors(state):
            behaviour = Behaviour(state).then(step)
            for formula in tla.model.invariants:
                if not holds(formula.term, step.state):
                    return Failure("invariant", behaviour, formula)
            for formula in tla.model.action_properties:
                if not holds(formula.term, state, step.state):
                    return Failure("action_property", behaviour, formula)
    return None


def _explain(found: Counterexample, names: list[str], sample: Sequence[State]) -> SplicedCti:
    """Finds the relevant variables and the suspects of a counterexample.

    A variable is relevant if the broken clause reads it, or if the failure goes away with another
    of its sampled values.
    """
    tla, failure = found.instance, found.failure
    assert failure.behaviour
    assert failure.formula
    first, last = failure.behaviour.states
    now, then = (last, None) if failure.kind == "invariant" else (first, last)
    clauses = split_clauses(failure.formula.term)
    broken = next(clause for clause in clauses if not tla.evaluator.holds(clause, now, then))
    read = {x.data.name for x in broken.free}

    def matters(index: int) -> bool:
        values = dict.fromkeys(state[index] for state in sample)
        others = ((*first[:index], x, *first[index + 1 :]) for x in islice(values, OTHER_VALUES))
        return names[index] in read or not all(_find_bad_step(tla, x) for x in others)

    relevant = list(filter(matters, range(len(names))))
    # The suspects are the fewest variables whose values no sampled state has together.
    for count in (*range(1, MAX_SUSPECTS + 1), len(relevant)):
        for chosen in combinations(relevant, count):
            if not any(all(state[n] == first[n] for n in chosen) for state in sample):
                return SplicedCti(found, [names[n] for n in relevant], [names[n] for n in chosen])
    return SplicedCti(found, [names[n] for n in relevant], [])
