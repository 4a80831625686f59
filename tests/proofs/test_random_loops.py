"""The rounds of random loops, taken as steps, are compared with the steps of the spec itself."""

import re
from dataclasses import replace
from random import Random

import pytest
from loop_specs import write_spec
from tiers import split_seeds

import spectrace
from spectrace.core.interface.search import evaluate_property
from spectrace.core.interface.spec import UNLIMITED_CAPACITIES, bind, initial_states, successors
from spectrace.proofs.any_size import prepare
from spectrace.proofs.encoding_audit import EncodingAuditor
from spectrace.proofs.loop_steps import has_paused
from spectrace.proofs.lowering import lower_for_any_size
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.plan import ROUND

pytestmark = pytest.mark.verdict
ERROR = "error"


def load(seed):
    """Returns the first text for a seed that the front end accepts, and its instance."""
    for attempt in range(100):
        try:
            real = spectrace.bind(text := write_spec(f"{seed} {attempt}"))
        except spectrace.SpecErrors:
            continue
        return text, bind(
            replace(real.model, capacities=UNLIMITED_CAPACITIES), real.name, real.sizes
        )
    raise AssertionError(seed)


def judge(instance, before, after):
    return [
        evaluate_property(instance, x, *((before, after) if x.kind == "step" else (after,)))
        for x in instance.properties
    ]


def list_ends(instance, actions, state):
    """Yields the idle states that whole steps reach, each with the values of the properties."""
    rounds = [x for x in instance.actions if x.name.startswith(ROUND)]
    for outcome in (x for action in actions for x in successors(instance, action, state)):
        if outcome.state is None:
            yield ERROR
        elif has_paused(instance.model, outcome.state):
            *claims, invariant = judge(instance, state, outcome.state)
            assert all(claims) and (invariant or not judge(instance, state, state)[-1])
            others = (x for x in instance.actions if x not in rounds)
            assert not any(any(successors(instance, x, outcome.state)) for x in others)
            yield from list_ends(instance, rounds, outcome.state)
        else:
            yield outcome.state, judge(instance, state, outcome.state)


def compare_steps(seed, length):
    text, real = load(seed)
    cut, random = lower_for_any_size(real), Random(seed)
    start, first = next(iter(initial_states(real))), next(iter(initial_states(cut)))
    blank = {name: value for name, value in first.items() if name not in start}
    state = start

    def describe(end):
        return end if end == ERROR else (tuple(end[0][name] for name in first), *end[1])

    for _ in range(length):
        following = []
        for action in real.actions:
            same = [x for x in cut.actions if x.name == action.name]
            ends = list(list_ends(real, [action], state))
            following += [x[0] for x in ends if x != ERROR]
            expected = {describe(x if x == ERROR else (x[0] | blank, x[1])) for x in ends}
            assert set(map(describe, list_ends(cut, same, state | blank))) == expected, text
        state = random.choice(following)
    return cut is not real


@pytest.mark.parametrize("seeds", split_seeds(20, 50, in_ci=4), ids=str)
def test_the_rounds_of_a_step_end_in_its_states_and_errors(seeds):
    assert sum(compare_steps(seed, length=5) for seed in seeds) > len(seeds) / 2


@pytest.mark.slow
def test_so_do_those_of_more_specs():
    assert sum(compare_steps(seed, length=5) for seed in range(4, 30)) > 13


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 20, in_ci=2), ids=str)
def test_the_formulas_allow_the_rounds(seeds):
    for seed in seeds:
        text = re.sub("invariant .*", "", load(seed)[0])  # the audit assumes that it is true
        proof, _ = prepare(spectrace.bind(text), Settings())
        auditor = EncodingAuditor(proof, 3_000_000, 0, None)
        auditor.run()  # raises if a step is excluded
        assert auditor.summary.steps
