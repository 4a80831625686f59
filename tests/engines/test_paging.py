"""Checks that need all states at once give the same results with their memory in files."""

from __future__ import annotations

import os
import random
import sys
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock, patch

import numpy as np
import pytest
from fuzz.thresholds import DIVIDED_AUDIT, PAGED, THREADS, lowered, memory_full_after

import spectrace
from spectrace.core.engines.native.searching import paging
from spectrace.core.engines.native.searching.memory import Region, is_paging
from spectrace.core.engines.native.searching.paging import Pager

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only Linux pages a search")

GRID = r"""---- MODULE Grid ----
EXTENDS Integers, TLC
CONSTANT P
VARIABLE x
ASSUME TLCSet(1, 0)
Init == x = [p \in P |-> 0]
Everywhere == x \in [P -> 0..69]
Next == \E p \in P : x[p] < 69 /\ x' = [x EXCEPT ![p] = @ + 1]
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Ends == <>[](\A p \in P : x[p] = 69)
Returns == []<>(\E p \in P : x[p] = 0)
Counting == TLCSet(1, TLCGet(1) + 1) /\ Init
CountedOnce == TLCGet(1) = 1
Symmetry == Permutations(P)
====
"""
CONFIGS = {
    "holds": "SPECIFICATION Spec PROPERTY Ends",
    "lasso": "SPECIFICATION Spec PROPERTY Returns",
    "symmetry": "SPECIFICATION Spec PROPERTY Returns SYMMETRY Symmetry",
    "registers": "INIT Counting NEXT Next POSTCONDITION CountedOnce",
    "initial states": "INIT Everywhere NEXT Next",
}
WIDE = r"""---- MODULE Wide ----
EXTENDS Integers
VARIABLES x, y
Init == x = 0 /\ y = 0
Grows == x < 100 /\ x' = x + 1 /\ y' = {x + n : n \in 1..8000}
Fans == x < 3 /\ x' = x + 1 /\ IF x = 1 THEN y' \in 1..60000 ELSE y' = 0
View == <<x, -y>>
====
"""
VIEWED = """protocol viewed
var x: 0..599 = 0
var y: 0..599 = 0
var last: bool = false
action Right
    require x < 599
    x := x + 1
    last := true
action Up
    require y < 599
    y := y + 1
    last := false
invariant Near: x + y < {}
instance main:
    view x, y
"""
LITTLE_MEMORY = 12 << 20


@pytest.fixture(autouse=True)
def page_everything(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setattr(paging.pages, "is_in_memory", lambda _: False)
    monkeypatch.setattr(paging.shutil, "disk_usage", lambda _: Mock(free=1 << 31))
    with lowered(PAGED):
        yield


def summarise(result: spectrace.Result) -> tuple[object, ...]:
    trace = result.trace and (result.trace.states, result.trace.loop)
    return result.verdict, result.property, result.levels, result.transitions, trace


def check_grid(folder: Path, case: str, **options) -> spectrace.Result:
    (folder / "Grid.tla").write_text(GRID)
    (folder / "Grid.cfg").write_text(f"CONSTANT P = {{a, b, c}} {CONFIGS[case]}")
    options |= {"engine": "compiled", "deadlock": False, "audit": False, "threads": 3}
    with patch.object(paging, "MIN_BYTES", 1 << 18):
        return spectrace.check(folder / "Grid.tla", **options)


@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize("case", CONFIGS)
def test_tla_gives_the_result_of_ample_memory(tmp_path: Path, case: str) -> None:
    expected = check_grid(tmp_path, case)
    assert check_grid(tmp_path, case, max_memory=LITTLE_MEMORY).stopped_by == "memory"
    paged = check_grid(tmp_path, case, max_memory=LITTLE_MEMORY, disk=tmp_path / "disk")
    assert summarise(paged) == summarise(expected)
    assert not (tmp_path / "disk").exists()


@pytest.mark.slow
def test_a_saved_search_is_resumed_in_files(tmp_path: Path) -> None:
    expected = summarise(check_grid(tmp_path, "lasso"))
    for how in ("save", "resume"):
        options = {how: tmp_path / "saved", "max_memory": LITTLE_MEMORY, "disk": True}
        assert summarise(check_grid(tmp_path, "lasso", **options)) == expected


def check_wide(folder: Path, config: str, **options) -> spectrace.Result:
    (folder / "Wide.tla").write_text(WIDE)
    (folder / "Wide.cfg").write_text(f"INIT Init {config} CHECK_DEADLOCK FALSE")
    options = {"engine": "compiled", "disk": True, "max_memory": 2 << 20, "threads": 3} | options
    with patch.object(paging, "MIN_BYTES", 1 << 18):
        return spectrace.check(folder / "Wide.tla", audit=False, **options)


@pytest.mark.slow(drafts=True)
def test_saved_values_that_exceed_the_memory_are_resumed(tmp_path: Path) -> None:
    saved = tmp_path / "saved"
    check_wide(tmp_path, "NEXT Grows", save=saved, max_depth=90, max_memory=None)
    assert check_wide(tmp_path, "NEXT Grows", resume=saved, disk=False).stopped_by == "memory"
    result = check_wide(tmp_path, "NEXT Grows", resume=saved)
    assert (result.verdict, result.distinct_states) == ("holds", 101)


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("view", ["VIEW View", ""])
def test_the_steps_of_one_state_may_exceed_the_memory(tmp_path: Path, view: str) -> None:
    result = check_wide(tmp_path, f"NEXT Fans {view}", disk=tmp_path / "disk")
    assert (result.verdict, result.levels) == ("holds", [1, 1, 60_000, 1])
    assert result.generated_states == 120_002 and not (tmp_path / "disk").exists()


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("symmetry", [False, True])
def test_a_spec_gives_the_result_of_ample_memory(tmp_path: Path, symmetry: bool) -> None:
    expected = spectrace.check("peterson", "served", symmetry=symmetry)
    with lowered(THREADS), memory_full_after(1):
        paged = spectrace.check("peterson", "served", symmetry=symmetry, threads=5, disk=tmp_path)
    assert summarise(paged) == summarise(expected)


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("bound", [1199, 1198])
def test_a_view_gives_the_result_of_ample_memory(tmp_path: Path, bound: int) -> None:
    path = tmp_path / "viewed.spec"
    path.write_text(VIEWED.format(bound))
    options = {"deadlock": False, "threads": 5}
    expected = spectrace.check(path, **options)
    assert spectrace.check(path, max_memory=4 << 20, **options).stopped_by == "memory"
    with patch.object(paging, "MIN_BYTES", 1 << 18):
        paged = spectrace.check(path, max_memory=4 << 20, disk=True, **options)
    assert summarise(paged) == summarise(expected)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_the_audit_of_a_paged_search_does_not_fork(tmp_path: Path) -> None:
    with (
        lowered(DIVIDED_AUDIT),
        patch("spectrace.core.base.workers.can_fork", return_value=True),
        patch("os.fork", side_effect=OSError) as fork,
    ):
        with memory_full_after(1):
            paged = spectrace.check("peterson", "served", threads=5, disk=tmp_path)
        assert not fork.called
        assert spectrace.check("peterson", "served", threads=5).audit == paged.audit
        assert fork.called


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("free", [0, 20 << 20, 60 << 20])
def test_a_full_disk_ends_the_check(tmp_path: Path, monkeypatch, free: int) -> None:
    monkeypatch.setattr(paging.shutil, "disk_usage", lambda _: Mock(free=free))
    result = check_grid(tmp_path, "holds", max_memory=LITTLE_MEMORY, disk=tmp_path / "disk")
    assert (result.verdict, result.stopped_by) == ("unknown", "disk")
    assert not is_paging()


@pytest.mark.slow(drafts=True)
def test_an_unknown_numpy_is_left_alone(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(paging, "NUMPY_VERSIONS", ())
    result = check_grid(tmp_path, "holds", max_memory=LITTLE_MEMORY, disk=tmp_path / "disk")
    assert (result.verdict, result.stopped_by) == ("unknown", "memory")
    assert any("NumPy" in warning for warning in result.warnings)


@pytest.mark.slow(drafts=True)
def test_arrays_begin_as_zeros_and_keep_their_contents(tmp_path: Path) -> None:
    rng = random.Random(0)
    pager = Pager(tmp_path, 0, 0)
    arrays = {}
    with pager.serving():
        for _ in range(500):
            key = rng.randint(1, 30)
            assert key not in arrays or (arrays[key] == key).all()
            arrays[key] = np.zeros(rng.randint(2, 1 << rng.randint(1, 20)), np.uint8)
            assert not arrays[key].any()
            arrays[key][:] = key
            if rng.random() < 0.1:
                arrays[key].resize(len(arrays[key]) // 2, refcheck=False)
        with pytest.raises(MemoryError):
            np.empty(pager.room, np.uint8)
    assert pager.used_bytes and all((array == key).all() for key, array in arrays.items())
    arrays.clear()
    assert not pager.used_bytes


def test_a_region_keeps_its_contents_when_it_grows(tmp_path: Path) -> None:
    pager = Pager(tmp_path, 0, 0)
    with pager.serving():
        region = Region(1 << 30, scattered=True)
        for size in range(5000, 100_001, 5000):
            region.grow(size)
            region.view(np.uint8, size)[-5000:] += 1
        region.clear(10, 90_000)
        assert region.view(np.uint8, 100_000).sum() == 10_010
        assert pager.used_bytes >= 100_000


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_fork_does_not_free_the_arrays_of_its_parent(tmp_path: Path) -> None:
    with Pager(tmp_path, 0, 0).serving():
        arrays = [np.ones(1000)]
        if not (child := os.fork()):
            arrays[0] = np.ones(1000)
            os._exit(0)
        os.waitpid(child, 0)
        assert arrays[0].all() and not np.zeros(1000).any()
