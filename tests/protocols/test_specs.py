"""The shipped specs: every instance gives its declared result, and every spec follows the
conventions of `specs/`.

The semantics of the language is tested elsewhere.
Counts of states and transitions are taken without symmetry, counts of orbits with it.  Slow
instances run with `-m slow`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from shipped import load as model

import spectrace
from spectrace import Result, Verdict
from spectrace.core.typed.model import InstanceDecl
from spectrace.engines.native import refinement
from spectrace.engines.native.liveness import abstract_fairness
from spectrace.engines.native.liveness import properties as native
from spectrace.engines.native.run import Exploration
from spectrace.engines.python import liveness as python
from spectrace.engines.python import refinement as steps
from spectrace.engines.python.explore import ReferenceSearch, state_key

SPECS = Path(__file__).resolve().parents[2] / "specs"
# `modules` has parts of specs
NAMES = sorted(p.name for p in SPECS.iterdir() if (p / f"{p.name}.spec").is_file())
VERDICT = {
    "holds": Verdict.HOLDS,
    "violates": Verdict.VIOLATED,
    "deadlock": Verdict.DEADLOCK,
    "fault": Verdict.SPEC_FAULT,
}
LONG_SPEC = 10_000  # characters
# instances with at most this many transitions are also explored by the reference engine
ORACLE_STEPS = 2_000


def instances() -> Iterator[object]:
    """(spec, instance) of every shipped instance.  Those that `quick` leaves out are slow."""
    for name in NAMES:
        for d in model(name).instances.values():
            yield pytest.param(
                name,
                d.name,
                id=f"{name}-{d.name}",
                marks=[] if d.name in quick(name) else [pytest.mark.slow],
            )


@cache
def quick(name: str) -> set[str]:
    """The instances for the default tests: the first, which holds, and the first failing one that
    is not slow.  A long spec compiles slowly, so it gets only the former.
    """
    first, *rest = model(name).instances.values()
    failing = [d for d in rest if d.expect and d.expect.verdict != "holds" and not d.slow]
    return {first.name, *([] if has_long_text(name) else [d.name for d in failing[:1]])}


def has_long_text(name: str) -> bool:
    return len(model(name).source.text) > LONG_SPEC


def declared(name: str, instance: str) -> InstanceDecl:
    return model(name).instances[instance]


class NativeResults(NamedTuple):
    """The native results for an instance with and without symmetry, and all its states if they are
    few.
    """

    reduced: Result
    plain: Result
    states: set[Any] | None


@cache
def explored(name: str, instance: str) -> NativeResults:
    """Both searches share the machine code.

    The instance is bound by name, so cached code is found without lowering.
    """
    exploration = Exploration(spectrace.bind(name, instance))
    try:
        reduced = judged(exploration)
        exploration.close()
        exploration.symmetry = False
        plain = judged(exploration)
        states = (
            {state_key(s) for s in exploration.states()}
            if plain.transitions <= ORACLE_STEPS
            else None
        )
        return NativeResults(reduced, plain, states)
    finally:
        exploration.close()


def judged(exploration: Exploration) -> Result:
    """The result of an instance, including refinements and liveness."""
    result = exploration.run()
    bound = exploration.instance
    if bound.refinements:
        result = refinement.check_refinements(exploration, result, None)
    if bound.temporal and result.verdict == Verdict.HOLDS:
        result = native.check_liveness(exploration, result)
    holds = result.verdict == Verdict.HOLDS
    return (
        abstract_fairness.check_abstract_fairness(exploration, result, None)
        if bound.refines_fairly and holds
        else result
    )


def measured(plain: Result, reduced: Result) -> dict[str, int | None]:
    """The actual values of the counts that an instance can declare."""
    length = len(reduced.trace) if reduced.trace else None
    return {
        "states": plain.distinct_states,
        "transitions": plain.transitions,
        "depth": plain.depth,
        "orbits": reduced.distinct_states,
        "length": length,
    }


@pytest.mark.parametrize(("name", "instance"), list(instances()))
def test_instance_is_as_expected(name: str, instance: str) -> None:
    expect = declared(name, instance).expect
    assert expect is not None, "every instance needs an `expect`"
    reduced, plain, states = explored(name, instance)
    for result in (reduced, plain):
        assert (result.verdict, result.property) == (VERDICT[expect.verdict], expect.property)
    found = measured(plain, reduced)
    assert {what: found[what] for what in expect.counts} == {
        what: c.number for what, c in expect.counts.items()
    }
    assert len(plain.trace or ()) == len(reduced.trace or ())
    if states is not None:
        bound = spectrace.bind(name, instance)
        oracle = ReferenceSearch(bound)
        defined = oracle.run()
        if bound.refinements:
            defined = steps.check_refinement(bound, defined)
        if bound.temporal and defined.verdict == Verdict.HOLDS:
            defined = python.check_liveness(bound, defined)
        if bound.refines_fairly and defined.verdict == Verdict.HOLDS:
            defined = steps.check_abstract_fairness(bound, defined)
        for what in (
            "verdict",
            "property",
            "distinct_states",
            "transitions",
            "depth",
            "cut",
            "fired",
            "witnesses",
        ):
            assert getattr(plain, what) == getattr(defined, what), what
        assert states == set(oracle.states)


# conventions


@pytest.mark.parametrize("name", NAMES)
def test_spec_has_no_warnings_and_names_its_source(name: str) -> None:
    assert model(name).name == name
    assert not model(name).warnings
    assert re.search(r"\(.*\d{4}.*\)", model(name).doc), (
        "the description needs an author and a year"
    )


@pytest.mark.parametrize("name", NAMES)
def test_spec_holds_at_first_and_has_a_failing_variant(name: str) -> None:
    """The first instance holds.  Another one fails, because of a parameter, a size or a fault."""
    first, *rest = model(name).instances.values()
    assert first.expect and first.expect.verdict == "holds" and not first.slow
    assert any(d.expect and d.expect.verdict != "holds" for d in rest)


@pytest.mark.parametrize("name", NAMES)
def test_counts_have_witnesses(name: str) -> None:
    # unreachability has no trace
    need_all_states = {p.name for p in model(name).properties if p.kind == "reachable"}
    # liveness is checked after the whole search
    need_all_states |= {t.name for t in model(name).temporal}
    for d in model(name).instances.values():
        assert d.expect is not None
        exhaustive = d.expect.verdict == "holds" or d.expect.property in need_all_states
        # has a trace and state counts
        mapped = d.expect.property in {r.name for r in model(name).refinements}
        wanted = (
            {"states", "orbits", "length"}
            if mapped
            else {"states", "orbits"}
            if exhaustive
            else {"length"}
        )
        assert set(d.expect.counts) & wanted, d.name
        assert all(c.witness for c in d.expect.counts.values()), d.name


@pytest.mark.parametrize("name", NAMES)
def test_readme_names_every_instance_and_count(name: str) -> None:
    text = (SPECS / name / "README.md").read_text(encoding="utf-8")
    for heading in ("## Source", "## What is modelled", "## What is left out", "## Instances"):
        assert heading in text, heading
    for d in model(name).instances.values():
        row = next((line for line in text.splitlines() if line.startswith(f"| `{d.name}` |")), None)
        assert row is not None, d.name
        assert d.expect is not None
        missing = [f"{c.number:,}" for c in d.expect.counts.values() if f"{c.number:,}" not in row]
        assert not missing, f"{d.name}: {missing}"


def mostly_slow(name: str) -> bool:
    """Are most instances of the spec slow?  Then the fast ones need not take every action."""
    slow = [d.slow for d in model(name).instances.values()]
    return 2 * sum(slow) > len(slow)


def fired(name: str) -> Iterator[dict[str, int]]:
    """Yields how often each action fired, cheapest first: in the quick instances, in a few random
    walks, then in the rest.
    """
    usable = [d.name for d in model(name).instances.values() if not d.slow or mostly_slow(name)]
    yield from (
        explored(name, instance).reduced.fired for instance in usable if instance in quick(name)
    )
    for instance in usable:
        bound = spectrace.bind(name, instance)
        yield from (
            spectrace.simulate(bound, traces=1, depth=60, seed=seed).result.fired
            for seed in range(4)
        )
    yield from (explored(name, instance).reduced.fired for instance in usable)


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(n, marks=[pytest.mark.slow] if mostly_slow(n) or has_long_text(n) else [])
        for n in NAMES
    ],
)
def test_every_action_happens_in_some_instance(name: str) -> None:
    missing = {a.name for a in model(name).actions}
    for seen in fired(name):
        missing -= {action for action, n in seen.items() if n}
        if not missing:
            return
    assert not missing
