"""A native search of a TLA+ model that meets a limit says so, wherever its states are."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from tla.test_tla_disk import BARE, explore
from tla_text import module_text

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.tla import run
from spectrace.core.engines.native.tla.disk import SortedSearch, TlaDiskSearch
from spectrace.core.engines.native.tla.heap import Heap
from spectrace.core.engines.native.tla.search import TlaMemorySearch
from spectrace.core.engines.native.tla.sequential import SequentialSearch

STATES = 200  # more than `explore` keeps in memory if it has a folder
CHAIN = module_text(f"VARIABLE x\nInit == x = 1\nNext == x < {STATES} /\\ x' = x + 1")
QUEUED = CHAIN.replace("Next ==", 'Next == TLCGet("queue") < 9 /\\')  # it is searched sequentially


@pytest.fixture
def before(monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Lets something happen to a search whenever it begins one of its methods."""

    def install(owner: type, name: str, disturb: Callable[[Any], None]) -> None:
        method = getattr(owner, name)

        def disturbed(search: Any, *arguments: Any, **keywords: Any) -> Any:
            disturb(search)
            return method(search, *arguments, **keywords)

        monkeypatch.setattr(owner, name, disturbed)

    return install


def interrupt(search: Any) -> None:
    search._halt.handled = True


def pass_deadline(search: Any) -> None:
    search._end = 0.0


def crowd_atoms(search: Any) -> None:
    search._machine.heap._max_atom_bytes = -1


@pytest.fixture
def serialised(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(run, "SMALL_HEAP", 0)


@pytest.mark.usefixtures("serialised")
@pytest.mark.parametrize(
    ("disturb", "cause"),
    [(interrupt, "interrupt"), (pass_deadline, "time"), (crowd_atoms, "memory")],
)
def test_a_limit_of_serialised_states(
    disturb: Callable[[Any], None], cause: str, before: Any, tmp_path: Path
) -> None:
    before(TlaDiskSearch, "_explore_levels", disturb)
    found = explore(CHAIN, BARE, tmp_path)
    assert found["is serialised"] and found["stopped by"] == cause
    assert len(found["states"]) < STATES


@pytest.mark.usefixtures("serialised")
def test_more_serialised_states_than_allowed(tmp_path: Path) -> None:
    found = explore(CHAIN, BARE, tmp_path, limits=Limits(max_states=100))
    assert found["is serialised"] and found["stopped by"] == "states"


@pytest.mark.usefixtures("serialised")
def test_a_state_that_is_too_large_to_be_serialised(before: Any, tmp_path: Path) -> None:
    def refuse(_: TlaDiskSearch) -> None:
        raise MemoryLimitExceeded

    before(TlaDiskSearch, "_write_states", refuse)
    assert explore(CHAIN, BARE, tmp_path)["stopped by"] == "memory"


@pytest.mark.usefixtures("serialised")
def test_a_failure_of_the_evaluator_ends_the_search_at_once(before: Any, tmp_path: Path) -> None:
    def fail(search: TlaDiskSearch) -> None:
        search._machine.fallback.error = ZeroDivisionError()

    rounds: list[TlaDiskSearch] = []
    before(TlaDiskSearch, "_explore_levels", fail)
    before(TlaDiskSearch, "_run_round", rounds.append)
    with pytest.raises(ZeroDivisionError):
        explore(CHAIN, BARE, tmp_path)
    assert not rounds


def test_sorted_levels_are_serialised_when_there_are_too_many_atoms(
    before: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def crowd(_: SortedSearch) -> None:
        monkeypatch.setattr(Heap, "has_too_many_atoms", True)

    monkeypatch.setattr(run, "SMALL_HEAP", 1)
    before(SortedSearch, "_expand", crowd)
    assert explore(CHAIN, BARE, tmp_path)["stopped by"] == "memory"


def test_a_search_in_which_the_heap_was_full_is_incomplete(before: Any) -> None:
    def fill(exploration: run.TlaExploration) -> None:
        exploration.machine.heap.words[h.FULL] = 1

    assert explore(CHAIN, BARE)["stopped by"] is None
    before(run.TlaExploration, "_conclude", fill)
    assert explore(CHAIN, BARE)["stopped by"] == "memory"


def leave_no_room_for_the_heap(search: TlaMemorySearch) -> None:
    search.memory = search.used_bytes + search._machine.used_bytes - 1


@pytest.mark.parametrize("disturb", [crowd_atoms, leave_no_room_for_the_heap])
def test_the_heap_limits_a_search_in_memory(disturb: Callable[[Any], None], before: Any) -> None:
    before(TlaMemorySearch, "_halt_reason", disturb)
    assert explore(CHAIN, BARE)["stopped by"] == "memory"


def test_a_halted_sequential_search(before: Any) -> None:
    before(SequentialSearch, "_explore", lambda search: search._halt._set(1))
    assert explore(QUEUED, BARE)["stopped by"] == "time"


def test_a_sequential_search_without_room_for_successors(monkeypatch: pytest.MonkeyPatch) -> None:
    refusals = iter([False])  # a search that ignores it gets room when it asks again
    enlarge = Partition.enlarge
    monkeypatch.setattr(Partition, "enlarge", lambda part: next(refusals, True) and enlarge(part))
    wide = QUEUED.replace("x' = x + 1", r"x = 1 /\ x' \in 1..9000")
    assert explore(wide, BARE)["stopped by"] == "memory"
