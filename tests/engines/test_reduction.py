"""The reduction is sound: each state and its representative have the same future."""

from __future__ import annotations

import os
import random
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path

import pytest
from agreement import instance_of
from bisimilar import TooLarge, check
from models import Writer
from phrases import Dice, Impossible, Place
from shipped import NAMES, load
from small_protocols import protocol
from tiers import chunks

import spectrace
from spectrace.core.base.errors import BindError, SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.checking.spec.loader import make_test
from spectrace.core.checking.testing import run_case
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.reduction.build import build_reduction
from spectrace.core.engines.reduction.explore import ReducedSearch
from spectrace.core.engines.reduction.renaming import exchange
from spectrace.core.engines.results import Limits
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.reduction import Reduction
from spectrace.core.spec.typed.types import Set
from spectrace.core.spec.typed.values import Id, Sparse

SEED = int(os.environ.get("SPECTRACE_SEED", "0")) * 1_000_000
SPECS = int(os.environ.get("SPECTRACE_SPECS", "8"))  # random specs in each chunk of the slow run


class ProcessWriter(Writer):
    """Writes specs that have processes."""

    def _processes(self) -> None:
        while not self.processes:
            super()._processes()

    def everywhere(self) -> list[Place]:
        """Makes the variables of processes read-only for global actions; otherwise nothing could be
        merged.
        """
        return [replace(x, var=None) for x in super().everywhere()]


def spec(seed: int) -> Instance | None:
    """A random spec; None if the generator fails for this seed."""
    try:
        return without_capacities(
            instance_of(ProcessWriter(Dice(random.Random(seed).randint)).text())
        )
    except Impossible, BindError, SpecErrors:
        return None


def without_capacities(instance: Instance) -> Instance:
    """Removes the capacity of set networks, since messages that the reduction drops would not count
    towards it.
    """
    sets = {
        n: v for n, v in instance.vars.items() if v.hidden == "network" and isinstance(v.type, Set)
    }
    return replace(
        instance,
        vars={**instance.vars, **{n: replace(v, type=Set(v.type.elem)) for n, v in sets.items()}},
    )


def check_reductions(seeds: Iterable[int]) -> int:
    """Checks the reduction of random specs; returns the number of reductions (up to two per spec)
    that merged states.
    """
    merged = 0
    for seed in seeds:
        if (instance := spec(seed)) is not None:
            for exact in (False, True):
                found, _ = build_reduction(instance, exact)
                if not found.kinds and all(
                    s == t for p in found.processes for s, (t, _) in p.states.items()
                ):
                    continue  # each state is its own representative
                try:
                    states, representatives = check(instance, found)
                except TooLarge:
                    continue
                except AssertionError as why:
                    raise AssertionError(f"seed {seed}, exact {exact}: {why}") from None
                merged += representatives < states
    return merged


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_random_specs() -> None:
    assert check_reductions([0, 7, 11, 14, 26, 44]) >= 9


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
def test_many_random_specs(chunk: int) -> None:
    first = SEED + 1000 + SPECS * chunk
    check_reductions(range(first, first + SPECS))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_thousands_of_small_protocols(chunk: int) -> None:
    merged = 0
    for seed in range(SEED + 100 * chunk, SEED + 100 * (chunk + 1)):
        instance = bind(load_model(Source("small", protocol(seed))))
        try:
            states, representatives = check(
                instance, build_reduction(instance, seed % 3 == 0)[0], 20
            )
        except AssertionError as why:
            raise AssertionError(f"seed {seed}: {why}\n\n{protocol(seed)}") from None
        merged += representatives < states
    assert merged > 20  # otherwise the test would check little


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("name", "instance", "most"),
    [
        ("paxos", "three_ballots", 15_000),
        ("paxos", "four_acceptors", 1_200),
        ("multi_paxos", "three_acceptors", 2_200),
        ("primary_backup", "fenced", 1_100),
        ("quorum_register", "small", 1_400),
        ("viewstamped_replication", "small", 1_900),
        pytest.param("raft", "crash", 1_600, marks=pytest.mark.slow),
        pytest.param("raft_prevote", "small", 27_500, marks=pytest.mark.slow),
        pytest.param("pbft", "four", 6_700, marks=pytest.mark.slow),
    ],
)
def test_reduced_state_counts(name: str, instance: str, most: int) -> None:
    result = spectrace.check(load(name), instance, reduce=True, max_depth=1000)  # single steps
    assert result.verdict == "holds" and result.exhaustive and result.reduced
    assert result.distinct_states <= most


@pytest.mark.slow
def test_a_timeout_lets_raft_take_sends_at_once() -> None:
    result = spectrace.check(load("raft"), "crash", reduce=True)
    assert result.verdict == "holds" and not result.advice
    assert result.distinct_states <= 1_600


# messages stored as a bit mask, and as a list
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", ["paxos", "viewstamped_replication"])
def test_the_native_engine_forgets_what_the_definition_does(name: str) -> None:
    instance = bind(load(name), "small")
    found, _ = build_reduction(instance)
    unreduced = Exploration(instance, symmetry=False)
    reducing = Exploration(instance, symmetry=False, forgetting=found)
    unreduced.run(), reducing.run()
    representatives = {
        reducing.search.canonical(row).tobytes()
        for block in unreduced.search.states()
        for row in block
    }
    assert representatives == {
        bytes(row.tobytes()) for block in reducing.search.states() for row in block
    }
    layout = reducing.compiled.layout
    for row in next(unreduced.search.states())[::97]:
        state = layout.unpack([int(w) for w in row])
        assert reducing.row(state) == b"".join(
            w.to_bytes(8, "little") for w in layout.pack(found.light(state))
        )
    unreduced.close(), reducing.close()


def assert_same_verdict(name: str, decl: str) -> None:
    """Asserts that the reduction changes neither verdict, property, length of the counterexample,
    nor depths of witnesses.
    """
    instance = bind(load(name), decl)
    limits = Limits(max_states=100_000)
    unreduced = Exploration(instance)
    full = unreduced.run(limits)
    unreduced.close()
    search = ReducedSearch(with_unlimited_capacities(instance))
    search.takes_macro_steps = False
    reducing, reduced = search.explore(instance, limits)
    reducing.close()
    if full.stopped_by in (None, "event"):
        assert [summary(reduced), reduced.distinct_states <= full.distinct_states] == [
            summary(full),
            True,
        ]


def summary(r: spectrace.Result) -> tuple:
    return r.verdict, r.property, len(r.trace.steps) if r.trace else None, r.witnesses


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("name", "instance"),
    [("paxos", "amnesia"), ("primary_backup", "hasty"), ("two_phase_commit", "blocking")],
)
def test_wrong_variants_stay_wrong(name: str, instance: str) -> None:
    assert_same_verdict(name, instance)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("name", sorted(NAMES))
def test_shipped_specs(name: str) -> None:
    """Three instances: the first, which holds, and then preferably failing ones.

    A larger SPECTRACE_SPECS adds more.
    """
    quick = [d for d in load(name).instances.values() if not d.slow]
    failing = [d for d in quick if d.expect and d.expect.verdict != "holds"]
    for decl in [*quick[:1], *failing, *quick[1:]][: max(3, SPECS - 6)]:
        assert_same_verdict(name, decl.name)


IDLE = """protocol idle
network set
message Ping
single process Caller
    var called: bool = false
    action Call
        require not called
        called := true
        send Ping
single process Listener
    var heard: 0..1 = 0
    on Ping
        pass
step Moves: called' != called
terminal: true
instance one:
"""


def test_stuttering_steps_can_violate_step_properties(tmp_path: Path) -> None:
    """Receiving the message changes nothing, but that step violates the property."""
    file = tmp_path / "idle.spec"
    file.write_text(IDLE)
    assert (
        summary(spectrace.check(file, reduce=True))
        == summary(spectrace.check(file))
        == ("violated", "Moves", 2, {})
    )


def test_identities_are_renamed_in_maps_with_vast_ranges_of_keys() -> None:
    a = Id("Node", 0)
    b = Id("Node", 1)
    assert exchange(a, b)(Sparse(None, {7: a})) == Sparse(None, {7: b})
    assert exchange(a, b)(Sparse(a, {7: b})).rest == b


def broken(found: Reduction) -> Reduction:
    """The analysis with an injected bug: every message counts as useless."""
    processes = tuple(
        replace(p, states={s: (t, frozenset()) for s, (t, _) in p.states.items()})
        for p in found.processes
    )
    return replace(found, processes=processes)


@pytest.mark.slow(drafts=True)
def test_a_mistake_of_the_analysis_is_noticed() -> None:
    instance = bind(load("paxos"), "small")
    found, _ = build_reduction(instance)
    check(instance, found)
    with pytest.raises(AssertionError, match="differs from"):
        check(instance, broken(found))


@pytest.mark.slow(drafts=True)
def test_obstacles_are_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    result = spectrace.check(load("lease_clock"), "margin", reduce=True)
    assert result.obstacles == [
        "ServiceTick changes variables of Service",
        "ClientTick changes variables of Client",
    ]
    assert "--reduce saves less here: ServiceTick changes variables of Service" in str(result)
    monkeypatch.setattr("spectrace.core.engines.reduction.explore.BUDGETS", ((100, 0),))
    result = spectrace.check(load("paxos"), "small", reduce=True)
    assert (
        result.verdict == "holds"
        and "Proposer is too large to analyse (over 50 transitions)" in result.obstacles
    )


def test_numbered_processes_share_a_large_budget(monkeypatch: pytest.MonkeyPatch) -> None:
    uneven = instance_of("""
type Node = 0..3
process Node
    var n: 0..100 = 0
    action Count
        require self == 0 and n < 100
        n += 1
""")
    assert build_reduction(uneven, budget=3000)[1] == [
        "Node is too large to analyse (over 750 transitions)"
    ]
    monkeypatch.setattr("spectrace.core.engines.reduction.graph.MAX_STEPS", 100)
    assert build_reduction(uneven, budget=3000)[1] == []
    assert build_reduction(uneven, budget=1000)[1] == [
        "Node is too large to analyse (over 1,000 transitions)"
    ]


GROWING = """
network bag
message Job(n: 0..2)
single process Client
    var left: set[0..2] = {0, 1, 2}
    action Ask(n: 0..2)
        require n in left
        left -= {n}
        send Job(n)
single process Worker
    var jobs: seq[0..2] = []
    on Job(n)
        jobs += [n]
terminal: true
"""


def test_a_list_that_only_others_keep_short_is_given_up_early(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("spectrace.core.engines.reduction.graph.MAX_STEPS", 3000)
    # reached first if all steps counted alike
    monkeypatch.setattr("spectrace.core.engines.reduction.graph.MAX_LOCAL", 1000)
    _, obstacles = build_reduction(instance_of(GROWING))
    assert obstacles == [
        "`jobs` can grow too large if Worker receives messages repeatedly and in any order"
    ]


def test_liveness_gets_a_second_search() -> None:
    result = spectrace.check(load("two_phase_commit"), "decided", reduce=True)
    assert (result.verdict, result.reduced, result.obstacles) == (
        "holds",
        True,
        [],
    )


@pytest.mark.slow(drafts=True)
def test_a_long_search_says_what_merging_would_save(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.checking.spec.search.ADVICE_AFTER_SECONDS", 0.0)
    monkeypatch.setattr("spectrace.core.engines.reduction.advice.ADVICE_SECONDS", 300.0)
    monkeypatch.setattr("spectrace.core.engines.reduction.advice.ADVICE_SHARE", 1e9)
    monkeypatch.setattr("spectrace.core.engines.reduction.advice.list_postponed", lambda _: [])
    assert (
        "--reduce would explore 4 times fewer states"
        in spectrace.check(load("paxos"), "four_acceptors").advice
    )
    assert spectrace.check(load("two_phase_commit"), "three").advice == ""


@pytest.mark.slow(drafts=True)
def test_large_instances_are_merged_only_for_an_expected_counterexample(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("spectrace.core.checking.testing.MIN_STATES_TO_REDUCE", 100)
    model = load("paxos")
    found = run_case(make_test(model, replace(model.instances["small"], expect=None)))
    assert (found.status, found.orbits) == ("ok", 1582)
    found = run_case(make_test(model, model.instances["unraised"]))
    assert (found.status, found.orbits) == ("ok", None)
