"""Bounded model checking against the oracle: the same verdict, property and length of the
counterexample.
"""

from __future__ import annotations

import agreement
import pytest
from agreement import Oracle, assert_behaviour, faults, holds, instance_of, last
from hypothesis import HealthCheck, Phase, event, given, reject, seed, settings
from models import specs
from tiers import chunks

import spectrace
from spectrace.core.base.errors import BindError
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Id
from spectrace.proofs.smt.bmc import check
from spectrace.proofs.smt.order import count_in_use
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.trial_sizes import with_trial_capacities

COMMON = settings(deadline=None, database=None, suppress_health_check=list(HealthCheck))
DEPTH = 3
MAX_STATES = 400  # most states of the oracle within that depth
# most steps of the oracle; without it, a few specs would take a hundred times as long as all others
# together
MAX_STEPS = 1500


def compare(text: str) -> None:
    try:
        instance = instance_of(text)
    except BindError:
        reject()
    deadlock = "deadlock: off" not in text.split("\n")[0]
    oracle = Oracle(instance, Limits(max_depth=DEPTH + 1, max_states=MAX_STATES), deadlock)
    oracle.max_steps = MAX_STEPS
    try:
        expected = oracle.run()
    except agreement.TooLarge:
        reject()
    if len(oracle.states) >= MAX_STATES:  # its last level is not finished
        reject()
    try:
        result = check(instance, DEPTH, deadlock)
        agree(instance, oracle, expected, result)
    except TooLarge:
        event("too large")
        return
    except Exception as failure:
        raise AssertionError(f"{type(failure).__name__}: {failure}\n\n{text}") from failure
    event(f"verdict {result.verdict}")


def agree(instance: Instance, oracle: ReferenceSearch, expected: Result, result: Result) -> None:
    within = expected.trace is not None and len(expected.trace) <= DEPTH
    if not within:
        assert result.trace is None, (
            f"{result.verdict} {result.property or result.message}, {expected.verdict} expected"
        )
        assert {
            n: d for n, d in expected.witnesses.items() if d <= result.depth
        } == result.witnesses
        # no initial state is within the bound, or a witness may lie beyond it
        if result.stopped_by == "bound":
            assert expected.cut + expected.excluded and expected.verdict != Verdict.HOLDS
        elif result.stopped_by is None:
            assert (expected.verdict, expected.property) == (result.verdict, result.property)
        else:
            assert (result.verdict, result.depth) == (Verdict.UNKNOWN, DEPTH)
        return
    assert result.trace is not None, (
        f"{expected.verdict} {expected.property or expected.message} was not found"
    )
    assert (result.verdict, result.property, len(result.trace)) == (
        expected.verdict,
        expected.property,
        len(expected.trace or ()),
    )
    assert_behaviour(instance, result.trace)
    if result.verdict == Verdict.SPEC_FAULT:
        assert (result.message, result.place) in faults(oracle, len(result.trace))


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@settings(COMMON, max_examples=6, derandomize=True, phases=[Phase.generate])
@given(specs())
def test_random_specs(text: str) -> None:
    compare(text)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(5))
def test_many_random_specs(chunk: int) -> None:
    @seed(chunk)
    @settings(COMMON, max_examples=20, phases=[Phase.generate])
    @given(specs())
    def run(text: str) -> None:
        compare(text)

    run()


SHIPPED = [
    ("two_phase_commit", "hasty"),
    ("two_phase_commit", "blocking"),
    ("lamport_paxos", "any_value"),
    pytest.param("chang_roberts", "anonymous", marks=pytest.mark.slow),
    pytest.param("lease_lock", "forgotten_token", marks=pytest.mark.slow),
]


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(("spec", "name"), SHIPPED)
def test_bmc_agrees_with_check(spec: str, name: str) -> None:
    instance, _ = with_trial_capacities(spectrace.bind(spec, name))
    explored = spectrace.explore(instance)
    result = check(instance, 20)
    assert result.trace is not None and explored.trace is not None
    assert (result.verdict, result.property, len(result.trace)) == (
        explored.verdict,
        explored.property,
        len(explored.trace),
    )


@pytest.mark.slow
def test_all_behaviours_without_stuttering_steps() -> None:
    """Two-phase commit terminates: its longest behaviour has ten steps that change the state."""
    instance = spectrace.bind("two_phase_commit", "three")
    assert (check(instance, 10).verdict, check(instance, 10).stopped_by) == (
        Verdict.UNKNOWN,
        "depth",
    )
    result = check(instance, 11)
    assert (result.verdict, result.exhaustive, result.witnesses) == (
        Verdict.HOLDS,
        True,
        {"Committed": 10},
    )


@pytest.mark.slow
def test_a_witness_trace_ends_in_the_witness() -> None:
    instance = spectrace.bind("lamport_paxos", "small")
    result = check(instance, 6)
    assert holds(instance, "SomethingChosen", last(result.witness_traces["SomethingChosen"]))
    assert len(result.witness_traces["SomethingChosen"]) == 6


def test_a_time_limit_ends_in_unknown() -> None:
    result = check(spectrace.bind("lamport_paxos", "small"), 50, time_limit=0.01)
    assert (result.verdict, result.stopped_by) == (Verdict.UNKNOWN, "time")


IDENTITIES = [
    """protocol t
sort Node, Value
record Pair(left: Node, right: Node)
message Told(pair: Pair, value: Value?)
network set
var leader: Node in Node
var last: seq[Node, 3] = []
action Tell(v: Value, a: Node, b: Node)
    require a != b and a != leader and not exists x: Node. (sent Told(Pair(x, a), _))
    send Told(Pair(a, b), v)
    last := last + [b] if len(last) < 3 else last
action Hear(w: Value)
    choose p in {Pair(x, leader) for x in Node if sent Told(Pair(x, leader), w)}
    require len(last) == 3
    last := [p.right, p.left]
invariant Few:
    not (len(last) == 2 and last[0] == leader and exists n: Node. n != leader and n != last[1] and sent Told(Pair(n, last[1]), _))
instance one: Node = 3, Value = 2
""",
    """protocol t
sort Node
var in_turn: set[Node] = {}
var order: seq[Node, 3] = []
action Enter(pair: set[Node])
    require len(pair) == 2
    in_turn := in_turn + pair
action Leave
    choose n in in_turn
    require len(order) < 3
    order := order + [n]
    in_turn := in_turn - {n}
invariant Distinct: not (len(order) == 3 and order[0] == order[2] and order[1] != order[0])
instance one: Node = 3
""",
]


@pytest.mark.parametrize("text", IDENTITIES)
def test_symmetry_breaking_keeps_counterexamples(text: str) -> None:
    instance = instance_of(text)
    explored = spectrace.explore(instance)
    result = check(instance, 8)
    assert explored.trace is not None and result.trace is not None
    assert (result.verdict, result.property, len(result.trace)) == (
        explored.verdict,
        explored.property,
        len(explored.trace),
    )


@pytest.mark.parametrize(
    ("chosen", "demanded"),
    [([0, 1, 0], (0, 2)), ([1, 0], (1, 2)), ([0, 2, 1], (2, 3)), ([2, 2], (2, 3)), ([], (0, 0))],
)
def test_identities_in_use_before_and_after_a_choice(
    chosen: list[int], demanded: tuple[int, int]
) -> None:
    assert count_in_use([Id("Node", i) for i in chosen]) == demanded


def test_a_stuttering_step_can_violate_a_step_property() -> None:
    """A step that changes nothing can violate a step property, so such a step must not be
    skipped.
    """
    text = """protocol t
var n: 0..3 = 0
var said: bool = false
action Count
    require n < 3
    n := n + 1
action Idle
    require n == 3
    said := said
step Moves: n' != n or n < 3
invariant Small: n <= 3
instance one:
"""
    instance = instance_of(text)
    result = check(instance, 8)
    assert (result.verdict, result.property, result.trace is not None and len(result.trace)) == (
        Verdict.VIOLATED,
        "Moves",
        4,
    )


def test_of_two_faults_at_one_depth_the_same_is_reported() -> None:
    instance = instance_of(
        "var q: seq[bool, 1] = []\naction Fill\n    q := [true]\nstep Kept: q[0] or q'[0]\n"
        "reachable First: q == []\nreachable Second: q[0]\n"
    )
    assert check(instance, 2).place == ReferenceSearch(instance).run().place
