"""Nothing false is proved.

The reference interpreter explores random specs at small sizes. Every encoding must allow the steps
that it finds, and no method may prove a property that it finds violated.
"""

from __future__ import annotations

import random
from contextlib import suppress
from dataclasses import replace

import pytest
from broken import Event, events, excluded, instances
from defects import ANY_SIZE, ONE_SIZE, SIZED
from open_specs import write
from rich_specs import write_rich
from sized_specs import TOPICS, write_sized
from tiers import chunks, long

from spectrace.core.base.errors import BindError, SpecErrors, UnsupportedError
from spectrace.core.base.source import Source
from spectrace.core.checking.api import explore
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.replay import Disagreement
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import ErrorKind
from spectrace.core.spec.typed.model import Model
from spectrace.proofs.induction import Attempt, Settings
from spectrace.proofs.smt.bmc import check as bmc
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.induction import encode
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.smt.unbounded.theories.defaults import assume_default_thresholds

pytestmark = pytest.mark.verdict
MAX_EVENTS = 3  # events that are checked in an instance
MAX_STATES = 60  # most states that are searched for a violation
# The probability that a violation in an initial state is used.  Otherwise the property is dropped,
# to find a later violation.
INITIAL_SHARE = 0.2


def model_of(text: str) -> Model | None:
    try:
        return load_model(Source("random", text))
    except SpecErrors:
        return None


def excluded_event(seed: int, write=write, thorough: bool = False) -> str | None:
    """Describes a sampled event of a small instance that the encoding for any size excludes.

    thorough: whether matching and the search for instances are asked as well as the solver.
    """
    spec = write(seed, counted=False)
    rng = random.Random(seed)
    if (model := model_of(spec.text)) is None:
        return None
    with suppress(BindError):
        model = assume_default_thresholds(bind(model)).model
    try:
        encoded = encode(model, next(iter(model.instances.values())), {})
    except NotEncodable:
        return None
    for instance in instances(
        replace(model, capacities=UNLIMITED_CAPACITIES), [*spec.sorts, *spec.numbers], rng, 3
    ):
        for e in sample(list(events(instance)), rng):
            if (problem := excluded(encoded, e, thorough)) is not None:
                return f"{problem} at {instance.sizes}, from {e.before} to {e.after}\n\n{spec.text}"
    return None


def sample(happened: list[Event], rng: random.Random) -> list[Event]:
    """A random event, and the last events of some actions, which have the longest histories."""
    last = list({(e.action, e.after is None): e for e in happened}.values())
    return [
        *rng.sample(happened, min(1, len(happened))),
        *rng.sample(last, min(MAX_EVENTS - 1, len(last))),
    ]


def violated_instance(seed: int, write) -> tuple[Instance, Result] | None:
    """An instance of a random spec with a violation, or with a fault other than a full network."""
    spec = write(seed)
    rng = random.Random(seed)
    if (model := model_of(spec.text)) is None:
        return None
    for _ in range(len(model.properties)):
        for instance in instances(model, [*spec.sorts, *spec.numbers], rng, 3):
            result = ReferenceSearch(instance, Limits(max_states=MAX_STATES), deadlock=False).run()
            if result.trace is not None and result.error_kind not in (
                ErrorKind.NETWORK_FULL,
                ErrorKind.OVERFLOW,
            ):
                break
        else:
            return None
        if len(result.trace) or result.property is None or rng.random() < INITIAL_SHARE:
            return instance, result
        model = replace(
            model, properties=tuple(p for p in model.properties if p.name != result.property)
        )
    return None


def false_proof(seed: int, write=write) -> str | None:
    """Describes a method that disagrees with the reference interpreter about a violation.

    It may prove the property, or give another verdict or length of counterexample.
    """
    violation = violated_instance(seed, write)
    if violation is None:
        return None
    instance, result = violation
    assert result.trace is not None
    expected = (
        f"{result.verdict} of {result.property or result.message} at {instance.sizes}\n\n"
        f"{instance.model.source.text}"
    )
    try:
        other = bmc(instance, len(result.trace), False)
        if other.trace is None or (other.verdict, len(other.trace)) != (
            result.verdict,
            len(result.trace),
        ):
            return f"bmc: {other.verdict} after {other.depth + 1} steps, not {expected}"
        for k in (1, 2):
            attempt = Attempt(instance, Settings(k, deadlock=False))
            attempt.ask()
            # `ask` leaves out the base case
            if (k == 1 or len(result.trace) > k) and attempt.proof.verdict is Verdict.HOLDS:
                return f"{k}-induction: holds, not {expected}"
    except TooLarge:
        return None
    return None


def native_difference(seed: int, write) -> str | None:
    """Describes how the native search differs from the reference interpreter, if it does.

    The native search has fixed capacities and inlines calls.
    """
    if (model := model_of(write(seed).text)) is None:
        return None
    for instance in instances(model, [], random.Random(seed), 1):
        limits = Limits(max_depth=3)
        expected = ReferenceSearch(
            with_unlimited_capacities(instance), replace(limits, max_states=300), deadlock=False
        ).run()
        if expected.stopped_by == "states" or "without end" in expected.message:
            return None
        with suppress(UnsupportedError, BindError):
            native = explore(instance, limits, deadlock=False, symmetry=False)
            ours, theirs = (
                ("step", len(r.trace)) if r.trace is not None else r.distinct_states
                for r in (native, expected)
            )
            return None if ours == theirs else f"{ours}, not {theirs}\n\n{model.source.text}"
    return None


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("first", range(0, 12, 3))
def test_the_encoding_for_any_size_allows_the_steps_of_small_instances(first: int) -> None:
    assert [x for x in map(excluded_event, range(first, first + 3)) if x] == []


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("first", range(0, 12, 4))
def test_violated_properties_are_not_proved(first: int) -> None:
    assert [x for x in map(false_proof, range(first, first + 4)) if x] == []


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("problem", [*ANY_SIZE, *ONE_SIZE])
def test_each_injected_encoding_bug_is_found(monkeypatch: pytest.MonkeyPatch, problem: str) -> None:
    """If the generator changes, search from 0 for the first seed that detects the defect."""
    defect, find_problem = (
        (ANY_SIZE[problem], excluded_event)
        if problem in ANY_SIZE
        else (ONE_SIZE[problem], false_proof)
    )
    for where, name, wrong_ in defect.places:
        monkeypatch.setattr(where, name, wrong_)
    try:
        assert find_problem(defect.seed) is not None
    except Disagreement, ValueError:
        assert problem in ONE_SIZE  # the solver's counterexample cannot be replayed


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(50))
def test_many_false_specs(chunk: int) -> None:
    seeds = range(8 * chunk + 100, 8 * chunk + 108)
    assert [x for seed in seeds for x in (excluded_event(seed), false_proof(seed)) if x] == []


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("find_problem", [excluded_event, false_proof, native_difference])
@pytest.mark.parametrize(
    "seeds",
    [
        range(3),
        pytest.param(range(3, 7), marks=pytest.mark.slow),
        long(range(7, 40)),
    ],
    ids=["few", "many", "more"],
)
def test_specs_with_the_whole_language(find_problem, seeds) -> None:
    assert [x for seed in seeds if (x := find_problem(seed, write_rich))] == []


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_specs_that_count(monkeypatch: pytest.MonkeyPatch, chunk: int) -> None:
    # Models of the axioms of sizes are hard to find, and a contradiction shows at once.
    monkeypatch.setattr("broken.QUERY_SECONDS", 0.1)
    seeds = range(len(TOPICS) * chunk, len(TOPICS) * (chunk + 1))
    assert [x for seed in seeds if (x := excluded_event(seed, write_sized, thorough=True))] == []


@pytest.mark.slow
@pytest.mark.parametrize("problem", SIZED)
def test_specs_that_count_find_each_injected_bug(
    monkeypatch: pytest.MonkeyPatch, problem: str
) -> None:
    """If the generator changes, search from 0 for the first seed that detects the defect."""
    defect = SIZED[problem]
    for where, name, wrong in defect.places:
        monkeypatch.setattr(where, name, wrong)
    assert excluded_event(defect.seed, write_sized, thorough="witness" in problem) is not None
