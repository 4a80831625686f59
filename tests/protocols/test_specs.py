"""Every shipped instance gives its declared result, and every spec follows the conventions.

States and transitions are counted without symmetry, orbits with it. A sample of the instances runs
with `-m slow`, and the others with `-m long`.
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
from spectrace.core.engines.native import refinement
from spectrace.core.engines.native.liveness import abstract_fairness
from spectrace.core.engines.native.liveness import properties as native
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.python import graph_checks
from spectrace.core.engines.python.explore import ReferenceSearch, state_key
from spectrace.core.engines.results import Limits
from spectrace.core.models.spec.scenarios import follow_scenario
from spectrace.core.report.spec import SpecReport
from spectrace.core.sizing.exploring import explore_with

SPECS = Path(__file__).resolve().parents[2] / "specs"
# `modules` has parts of specs
NAMES = sorted(p.name for p in SPECS.iterdir() if (p / f"{p.name}.spec").is_file())
VERDICT = {
    "holds": Verdict.HOLDS,
    "violates": Verdict.VIOLATED,
    "deadlock": Verdict.DEADLOCK,
    "fault": Verdict.SPEC_FAULT,
}
LONG_SPEC = 5_000  # characters
# instances with at most this many transitions are also explored by the reference engine
MAX_REFERENCE_TRANSITIONS = 2_000


def instances() -> Iterator[object]:
    """(spec, instance) of every shipped instance."""
    for name in NAMES:
        for declaration in model(name).instances.values():
            yield pytest.param(
                name,
                declaration.name,
                id=f"{name}-{declaration.name}",
                marks=choose_tier(name, declaration),
            )


def choose_tier(name: str, declaration: Any) -> list[pytest.MarkDecorator]:
    return [] if declaration.name in quick_instances(name) else [pytest.mark.slow]


@cache
def quick_instances(name: str) -> set[str]:
    """The instances of which the default tests take a sample.

    These are the first, which holds, and the first failing one that is not slow. A long spec
    compiles slowly, so it gets only the former.
    """
    first, *rest = model(name).instances.values()
    failing = [
        declaration
        for declaration in rest
        if declaration.expect and declaration.expect.verdict != "holds" and not declaration.slow
    ]
    if has_long_text(name) or not failing:
        return {first.name}
    return {first.name, failing[0].name}


def has_long_text(name: str) -> bool:
    return len(model(name).source.text) > LONG_SPEC


class NativeResults(NamedTuple):
    """An instance's native results with and without symmetry, and its states if they are few."""

    reduced: Result
    plain: Result
    states: set[Any] | None


@cache
def explore(name: str, instance: str) -> NativeResults:
    """Both searches share the machine code.

    The instance is bound by name, so cached code is found without lowering.
    """
    bound = spectrace.bind(name, instance)
    with explore_with(bound, Limits(), deadlock=True) as (exploration, result):
        reduced = check_all(exploration, result)
        exploration.close()
        exploration.symmetry = False
        plain = check_all(exploration, exploration.run())
        states = None
        if plain.transitions <= MAX_REFERENCE_TRANSITIONS:
            states = {state_key(state) for state in exploration.states()}
        return NativeResults(reduced, plain, states)


def check_all(exploration: Exploration, result: Result) -> Result:
    """Adds refinements and liveness to the result of a search."""
    bound = exploration.instance
    if bound.refinements:
        result = refinement.check_refinements(exploration, result, None)
    if bound.temporal and result.verdict == Verdict.HOLDS:
        result = native.check_liveness(exploration, result)
    if bound.refines_fairly and result.verdict == Verdict.HOLDS:
        result = abstract_fairness.check_abstract_fairness(exploration, result, None)
    return result


def actual_counts(plain: Result, reduced: Result) -> dict[str, int | None]:
    """The actual values of the counts that an instance can declare."""
    length = len(reduced.trace) if reduced.trace else None
    return {
        "states": plain.distinct_states,
        "transitions": plain.transitions,
        "depth": plain.depth,
        "orbits": reduced.distinct_states,
        "length": length,
    }


@pytest.mark.verdict
@pytest.mark.parametrize(("name", "instance"), list(instances()))
@pytest.mark.mostly_slow(every=48)
def test_instance_is_as_expected(name: str, instance: str) -> None:
    expect = model(name).instances[instance].expect
    assert expect is not None, "every instance needs an `expect`"
    reduced, plain, states = explore(name, instance)
    for result in (reduced, plain):
        assert (result.verdict, result.property) == (VERDICT[expect.verdict], expect.property)
    if expect.verdict == "holds":  # so it passes with --strict
        bound = spectrace.bind(name, instance)
        entries = SpecReport(bound, reduced).not_checked
        assert [entry for entry in entries if not entry.is_excused] == []
    counts = actual_counts(plain, reduced)
    assert {key: counts[key] for key in expect.counts} == {
        key: c.number for key, c in expect.counts.items()
    }
    assert len(plain.trace or ()) == len(reduced.trace or ())
    if states is not None:
        bound = spectrace.bind(name, instance)
        search = ReferenceSearch(bound)
        reference = search.run()
        if bound.refinements:
            reference = graph_checks.check_refinement(bound, reference)
        if bound.temporal and reference.verdict == Verdict.HOLDS:
            reference = graph_checks.check_liveness(bound, reference)
        if bound.refines_fairly and reference.verdict == Verdict.HOLDS:
            reference = graph_checks.check_abstract_fairness(bound, reference)
        for key in (
            "verdict",
            "property",
            "distinct_states",
            "transitions",
            "depth",
            "cut",
            "fired",
            "witnesses",
        ):
            assert getattr(plain, key) == getattr(reference, key), key
        assert states == set(search.states)


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in NAMES if model(name).scenarios])
def test_scenarios_are_as_declared(name: str) -> None:
    for scenario in model(name).scenarios:
        for instance in scenario.instances or [None]:
            outcome = follow_scenario(spectrace.bind(name, instance), scenario)
            assert outcome.expected, f"{scenario.name}: {outcome.message}"


# conventions


@pytest.mark.parametrize("name", NAMES)
def test_spec_has_no_warnings_and_names_its_source(name: str) -> None:
    assert model(name).name == name
    assert not model(name).warnings
    assert re.search(r"\(.*\d{4}.*\)", model(name).doc), (
        "the description needs an author and a year"
    )


@pytest.mark.parametrize("name", NAMES)
def test_the_first_instance_holds_and_another_fails(name: str) -> None:
    """The failure comes from a parameter, a size or a fault."""
    first, *rest = model(name).instances.values()
    assert first.expect and first.expect.verdict == "holds" and not first.slow
    assert any(declaration.expect and declaration.expect.verdict != "holds" for declaration in rest)


@pytest.mark.parametrize("name", NAMES)
def test_counts_have_witnesses(name: str) -> None:
    # unreachability has no trace
    need_all_states = {p.name for p in model(name).properties if p.kind == "reachable"}
    # liveness is checked after the whole search
    need_all_states |= {t.name for t in model(name).temporal}
    for declaration in model(name).instances.values():
        assert declaration.expect is not None
        exhaustive = (
            declaration.expect.verdict == "holds" or declaration.expect.property in need_all_states
        )
        if declaration.expect.property in {r.name for r in model(name).refinements}:
            wanted = {"states", "orbits", "length"}
        elif exhaustive:
            wanted = {"states", "orbits"}
        else:
            wanted = {"length"}
        assert set(declaration.expect.counts) & wanted, declaration.name
        assert all(c.witness for c in declaration.expect.counts.values()), declaration.name


@pytest.mark.parametrize("name", NAMES)
def test_readme_names_every_instance_and_count(name: str) -> None:
    text = (SPECS / name / "README.md").read_text(encoding="utf-8")
    for heading in ("## Source", "## What is modelled", "## What is left out", "## Instances"):
        assert heading in text, heading
    for declaration in model(name).instances.values():
        row = next(
            (line for line in text.splitlines() if line.startswith(f"| `{declaration.name}` |")),
            None,
        )
        assert row is not None, declaration.name
        assert declaration.expect is not None
        missing = [
            f"{c.number:,}"
            for c in declaration.expect.counts.values()
            if f"{c.number:,}" not in row
        ]
        assert not missing, f"{declaration.name}: {missing}"


def mostly_slow(name: str) -> bool:
    """Are most instances of the spec slow?  Then the fast ones need not take every action."""
    slow = [declaration.slow for declaration in model(name).instances.values()]
    return 2 * sum(slow) > len(slow)


def count_firings(name: str) -> Iterator[dict[str, int]]:
    """Yields how often each action fired in a series of runs, cheapest first."""
    usable = [
        declaration.name
        for declaration in model(name).instances.values()
        if not declaration.slow or mostly_slow(name)
    ]
    # The slow tests above have just explored them all.
    is_slow = mostly_slow(name) or has_long_text(name)
    explored = usable if is_slow else [x for x in usable if x in quick_instances(name)]
    yield from (explore(name, instance).reduced.fired for instance in explored)
    for instance in usable:
        bound = spectrace.bind(name, instance)
        yield from (
            spectrace.simulate(bound, traces=1, depth=60, seed=seed).result.fired
            for seed in range(4)
        )
    yield from (explore(name, instance).reduced.fired for instance in usable)


@pytest.mark.mostly_slow(every=16)
@pytest.mark.parametrize(
    "name",
    [
        pytest.param(n, marks=[pytest.mark.slow] if has_long_text(n) or mostly_slow(n) else [])
        for n in NAMES
    ],
)
def test_every_action_happens_in_some_instance(name: str) -> None:
    missing = {a.name for a in model(name).actions}
    for seen in count_firings(name):
        missing -= {action for action, n in seen.items() if n}
        if not missing:
            return
    assert not missing
