"""The rounds of random loops, taken as steps, are compared with the steps of the spec itself."""

import re
from contextlib import suppress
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
from spectrace.proofs.tcp import lower_tcp

pytestmark = pytest.mark.verdict
ERROR = "error"


def draw(seed):
    """Returns the first text for a seed that the front end accepts."""
    for attempt in range(100):
        with suppress(spectrace.SpecErrors):
            spectrace.bind(text := write_spec(f"{seed} {attempt}"))
            return text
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


def compare_steps(text, length=5):
    """Compares all steps along a walk. Returns whether some loop was cut."""
    real = spectrace.bind(text)
    real = bind(replace(real.model, capacities=UNLIMITED_CAPACITIES), real.name, real.sizes)
    real = lower_tcp(real)
    cut, random = lower_for_any_size(real), Random(text)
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
    assert sum(compare_steps(draw(seed)) for seed in seeds) > len(seeds) / 2


RARE = """var s: set[0..2] = {0, 2}
var n: 0..9 = 0
type Small = 1..2
def halve(k: int) -> int
    let left = k
    while left > 1
        left //= 2
    return left
def triple(k: int) -> int
    let total = 0
    for i in range(halve(k) + 2)
        total := 2 * total + i
    return total
def above(k: int) = n > k
action Visit
    for x in s
        let k = 0
        for i in Small
            k += i
            if i > x: break
        if k > 1
            s := s - {x}
action Add
    assert triple(n) != 4
    for i in Small
        n := (2 * n + (triple(n) if n > i else 1)) % 10
step Claim: above(3) or n' > 3
invariant Low: n < 9
"""
OVER_TCP = """sort Client
network tcp
message Pay(amounts: seq[1..2, 2])
message Paid(left: 0..3)
process Client
    action Bill
        send Pay([1, 2])
    on Paid(_)
        pass
single process Server
    var left: 0..3 = 3
    on Pay(amounts) from c
        for amount in amounts
            if amount > left: break
            left -= amount
            send Paid(left) to c
invariant Any: left >= 0
instance one: Client = 2
"""


@pytest.mark.parametrize("text", [RARE, OVER_TCP], ids=["rare forms", "replies over tcp"])
def test_so_do_those_of_written_specs(text):
    assert compare_steps(text)


@pytest.mark.slow
def test_so_do_those_of_more_specs():
    assert sum(compare_steps(draw(seed)) for seed in range(4, 30)) > 13


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 20, in_ci=2), ids=str)
def test_the_formulas_allow_the_rounds(seeds):
    for seed in seeds:
        text = re.sub("invariant .*", "", draw(seed))  # the audit assumes that it is true
        proof, _ = prepare(spectrace.bind(text), Settings())
        auditor = EncodingAuditor(proof, 3_000_000, 0, None)
        auditor.run()  # raises if a step is excluded
        assert auditor.summary.steps
