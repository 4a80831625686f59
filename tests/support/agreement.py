"""Compares the native engine with the oracle, the reference engine, on a spec.

`agree(text)` raises AssertionError if they differ. If a state space is too large for the oracle,
both explore to the depth that it reaches. Renamings of identities are computed here by brute force,
independently of the native canonical form.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import permutations, product
from typing import Any

from spectrace.core.base.source import Source
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.python.explore import ReferenceSearch, state_key
from spectrace.core.engines.results import Finding, Limits, Result, Trace, Verdict
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec

MAX_STATES = 300
# Of 800 random specs, all but two take at most 15,000 steps; one of those takes millions.
MAX_STEPS = 30_000


class TooLarge(Exception):
    """The oracle would exceed its step limit before it finishes its level."""


class Oracle(ReferenceSearch):
    """The reference engine with a limit on its steps."""

    max_steps: float = MAX_STEPS

    def _check_step(self, state: State, action: Transition, outcome: ActionOutcome) -> None:
        if self.transitions > self.max_steps:
            raise TooLarge
        super()._check_step(state, action, outcome)

    def _add_finding(self, *arguments: Any) -> None:
        if len(self.findings) > self.max_steps:
            raise TooLarge
        super()._add_finding(*arguments)


@dataclass
class Comparison:
    """What `agree` has compared."""

    result: Result
    """The oracle's result."""
    states: int
    orbits: int | None
    """None without symmetry."""


def instance_of(text: str) -> Instance:
    return bind(load_model(Source("random", text)))


def agree(text: str, max_states: int = MAX_STATES) -> Comparison:
    """Compares all counts, states, verdicts and traces of the engines.  Raises TooLarge."""
    instance = instance_of(text)
    deadlock = "deadlock: off" not in text.split("\n")[0]
    oracle, result, limits = run_oracle(instance, deadlock, max_states)
    native = Exploration(instance, deadlock=deadlock)
    symmetry = native.symmetry
    orbits = None
    try:
        # Compile while symmetry is on, so that the code serves both runs.
        native.compiled  # noqa: B018
        native.symmetry = False
        compare_plain(native, oracle, result, limits)
        if symmetry:
            native.symmetry = True
            orbits = compare_symmetric(native, oracle, result, limits)
    finally:
        native.close()
    return Comparison(result, len(oracle.states), orbits)


def run_oracle(
    instance: Instance, deadlock: bool, max_states: int
) -> tuple[ReferenceSearch, Result, Limits]:
    """Explores with the oracle to the end of a level.

    Also returns the limits that make another engine stop there.
    """
    oracle = Oracle(instance, Limits(max_states=max_states), deadlock)
    result = oracle.run()
    limits = Limits()
    if len(oracle.states) >= max_states:
        limits = Limits(max_depth=result.depth)
        oracle = Oracle(instance, limits, deadlock)
        result = oracle.run()
    return oracle, result, limits


# without symmetry


def compare_plain(
    native: Exploration, oracle: ReferenceSearch, expected: Result, limits: Limits
) -> None:
    actual = native.run(limits)
    assert_equal(numbers(actual), numbers(expected), "native and oracle")
    assert {state_key(s) for s in native.states()} == set(oracle.states)
    assert_same_end(native, oracle, actual)
    native.close()
    assert_equal(numbers(native.run(limits, threads=2)), numbers(expected), "with 2 threads")
    native.close()


def assert_equal(actual: dict[str, Any], expected: dict[str, Any], what: str) -> None:
    wrong = {k: (actual[k], expected[k]) for k in expected if actual[k] != expected[k]}
    assert not wrong, f"{what}: {wrong}"


def numbers(r: Result) -> dict[str, Any]:
    """The deterministic parts of a result."""
    return {
        "verdict": r.verdict,
        "property": r.property,
        "states": r.distinct_states,
        "transitions": r.transitions,
        "cut": r.cut,
        "depth": r.depth,
        "fired": {a: n for a, n in r.fired.items() if n},
        "stopped by": r.stopped_by,
        "exhaustive": r.exhaustive,
        "witnesses": r.witnesses,
        "length": None if r.trace is None else len(r.trace),
    }


def assert_same_end(native: Exploration, oracle: ReferenceSearch, actual: Result) -> None:
    instance = native.instance
    if actual.trace is not None:
        assert_behaviour(instance, actual.trace)
        assert_end(instance, oracle, actual)
    for name, depth in actual.witnesses.items():
        trace = native.witness(name)
        assert_behaviour(instance, trace)
        assert len(trace) == depth
        assert holds(instance, name, last(trace)), f"{name} is not true at the end of its witness"


def assert_behaviour(instance: Instance, trace: Trace) -> None:
    """Asserts that the trace starts in an initial state and takes only steps of the spec."""
    assert state_key(trace.initial) in {state_key(s) for s in initial_states(instance)}
    state = trace.initial
    for step in trace.steps:
        actions = [a for a in instance.actions if a.name == step.action]
        after = {
            state_key(outcome.state)
            for a in actions
            for outcome in successors(instance, a, state)
            if outcome.state is not None
        }
        assert state_key(step.state) in after, f"{step.action} does not lead there"
        state = step.state


def last(trace: Trace) -> dict[str, Any]:
    return trace.steps[-1].state if trace.steps else trace.initial


def holds(
    instance: Instance, name: str, state: dict[str, Any], after: dict[str, Any] | None = None
) -> bool:
    expr = next(p.expr for p in instance.properties if p.name == name)
    return bool(evaluate(expr, {}, EvaluationScope(instance, state, after)))


def assert_end(instance: Instance, oracle: ReferenceSearch, actual: Result) -> None:
    """Asserts that the end of the trace matches the verdict."""
    trace = actual.trace
    assert trace is not None
    end = last(trace)
    if actual.verdict == Verdict.DEADLOCK:
        own = (a for a in instance.actions if a.is_own)
        assert not any(True for a in own for _ in successors(instance, a, end))
    elif actual.verdict == Verdict.SPEC_FAULT:
        fault = actual.message, actual.place
        assert fault in faults(oracle, len(trace)), (
            f"{fault} is none of {faults(oracle, len(trace))}"
        )
    elif actual.property in {p.name for p in instance.properties if p.kind == "step"}:
        before = trace.steps[-2].state if len(trace) > 1 else trace.initial
        assert not holds(instance, actual.property, before, end)
    elif actual.property:
        assert not holds(instance, actual.property, end)


def faults(oracle: ReferenceSearch, steps: int) -> set[tuple[str, str | None]]:
    """The spec faults that the oracle found after this number of steps."""
    return {
        (f.text, f.place)
        for f in oracle.findings
        if f.rank == Finding.RANKS["fault"] and f.steps == steps
    }


# with symmetry


def compare_symmetric(
    native: Exploration, oracle: ReferenceSearch, expected: Result, limits: Limits
) -> int:
    orbits = count_orbits(native.instance, oracle)
    actual = native.run(limits)
    assert actual.distinct_states == orbits, (
        f"{actual.distinct_states} orbits, {orbits} by brute force"
    )
    same = ("verdict", "property", "depth", "stopped by", "exhaustive", "witnesses", "length")
    assert_equal(
        {k: numbers(actual)[k] for k in same},
        {k: numbers(expected)[k] for k in same},
        "with symmetry",
    )
    if not has_sort_param(native.instance):
        assert {state_key(s) for s in native.states()} <= set(oracle.states)
    assert_same_end(native, oracle, actual)
    native.close()
    assert_equal(
        numbers(native.run(limits, threads=2)), numbers(actual), "with symmetry and 2 threads"
    )
    return orbits


def has_sort_param(instance: Instance) -> bool:
    """Is there a `param` of a sort?  Then a renaming of a reachable state may be unreachable."""
    return any(v.constant for v in instance.model.vars.values())


def count_orbits(instance: Instance, oracle: ReferenceSearch) -> int:
    """The number of states up to renaming.

    Asserts that every renaming of a state is reachable, unless a `param` has a sort as its type.
    """
    seen: set[Any] = set()
    orbits = 0
    for k, (_, _, state) in oracle.states.items():
        if k in seen:
            continue
        orbits += 1
        images = {
            state_key({v: renamed(x, renaming) for v, x in state.items()})
            for renaming in renamings(instance.sorts)
        }
        assert has_sort_param(instance) or images <= set(oracle.states), (
            "a renamed state is not reachable"
        )
        seen |= images
    return orbits


def renamings(sorts: dict[str, int]) -> Iterator[dict[Id, Id]]:
    """Every way to rename the identities of each sort."""
    for choice in product(*(permutations(range(n)) for n in sorts.values())):
        yield {
            Id(s, i): Id(s, j) for s, p in zip(sorts, choice, strict=True) for i, j in enumerate(p)
        }


def renamed(v: Any, renaming: dict[Id, Id]) -> Any:
    """A value with its identities renamed."""
    if isinstance(v, Id):
        return renaming[v]
    if isinstance(v, Rec):
        return Rec(v.name, tuple(renamed(x, renaming) for x in v.values))
    if isinstance(v, frozenset):
        return frozenset(renamed(x, renaming) for x in v)
    if isinstance(v, Map):
        return Map((renamed(k, renaming), renamed(x, renaming)) for k, x in v.items())
    if isinstance(v, Bag):
        return Bag({renamed(k, renaming): v[k] for k in v})
    if type(v) is tuple:
        return tuple(renamed(x, renaming) for x in v)
    return v
