"""A distributed search gives the same results as a single one, also if shares are lost.

All shares run in this process.
"""

from __future__ import annotations

import itertools
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from engines.test_search import lattice, successors, two_phase_kernel

from spectrace.core.engines.native.searching import blockfile, external, worker
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.external import SearchClock
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.levels import DiskLevels
from spectrace.core.engines.native.searching.search import (
    Kernel,
    Limits,
    MemorySearch,
    SearchOutcome,
)
from spectrace.distributed import search as distributed
from spectrace.distributed.copies import ShareCopy, repartition
from spectrace.distributed.search import DistributedSearch, ShareLost, StatesLost
from spectrace.distributed.share import Share, reopen_levels, split_by_owner

MEMORY = 16 << 20
exchange = Share.exchange


@pytest.fixture(autouse=True)
def few_narrow_levels(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.engines.native.searching.search.PARALLEL_LEVEL", 6)


class LocalShares:
    """Shares in this process.

    For each n in `losses`, share 0 is lost in the nth call of `all` since the last (re)start.
    """

    def __init__(
        self, kernel: Kernel, path: Path, count: int, known: Any, losses: Iterator[int]
    ) -> None:
        self.kernel = kernel
        self.count = count
        self.known = known
        self.losses = losses
        self.folders = [SearchFolder(path / str(me), False, {}, {}, "") for me in range(count)]
        self.shares = [
            self._new_share(me, DiskLevels(folder, kernel.words, ""))
            for me, folder in enumerate(self.folders)
        ]
        self.calls_until_loss = next(losses, -1)
        self.pool = ThreadPoolExecutor(count)

    def _new_share(self, me: int, levels: DiskLevels) -> Share:
        return Share(
            self.kernel,
            1 + me % 2,
            MEMORY,
            levels,
            me,
            self.count,
            self.known,
            lambda to, p: self.shares[to].receive(p),
        )

    def all(self, step: str, *args: Any, meanwhile: Callable[[], None] | None = None) -> list[Any]:
        self.calls_until_loss -= 1
        if self.calls_until_loss == 0:
            self.shares[0].close()
            raise ShareLost
        return list(self.pool.map(lambda share: getattr(share, step)(*args), self.shares))

    def one(self, owner: int, step: str, *args: Any) -> Any:
        return getattr(self.shares[owner], step)(*args)

    def restore(self, levels: int) -> None:
        for me, share in enumerate(self.shares):
            if me:
                share.close()
            self.shares[me] = self._new_share(
                me, reopen_levels(self.folders[me], self.kernel.words, "", levels)
            )
        self.calls_until_loss = next(self.losses, -1)

    def close(self) -> None:
        self.pool.shutdown()
        for share in self.shares:
            share.close()


@pytest.fixture
def narrow(monkeypatch: pytest.MonkeyPatch) -> None:
    """Makes blocks, chunks, merges and the buffer for successors tiny."""
    monkeypatch.setattr(blockfile, "BLOCK_ROWS", 8)
    monkeypatch.setattr(external, "CHUNK", 64)
    monkeypatch.setattr(external, "MERGE_STATES", 100)
    monkeypatch.setattr(external, "PARALLEL_LEVEL", 2)
    monkeypatch.setattr(worker, "FIRST_CAP", 64)


def spread(
    kernel: Kernel,
    path: Path,
    count: int = 3,
    losses: tuple[int, ...] = (),
    record: Any = None,
    **limits: Any,
) -> tuple[DistributedSearch, SearchOutcome]:
    first = MemorySearch(kernel, Limits(max_depth=0))
    first.run()
    known = first.counters()
    now = SearchClock(time.perf_counter(), time.process_time(), None)
    shares = LocalShares(kernel, path, count, next(first.states())[0].copy(), iter(losses))
    search = DistributedSearch(kernel, Limits(**limits), shares, known, now, record=record)
    return search, search.run(first.hand_over())


def summary(search: Any, outcome: SearchOutcome) -> tuple[Any, ...]:
    """The parts of a result that must be equal."""
    ends = [(e.kind, e.which, e.depth, search.path(e.state_id).tolist()) for e in outcome.events]
    ends += [
        (which, depth, search.path(state).tolist())
        for which, (state, depth) in sorted(outcome.witnesses.items())
    ]
    counts = (
        outcome.distinct,
        outcome.transitions,
        outcome.cut,
        outcome.depth,
        outcome.stats.tolist(),
    )
    return counts, outcome.exhausted, outcome.stopped_by, ends, search.level_sizes


def single_search(kernel: Kernel, **limits: Any) -> tuple[Any, ...]:
    search = MemorySearch(kernel, Limits(**limits))
    actual = summary(search, search.run())
    search.close()
    return actual


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    ("symmetry", "count", "losses"), [("", 3, (20, 9, 2)), ("refine", 2, ())], ids=str
)
@pytest.mark.usefixtures("narrow")
def test_two_phase_commit(
    tmp_path: Path, symmetry: str, count: int, losses: tuple[int, ...]
) -> None:
    kernel = two_phase_kernel(5, symmetry, watch=6)
    search, outcome = spread(kernel, tmp_path, count, losses)
    assert summary(search, outcome) == single_search(kernel)
    assert search.lost == len(losses)
    rows = np.concatenate(list(search.states()))
    assert len(np.unique(rows, axis=0)) == outcome.distinct
    for row in rows[:: len(rows) // 3]:
        state_id = search.find(row)
        assert state_id is not None
        path = search.path(state_id)
        assert symmetry or all(
            int(b[0]) in successors(kernel, a) for a, b in itertools.pairwise(path)
        )
    assert symmetry or search.find(np.array([1 << 60], np.uint64)) is None
    search.close()


@pytest.mark.slow(drafts=True)
@pytest.mark.usefixtures("narrow")
def test_everything_that_ends_a_search(tmp_path: Path) -> None:
    cases: list[tuple[dict[str, int], dict[str, Any], dict[str, Any]]] = [
        ({}, {"stop": 1, "watch": 2}, {}),
        ({"FAULT_SUM": 7, "STEP_SUM": 7}, {}, {}),
        ({"BOUND": 3, "FIRST_CUT": 7}, {"check_deadlock": True, "watch": 14}, {}),
        ({}, {"check_deadlock": True}, {"max_depth": 9}),
    ]
    for n, (settings, changes, limits) in enumerate(cases):
        with lattice(**settings) as kernel:
            search, outcome = spread(kernel(**changes), tmp_path / str(n), losses=(13,), **limits)
            assert summary(search, outcome) == single_search(kernel(**changes), **limits)
            search.close()


@pytest.mark.verdict
def test_rows_are_split_evenly() -> None:
    for words in (1, 3):
        rows = np.zeros((10_000, words), np.uint64)
        rows[:, -1] = np.arange(10_000)
        parts = split_by_owner(rows, 7)
        assert sorted(np.concatenate(parts)[:, -1].tolist()) == list(range(10_000))
        assert all(
            np.all(np.diff(part[:, -1].astype(int)) > 0) and 1200 < len(part) < 1700
            for part in parts
        )


@pytest.mark.slow
def test_repeated_losses_in_the_same_level_end_the_search(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(distributed, "CHECKPOINT_SHARE", 1e9)  # after each level
    with pytest.raises(ShareLost, match="keep dying in level 3"):
        spread(two_phase_kernel(3), tmp_path, losses=(11, 2, 2, 2))


@pytest.mark.slow
def test_a_query_that_kills_its_worker_is_not_repeated_for_ever(tmp_path: Path) -> None:
    search, _ = spread(two_phase_kernel(3), tmp_path)
    search.shares.calls_until_loss = 1
    search.shares.losses = iter([1] * 10)
    with pytest.raises(StatesLost, match="keep dying after the search"):
        search.sample(1)
    search.close()


@pytest.mark.slow
@pytest.mark.usefixtures("narrow")
def test_an_event_of_a_level_that_a_limit_has_ended(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with lattice() as kernel:
        monkeypatch.setattr(
            Share,
            "exchange",
            lambda s, left: "time" if len(s.levels.sizes) == 4 else exchange(s, left),
        )
        search, outcome = spread(kernel(stop=1), tmp_path)
        assert (outcome.stopped_by, outcome.depth) == ("time", 3)
        assert [(e.kind, e.which, e.depth) for e in outcome.events] == [("predicate", 0, 4)]
        assert search.path(outcome.events[0].state_id)[-1].tolist() == [0, 0, 4]
        search.close()


@pytest.mark.slow(drafts=True)
@pytest.mark.usefixtures("narrow")
def test_a_later_search_resumes_from_copies(tmp_path: Path) -> None:
    """It uses only the copies, not the original folders, with the same number of shares and with a
    different one.
    """
    kernel = two_phase_kernel(5, watch=6)
    kept = tmp_path / "kept"
    records: list[tuple[list[int], SearchCounters]] = []
    search, _ = spread(
        kernel, tmp_path / "first", 2, max_depth=9, record=lambda *what: records.append(what)
    )
    for me, share in enumerate(search.shares.shares):  # type: ignore[attr-defined]
        ShareCopy(kept, me, 2).update(share.levels.folder.path)
    search.close()
    sizes, known = records[-1]
    for count in (2, 3):
        shares = LocalShares(
            kernel, tmp_path / str(count), count, np.zeros((1, 1), np.uint64), iter(())
        )
        for me, share in enumerate(shares.shares):
            if count == 2:
                share.close()
                ShareCopy(kept, me, 2).fetch(shares.folders[me].path)
                shares.shares[me] = shares._new_share(
                    me, reopen_levels(shares.folders[me], 1, "", len(sizes))
                )
            else:
                assert share.take(repartition(kept, 2, 1, "", len(sizes), me, count)) is None
        now = SearchClock(time.perf_counter(), time.process_time(), None)
        search = DistributedSearch(kernel, Limits(), shares, known, now, sizes=sizes)
        assert summary(search, search.run(())) == single_search(kernel)
        search.close()
