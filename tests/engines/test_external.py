"""The search from disk, started at the first level with almost no memory, gives the same results as
the search in memory.
"""

from __future__ import annotations

import itertools
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from test_search import LATTICE, lattice, successors, summary, two_phase, two_phase_kernel

from spectrace.core.engines.native.searching import blockfile, external, partition, worker
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.external import DiskSearch, SearchClock
from spectrace.core.engines.native.searching.levels import DiskLevels
from spectrace.core.engines.native.searching.search import (
    Kernel,
    Limits,
    MemorySearch,
    SearchOutcome,
)
from spectrace.core.engines.native.searching.temporary import make_temporary_folder


@pytest.fixture(params=[1, 3])
def threads(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> int:
    """The number of threads.

    Also shrinks blocks, chunks, buffers and the levels that threads share, to suit small
    searches.
    """
    monkeypatch.setattr(blockfile, "BLOCK_ROWS", 8)
    monkeypatch.setattr(external, "CHUNK", 64)
    monkeypatch.setattr(external, "MERGE_STATES", 100)
    monkeypatch.setattr(external, "PENDING_RANGES", 4)
    monkeypatch.setattr(external, "PARALLEL_LEVEL", 2)
    monkeypatch.setattr("spectrace.core.engines.native.searching.search.PARALLEL_LEVEL", 6)
    monkeypatch.setattr(worker, "FIRST_CAP", 64)
    return int(request.param)


def from_disk(
    kernel: Kernel, path: Path, threads: int, **limits: Any
) -> tuple[DiskSearch, SearchOutcome]:
    first = MemorySearch(kernel, Limits(max_depth=0))
    first.run()
    now = SearchClock(time.perf_counter(), time.process_time(), None)
    levels = DiskLevels(SearchFolder(path, False, {}, {}, ""), kernel.words, "")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(partition, "MAX_IDS", 3000)
        search = DiskSearch(
            kernel, Limits(**limits), threads, threads << 24, levels, first.counters(), now
        )
        assert search.take(first.hand_over()) is None
        return search, search.run()


def in_memory(kernel: Kernel, **limits: Any) -> tuple[MemorySearch, SearchOutcome]:
    search = MemorySearch(kernel, Limits(**limits))
    return search, search.run()


@pytest.mark.parametrize("symmetry", ["", "key", "refine"])
@pytest.mark.slow(drafts=True)
def test_two_phase_commit(tmp_path: Path, threads: int, symmetry: str) -> None:
    kernel = two_phase_kernel(6, symmetry, watch=6)
    (memory, expected) = in_memory(kernel)
    (disk, outcome) = from_disk(kernel, tmp_path, threads)
    assert summary(outcome) == summary(expected)
    assert disk.level_sizes == memory.level_sizes
    stored = [np.sort(np.concatenate(list(search.states()))[:, 0]) for search in (disk, memory)]
    assert np.array_equal(*stored)
    disk.close()


@pytest.mark.mostly_slow(every=2)
def test_violations_faults_and_limits_end_a_search_as_in_memory(
    tmp_path: Path, threads: int
) -> None:
    cases: list[tuple[dict[str, int], dict[str, Any], dict[str, Any]]] = [
        ({}, {"stop": 1, "watch": 2}, {}),
        ({}, {"stop": 1 << 61, "watch": 14, "touched": LATTICE.address("lattice_touched")}, {}),
        ({"FAULT_SUM": 7, "STEP_SUM": 7}, {}, {}),
        ({"BOUND": 3, "FIRST_CUT": 7}, {"check_deadlock": True, "watch": 14}, {}),
        ({"COPIES": 300}, {"check_deadlock": True}, {}),
        ({}, {"check_deadlock": True}, {"max_depth": 9}),
        ({}, {}, {"max_states": 216}),
    ]
    for n, (settings, changes, limits) in enumerate(cases):
        with lattice(**settings) as kernel:
            results = []
            for search, outcome in (
                in_memory(kernel(**changes), **limits),
                from_disk(kernel(**changes), tmp_path / str(n), threads, **limits),
            ):
                ids = [e.state_id for e in outcome.events] + [
                    i for i, _ in outcome.witnesses.values()
                ]
                paths = [search.path(i) for i in ids]
                assert all(
                    np.abs(b.astype(int) - a.astype(int)).sum() == 1
                    for p in paths
                    for a, b in itertools.pairwise(p)
                )
                results.append((summary(outcome), [p.tolist() for p in paths]))
                search.close()
            assert results[0] == results[1]


@pytest.mark.mostly_slow(every=2)
def test_path_find_and_sweep(tmp_path: Path, threads: int) -> None:
    kernel = two_phase_kernel(5)
    memory, _ = in_memory(kernel)
    disk, _ = from_disk(kernel, tmp_path, threads)
    for row in next(memory.states())[::700]:
        state_id = disk.find(row)
        known = memory.find(row)
        assert state_id is not None and known is not None
        path = disk.path(state_id)
        assert (
            np.array_equal(path, memory.path(known))
            and path[-1].tolist() == row.tolist()
            and path[0].tolist() == [0]
        )
        assert all(int(b[0]) in successors(kernel, a) for a, b in itertools.pairwise(path))
    assert disk.find(np.array([1 << 60], np.uint64)) is None
    assert disk.sweep(two_phase(5).address("two_phase_check"), 0b111) == 0b110
    disk.close()


def test_a_narrow_range_of_a_run_keeps_no_whole_block(tmp_path: Path) -> None:
    rows = np.arange(2000, dtype=np.uint64).reshape(-1, 2)
    file = blockfile.BlockFile(tmp_path / "runs", 2)
    _, read, _ = external.FileRun(file, file.put(rows)).split(rows[[5, 9]])
    middle = read()
    file.close()
    assert np.array_equal(middle, rows[5:9]) and middle.flags.owndata


def test_indices_that_outgrow_the_memory_end_the_search(tmp_path, threads, monkeypatch):
    monkeypatch.setattr(external, "SMALL_INDEX_BYTES", 0)
    monkeypatch.setattr(external, "available_memory", lambda: 0)
    disk, outcome = from_disk(two_phase_kernel(6, ""), tmp_path, threads)
    disk.close()
    assert outcome.stopped_by == "memory"


def test_more_states_than_allowed(tmp_path: Path, threads: int) -> None:
    search, outcome = from_disk(two_phase_kernel(5), tmp_path, threads, max_states=5000)
    assert (outcome.distinct, outcome.stopped_by, outcome.exhausted) == (5000, "states", False)
    search.close()


def test_a_new_folder_is_left_alone_and_that_of_an_ended_process_is_removed(tmp_path, monkeypatch):
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    new = make_temporary_folder("lock", {}, {}, "").path
    with subprocess.Popen([sys.executable, "-S", "-c", ""]) as ended:
        old = new.with_name(f"lock-{ended.pid}-x")
    old.mkdir()
    make_temporary_folder("lock", {}, {}, "")
    assert new.is_dir() and not old.exists()
