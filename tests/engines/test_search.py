"""The native search on systems with known state spaces: counts, events, limits, threads, paths.

The systems are in tests/support/systems.py: two-phase commit packed in one word, and a configurable
lattice of three words. The counts must not depend on threads, buffers or memory.
"""

import _thread
import itertools
import signal
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import cache
from typing import Any

import numpy as np
import pytest
from machine import System
from system_fields import ABORTED, LATTICE_SETTINGS, MANAGERS

from spectrace.core.engines.native.searching import parallel, partition, running, worker
from spectrace.core.engines.native.searching import search as native
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.search import (
    Kernel,
    Limits,
    MemorySearch,
    SearchOutcome,
)

# two-phase commit


@cache
def two_phase(n: int) -> System:
    """Two-phase commit with n resource managers."""
    system = System()
    system.memory[MANAGERS] = n
    return system


def two_phase_kernel(n: int, symmetry: str = "", **changes: Any) -> Kernel:
    names = ("expand", "initial", "check", "refine", "permute", "key")
    expand, initial, check, refine, permute, key = (
        two_phase(n).address(f"two_phase_{name}") for name in names
    )
    fields = {
        "stop": 0,
        "watch": 0,
        "sorts": (n,) if symmetry else (),
        "refine": refine,
        "permute": permute,
    }
    fields["key"] = key if symmetry == "key" else 0
    return Kernel(1, 7, expand, initial, check, **{**fields, **changes})


# the lattice: three counters of a word each; a step increments one of them, up to SIDE

OFF = -1
LATTICE = System()


@contextmanager
def lattice(**settings: int) -> Iterator[Callable[..., Kernel]]:
    """A lattice of side 5, with some parameters changed.

    Yields a function that makes its `Kernel`.
    """
    defaults = {
        "SIDE": 5,
        "FAULT_SUM": OFF,
        "STEP_SUM": OFF,
        "BOUND": OFF,
        "COPIES": 1,
        "FIRST": 1,
        "MAY_END": OFF,
    }
    for name, value in {**dict.fromkeys(LATTICE_SETTINGS, 0), **defaults, **settings}.items():
        LATTICE.memory[LATTICE_SETTINGS.index(name)] = value
    functions = [LATTICE.address(f"lattice_{name}") for name in ("expand", "initial", "check")]
    yield lambda **changes: Kernel(
        3,
        3,
        *functions,
        **{"stop": 0, "watch": 0, "check_deadlock": False, "faults": 64, **changes},
    )


def explore(kernel: Kernel, threads: int = 1, **limits: Any) -> SearchOutcome:
    search = MemorySearch(kernel, Limits(**limits), threads)
    outcome = search.run()
    search.close()
    return outcome


def summary(outcome: SearchOutcome) -> tuple[Any, ...]:
    """The parts of an outcome that must not depend on threads: everything except ids, times and
    memory.
    """
    events = [(e.kind, e.which, e.depth) for e in outcome.events]
    witnesses = {bit: depth for bit, (_, depth) in outcome.witnesses.items()}
    counts = outcome.distinct, outcome.transitions, outcome.cut, outcome.depth, tuple(outcome.stats)
    return counts, outcome.exhausted, outcome.stopped_by, events, witnesses


@pytest.fixture(params=[1, pytest.param(2, marks=pytest.mark.slow), 4])
def threads(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> int:
    """Numbers of threads. Even narrow levels are split among them, and rounds are short."""
    monkeypatch.setattr(native, "PARALLEL_LEVEL", 2)
    monkeypatch.setattr(parallel, "STAGED_BYTES", 1 << 13)
    return int(request.param)


# counts


@pytest.mark.parametrize(
    ("n", "states", "transitions"), [(3, 288, 1145), (5, 8832, 58145), (6, 50816, 402305)]
)
def test_two_phase_commit_has_the_known_number_of_states(
    threads: int, n: int, states: int, transitions: int
) -> None:
    outcome = explore(two_phase_kernel(n), threads)
    assert (outcome.distinct, outcome.transitions, outcome.depth) == (
        states,
        transitions,
        3 * n + 1,
    )
    assert outcome.exhausted
    assert outcome.stopped_by is None
    assert int(outcome.stats.sum()) == transitions


@pytest.mark.parametrize("symmetry", ["key", "refine"])
@pytest.mark.parametrize(("n", "orbits"), [(3, 80), (5, 314), (6, 553)])
def test_two_phase_commit_has_the_known_number_of_orbits(
    threads: int, symmetry: str, n: int, orbits: int
) -> None:
    outcome = explore(two_phase_kernel(n, symmetry), threads)
    assert outcome.distinct == orbits
    assert outcome.exhausted


def test_words_counts_and_levels_of_the_lattice(threads: int) -> None:
    with lattice() as kernel:
        search = MemorySearch(kernel(), Limits(), threads)
        outcome = search.run()
        assert (outcome.distinct, outcome.transitions, outcome.depth) == (6**3, 3 * 36 * 5, 15)
        sums = [sum(point) for point in itertools.product(range(6), repeat=3)]
        assert search.level_sizes == [sums.count(level) for level in range(16)]
        stored = np.concatenate([rows.copy() for rows in search.states()])
    assert sorted(map(tuple, stored.tolist())) == list(itertools.product(range(6), repeat=3))


def test_a_state_of_many_successors_gets_a_larger_buffer(threads: int) -> None:
    copies = 3 * worker.FIRST_CAP
    with lattice(COPIES=copies) as kernel:
        outcome = explore(kernel(), threads)
    assert (outcome.distinct, outcome.transitions) == (216, 540 * copies)
    assert outcome.stats.tolist() == [180 * copies] * 3


def test_more_initial_states_than_the_buffer_holds(threads: int) -> None:
    first = 2 * worker.FIRST_CAP + 7
    with lattice(SIDE=first, FIRST=first) as kernel:
        outcome = explore(kernel(), threads, max_depth=0)
    assert (outcome.distinct, outcome.transitions, outcome.stopped_by) == (first, 0, "depth")


def test_without_initial_states_the_search_is_exhaustive() -> None:
    with lattice(FIRST=0) as kernel:
        outcome = explore(kernel())
    assert (outcome.distinct, outcome.depth, outcome.exhausted, outcome.stopped_by) == (
        0,
        0,
        True,
        None,
    )


def test_cut_steps_are_counted_and_cause_no_deadlock(threads: int) -> None:
    with lattice(BOUND=2, FIRST_CUT=7) as kernel:
        outcome = explore(kernel(check_deadlock=True), threads)
    assert outcome.distinct == 27
    assert (outcome.cut, outcome.outside, outcome.transitions) == (27, 7, 54 + 27)
    assert outcome.events == []
    assert outcome.exhausted


def test_tables_grow_from_almost_nothing(monkeypatch: pytest.MonkeyPatch, threads: int) -> None:
    monkeypatch.setattr(partition, "FIRST_BITS", 1)
    monkeypatch.setattr(partition, "HELD_ENTRIES", 0)
    assert explore(two_phase_kernel(5), threads).distinct == 8832


def test_without_reserved_memory_arrays_are_copied(
    monkeypatch: pytest.MonkeyPatch, threads: int
) -> None:
    monkeypatch.setattr("spectrace.core.system.pages.reserve", lambda size: None)
    search = MemorySearch(two_phase_kernel(6), Limits(), threads)
    assert search.run().distinct == 50816
    assert search.find(np.zeros(1, np.uint64)) is not None


# events


def test_a_stopping_predicate_ends_the_search_after_its_level(threads: int) -> None:
    with lattice() as kernel:
        search = MemorySearch(kernel(stop=1, watch=2), Limits(), threads)
        outcome = search.run()
    assert outcome.stopped_by == "event"
    assert not outcome.exhausted
    assert [(e.kind, e.which, e.depth) for e in outcome.events] == [("predicate", 0, 4)]
    assert (outcome.distinct, outcome.transitions, outcome.depth) == (35, 60, 4)
    # the least row of its level
    assert search.path(outcome.events[0].state_id)[-1].tolist() == [0, 0, 4]
    assert search.path(outcome.witnesses[1][0]).tolist() == [[0, 0, 0], [0, 0, 1], [0, 0, 2]]


def test_high_bits_and_several_predicates_at_once(threads: int) -> None:
    with lattice() as kernel:
        outcome = explore(kernel(stop=1 << 61, watch=2 | 4 | 8), threads)
    assert [(e.which, e.depth) for e in outcome.events] == [(61, 1)]
    assert {bit: depth for bit, (_, depth) in outcome.witnesses.items()} == {3: 0}


@pytest.mark.parametrize("stop", [0, 1, 2, 8, 1 << 61])
def test_skipping_untouched_predicates_changes_nothing(threads: int, stop: int) -> None:
    watch = (1 | 2 | 4 | 8 | 1 << 61) & ~stop
    with lattice() as kernel:
        all_asked, some_asked = (
            explore(kernel(stop=stop, watch=watch, touched=touched), threads)
            for touched in (0, LATTICE.address("lattice_touched"))
        )
    assert summary(some_asked) == summary(all_asked)


def test_an_initial_state_that_hits_a_stopping_predicate_is_not_expanded(threads: int) -> None:
    with lattice() as kernel:
        outcome = explore(kernel(stop=8), threads)
    assert (outcome.distinct, outcome.transitions, outcome.depth) == (1, 0, 0)
    assert [(e.kind, e.which, e.depth) for e in outcome.events] == [("predicate", 3, 0)]


def test_a_deadlock_is_found_at_its_depth(threads: int) -> None:
    with lattice() as kernel:
        search = MemorySearch(kernel(check_deadlock=True), Limits(), threads)
        outcome = search.run()
    assert [(e.kind, e.which, e.depth) for e in outcome.events] == [("deadlock", 0, 15)]
    assert search.path(outcome.events[0].state_id)[-1].tolist() == [5, 5, 5]
    assert outcome.exhausted  # nothing was left to expand


def test_a_terminal_state_is_not_a_deadlock(threads: int) -> None:
    with lattice(MAY_END=15) as kernel:
        outcome = explore(kernel(check_deadlock=True), threads)
    assert (outcome.events, outcome.distinct, outcome.stopped_by) == ([], 216, None)


def test_every_fault_site_has_its_least_state(threads: int) -> None:
    with lattice(FAULT_SUM=3) as kernel:
        search = MemorySearch(kernel(check_deadlock=True), Limits(), threads)
        outcome = search.run()
    actual = {
        (e.kind, e.which, e.depth): search.path(e.state_id)[-1].tolist() for e in outcome.events
    }
    assert actual == {("fault", a, 3): [a, 0, 3 - a] for a in range(4)}
    assert (outcome.stopped_by, outcome.distinct) == ("event", 20)


def test_a_fault_in_the_initial_states_has_no_state() -> None:
    with lattice(FIRST_FAULT=9) as kernel:
        outcome = explore(kernel())
    assert [(e.kind, e.which, e.state_id, e.depth) for e in outcome.events] == [("fault", 8, -1, 0)]
    assert (outcome.distinct, outcome.transitions) == (1, 0)


def test_a_violated_step_property_names_the_source(threads: int) -> None:
    with lattice(STEP_SUM=6) as kernel:
        search = MemorySearch(kernel(), Limits(), threads)
        outcome = search.run()
    actual = {
        (e.kind, e.which, e.depth): search.path(e.state_id)[-1].tolist() for e in outcome.events
    }
    assert actual == {
        ("step", 0, 6): [0, 1, 5],
        ("step", 1, 6): [0, 1, 5],
        ("step", 2, 6): [0, 2, 4],
    }
    assert outcome.depth == 7


# limits


@pytest.mark.parametrize("most", [1, 2, 100, 8831])
def test_max_states_is_exact(threads: int, most: int) -> None:
    outcome = explore(two_phase_kernel(5), threads, max_states=most)
    assert (outcome.distinct, outcome.stopped_by, outcome.exhausted) == (most, "states", False)


def test_exactly_max_states_is_exhaustive(threads: int) -> None:
    outcome = explore(two_phase_kernel(5), threads, max_states=8832)
    assert (outcome.distinct, outcome.stopped_by, outcome.exhausted) == (8832, None, True)


@pytest.mark.parametrize(("most", "states"), [(0, 1), (3, 20), (15, 216)])
def test_max_depth_leaves_its_level_unexpanded(threads: int, most: int, states: int) -> None:
    with lattice() as kernel:
        outcome = explore(kernel(), threads, max_depth=most)
    assert (outcome.distinct, outcome.depth, outcome.stopped_by) == (states, most, "depth")


def test_an_unreached_max_depth_changes_nothing(threads: int) -> None:
    with lattice() as kernel:
        outcome = explore(kernel(), threads, max_depth=16)
    assert (outcome.distinct, outcome.depth, outcome.stopped_by, outcome.exhausted) == (
        216,
        15,
        None,
        True,
    )


@pytest.mark.mostly_slow(every=2)
def test_memory_ends_the_search_within_its_limit(threads: int) -> None:
    limit = 6_000_000 * threads
    outcome = explore(two_phase_kernel(9), threads, max_memory=limit)
    assert outcome.stopped_by == "memory"
    assert not outcome.exhausted
    assert outcome.peak_memory_bytes <= limit
    assert outcome.distinct * 12 > limit / 6  # a good part of the memory holds states
    assert outcome.distinct > 10_000


def test_a_tiny_memory_limit_does_not_crash() -> None:
    outcome = explore(two_phase_kernel(5), max_memory=1000)
    assert (outcome.distinct, outcome.stopped_by) == (0, "memory")


def test_a_state_whose_successors_do_not_fit_the_memory_ends_the_search() -> None:
    with lattice(COPIES=1_000_000) as kernel:
        outcome = explore(kernel(), max_memory=4_000_000)
    assert (outcome.distinct, outcome.transitions, outcome.stopped_by) == (1, 0, "memory")


def test_running_out_of_ids_is_a_memory_limit(
    monkeypatch: pytest.MonkeyPatch, threads: int
) -> None:
    monkeypatch.setattr(partition, "MAX_IDS", 20_000)
    outcome = explore(two_phase_kernel(6), threads)
    assert outcome.stopped_by == "memory"
    assert 0 < outcome.distinct <= 20_000


def test_time_ends_the_search(threads: int) -> None:
    outcome = explore(two_phase_kernel(9), threads, time_limit=0.05)
    assert (outcome.stopped_by, outcome.exhausted) == ("time", False)
    assert outcome.transitions > 0


def test_ctrl_c_ends_the_search_and_the_counts_stay_true(threads: int) -> None:
    # background jobs of a shell ignore SIGINT
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    # so that nothing is left to compile in the search below
    explore(two_phase_kernel(9), threads, max_depth=3)
    search = MemorySearch(two_phase_kernel(9), Limits(), threads)

    def press() -> None:
        while search._halt._watcher is None:  # on a busy machine the search may begin late
            time.sleep(0.01)
        time.sleep(0.05)
        _thread.interrupt_main()

    presser = threading.Thread(target=press)
    presser.start()
    outcome = search.run()
    presser.join()
    signal.signal(signal.SIGINT, before)
    assert (outcome.stopped_by, outcome.exhausted) == ("interrupt", False)
    stored = np.concatenate([rows[:, 0].copy() for rows in search.states()])
    assert len(np.unique(stored)) == len(stored) == outcome.distinct == sum(search.level_sizes)


def test_an_interrupted_level_keeps_its_events() -> None:
    kernel = two_phase_kernel(6, stop=0b100)
    assert explore(kernel, max_states=3).events == []
    assert [e.depth for e in explore(kernel, max_states=14).events] == [1]


# queries after a search


def successors(kernel: Kernel, row: Any) -> set[int]:
    """The successors of a row in two-phase commit with five resource managers, whatever `kernel`
    is.
    """
    source = np.array(row, np.uint64)
    out = np.zeros(200, np.uint64)
    stats = np.zeros(8, np.int64)
    event = np.zeros(4, np.int64)
    n = two_phase(5).two_phase_expand(
        *map(address_of, (source, out)), 199, *map(address_of, (stats, event))
    )
    return {int(word) for word in out[:n]}


@pytest.mark.slow(drafts=True)
def test_every_path_is_a_shortest_one(threads: int, monkeypatch: pytest.MonkeyPatch) -> None:
    kernel = two_phase_kernel(5)
    search = MemorySearch(kernel, Limits(), threads)
    search.run()
    levels = search.level_sizes
    lengths = np.zeros(len(levels), int)
    rng = np.random.default_rng(1)
    for rows in search.states():
        for row in rows[rng.integers(0, len(rows), 300)]:
            state_id = search.find(row)
            assert state_id is not None
            path = search.path(state_id)
            assert path[0].tolist() == [0]
            assert path[-1].tolist() == row.tolist()
            for a, b in itertools.pairwise(path):
                assert int(b[0]) in successors(kernel, a)
    monkeypatch.setattr(native, "PARALLEL_LEVEL", 1 << 30)  # paths then only follow the parents
    for rows in search.states():
        for row in rows:
            path = search.path(search.find(row))
            lengths[len(path) - 1] += not path[0].any()
    assert lengths.tolist() == levels


@pytest.mark.mostly_slow(every=2)
def test_find_returns_only_reached_states(threads: int) -> None:
    search = MemorySearch(two_phase_kernel(5), Limits(), threads)
    search.run()
    for rows in search.states():
        ids = [search.find(row) for row in rows[::97]]
        assert [search.path(i)[-1].tolist() for i in ids if i is not None] == rows[::97].tolist()
    assert search.find(np.array([1 << 60], np.uint64)) is None


def test_find_takes_any_member_of_an_orbit() -> None:
    search = MemorySearch(two_phase_kernel(5, "refine"), Limits(), 1)
    search.run()
    one_aborted = [np.array([ABORTED << 2 * r], np.uint64) for r in range(5)]
    assert len({search.find(row) for row in one_aborted}) == 1
    assert search.find(one_aborted[0]) is not None


def test_sweep_checks_all_states(threads: int) -> None:
    search = MemorySearch(two_phase_kernel(5), Limits(), threads)
    search.run()
    check = two_phase(5).address("two_phase_check")
    assert search.sweep(check, 0b111) == 0b110  # never both committed and aborted
    assert search.sweep(check, 0b001) == 0
    assert search.sweep(check, 0b010) == 0b010


def test_progress_is_reported_from_the_calling_thread(
    monkeypatch: pytest.MonkeyPatch, threads: int
) -> None:
    monkeypatch.setattr(running, "PROGRESS_SECONDS", 0.0)
    seen: list[native.Progress] = []
    callers = set()

    def progress(now: native.Progress) -> None:
        seen.append(now)
        callers.add(threading.get_ident())

    outcome = MemorySearch(two_phase_kernel(6), Limits(), threads, progress).run()
    assert callers == {threading.get_ident()}
    assert [p.distinct for p in seen] == sorted(p.distinct for p in seen)
    assert 0 < seen[-1].distinct <= outcome.distinct
    assert all(p.transitions <= outcome.transitions and p.depth <= outcome.depth for p in seen)


def test_optimised_functions_are_installed_when_they_are_ready(threads: int) -> None:
    kernel = two_phase_kernel(5, watch=6)
    calls = list[Kernel]()

    def upgrade(spent: float, remaining: float) -> Kernel | None:
        assert spent >= 0 and remaining >= 0
        calls.append(kernel)
        return kernel if len(calls) == 2 else None

    without_check = replace(kernel, check=0)  # never called, since nothing is watched yet
    search = MemorySearch(replace(without_check, watch=0), Limits(), threads, upgrade=upgrade)
    search._slice = 300
    outcome = search.run()
    assert len(calls) > 2
    assert (search.kernel.check, search.kernel.expand) == (kernel.check, kernel.expand)
    assert summary(outcome) == summary(explore(two_phase_kernel(5), threads))


def test_a_search_is_that_of_one_thread(threads: int) -> None:
    first, second = (MemorySearch(two_phase_kernel(5, watch=6), Limits(), n) for n in (1, threads))
    second._slice = 300
    a = first.run()
    b = second.run()
    assert summary(a) == summary(b)
    assert a.witnesses == b.witnesses
    for rows, others in zip(first.states(), second.states(), strict=True):
        assert np.array_equal(rows, others)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_threads_agree_on_events(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(native, "PARALLEL_LEVEL", 2)
    cases: list[tuple[dict[str, int], dict[str, Any], dict[str, Any]]] = [
        ({}, {"stop": 1, "watch": 2}, {}),
        ({"FAULT_SUM": 7, "STEP_SUM": 7}, {}, {}),
        ({"BOUND": 3}, {"check_deadlock": True, "watch": 14}, {}),
        ({}, {"check_deadlock": True}, {"max_depth": 9}),
    ]
    for settings, changes, limits in cases:
        with lattice(**settings) as kernel:
            results = []
            for count in (1, 2, 3, 4):
                search = MemorySearch(kernel(**changes), Limits(**limits), count)
                outcome = search.run()
                rows = [search.path(e.state_id)[-1].tolist() for e in outcome.events]
                rows += [search.path(i)[-1].tolist() for i, _ in outcome.witnesses.values()]
                results.append((summary(outcome), rows))
            assert all(result == results[0] for result in results)


def test_no_threads_is_an_error() -> None:
    with pytest.raises(ValueError, match="thread"):
        MemorySearch(two_phase_kernel(3), Limits(), 0)
