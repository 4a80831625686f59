"""A search that is stopped names the cause, and does not count as complete."""

from __future__ import annotations

import math
from pathlib import Path
from types import SimpleNamespace

import pytest
from test_external import from_disk
from test_search import lattice, two_phase_kernel
from written import write

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits
from spectrace.core.base.stops import name_stop
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.hidden_ghosts import _check_fair_behaviours
from spectrace.core.checking.spec.model import SpecModel
from spectrace.core.checking.spec.search import _interrupt
from spectrace.core.engines.native.searching import blockfile, external, worker
from spectrace.core.engines.native.searching.external import DiskSearch
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.shared_bits import SharedBits
from spectrace.core.engines.native.swarm.crew import Pace
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.models.spec.scenarios import check_scenarios
from spectrace.core.report.failures import failure_from
from spectrace.core.sizing.widening import explore_with_widening
from spectrace.core.spec.typed.ir import ErrorKind

pytestmark = pytest.mark.verdict
DIAL = """
var x: 0..9 = 0
action Up
    require x < 9
    x += 1
terminal: true
"""


@pytest.fixture
def small_chunks(monkeypatch: pytest.MonkeyPatch) -> None:
    """They fit into the partitions of `from_disk`."""
    monkeypatch.setattr(blockfile, "BLOCK_ROWS", 8)
    monkeypatch.setattr(external, "CHUNK", 64)
    monkeypatch.setattr(worker, "FIRST_CAP", 64)


@pytest.mark.usefixtures("small_chunks")
@pytest.mark.parametrize("cause", ["interrupt", "time"])
def test_a_halted_search_from_disk(
    cause: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    check_halt = DiskSearch._check_halt

    def halt_for_a_moment(search: DiskSearch) -> None:
        search._halt.handled = cause == "interrupt"
        search._halt.cell[0] = 1
        check_halt(search)
        search._halt.cell[0] = 0  # so that a search that ignores it ends too

    expand = DiskSearch._expand

    def expand_halted(search: DiskSearch, level: int) -> None:
        monkeypatch.setattr(DiskSearch, "_check_halt", halt_for_a_moment)
        expand(search, level)

    monkeypatch.setattr(DiskSearch, "_expand", expand_halted)
    search, outcome = from_disk(two_phase_kernel(3), tmp_path, 1)
    search.close()
    assert (outcome.stopped_by, outcome.exhausted) == (cause, False)


@pytest.mark.usefixtures("small_chunks")
def test_a_search_from_disk_without_room_for_successors(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    refusals = iter([False])  # a search that ignores it gets room when it asks again
    enlarge = Partition.enlarge
    monkeypatch.setattr(Partition, "enlarge", lambda part: next(refusals, True) and enlarge(part))
    with lattice(COPIES=300) as kernel:
        for attempt, cause in enumerate(["memory", "depth"]):
            search, outcome = from_disk(kernel(), tmp_path / str(attempt), 1, max_depth=2)
            search.close()
            assert (outcome.stopped_by, outcome.exhausted) == (cause, False)


def test_a_search_that_resumes_beyond_its_depth(tmp_path: Path) -> None:
    spec = write(tmp_path, DIAL)
    spectrace.check(spec, save=tmp_path / "saved", max_depth=5)
    result = spectrace.check(spec, resume=tmp_path / "saved", max_depth=2)
    assert (result.verdict, result.stopped_by) == ("unknown", "depth")


def test_walks_name_what_has_halted_them() -> None:
    pace = Pace()
    assert pace.stopped_by is None
    pace.halt.cell[0] = 1
    assert pace.stopped_by == "time"
    pace.halt.handled = True
    assert pace.stopped_by == "interrupt"


def test_an_interrupt_is_no_limit() -> None:
    assert name_stop(KeyboardInterrupt()) == "interrupt"
    assert name_stop(TimeLimitExceeded()) == "time"


def test_a_command_that_ends_at_a_limit_is_unknown() -> None:
    assert failure_from(TimeLimitExceeded()).verdict == "unknown"


def test_an_undecided_scenario_withholds_the_pass_of_a_search(tmp_path: Path) -> None:
    ending = "action Finish\n    require x == 9\nscenario Ends\n    ...\n    Finish\n"
    instance = spectrace.bind(write(tmp_path, DIAL + ending))
    holds = Result(Verdict.HOLDS)
    assert check_scenarios(instance, holds, Limits()).verdict == "holds"
    result = check_scenarios(instance, holds, Limits(max_states=4))
    assert (result.verdict, result.stopped_by) == ("unknown", "states")


def test_an_overflow_is_no_fault_after_an_interrupt(tmp_path: Path) -> None:
    fault = spectrace.check(write(tmp_path, DIAL.replace("x < 9", "true")), engine="python")
    assert _interrupt(fault).verdict == "spec_fault"
    overflow = _interrupt(fault.with_(error_kind=ErrorKind.OVERFLOW))
    assert (overflow.verdict, overflow.stopped_by) == ("unknown", "interrupt")


def test_a_number_that_grows_without_bound(tmp_path: Path) -> None:
    text = "var x: int = 2\naction Square\n    x := x * x\n"
    result = spectrace.check(write(tmp_path, text))
    assert (result.verdict, result.stopped_by) == ("unknown", "size")


def test_a_scenario_with_a_number_that_grows_without_bound(tmp_path: Path) -> None:
    text = "var x: int = 2\naction Square\n    x := x * x\naction Finish\n    require x == 3\n"
    result = spectrace.scenario(write(tmp_path, text), ["...", "Finish"])
    assert result.verdict == "unknown" and "a value grows without bound" in str(result)


def test_a_complete_search_must_not_miss_what_a_walk_finds() -> None:
    result = Result(Verdict.HOLDS, swarm=SimpleNamespace(search_stopped_by=None, seed=1))
    discovery = SimpleNamespace(claim="Low is violated")
    with pytest.raises(spectrace.AuditError, match="has missed what a random walk found"):
        SpecModel.adopt_walk(None, SimpleNamespace(result=result), discovery)


def test_no_fair_behaviour_is_checked_after_the_time_limit(tmp_path: Path) -> None:
    instance = spectrace.bind(write(tmp_path, DIAL))
    _, result = _check_fair_behaviours(instance, None, SearchOptions(Limits()), None, -math.inf)
    assert (result.verdict, result.stopped_by) == ("unknown", "time")


def test_properties_that_share_a_bit_must_include_one_that_fails(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(SharedBits, "members", lambda *_: [0, 1])
    monkeypatch.setattr(SharedBits, "true_predicates", lambda *_: iter(()))
    event = SimpleNamespace(kind="predicate", which=0)
    with pytest.raises(Disagreement, match="none of the properties that share a bit fails"):
        object.__new__(SharedBits).identify(event, None)


def test_a_trial_search_that_has_used_up_the_time_is_the_last(tmp_path: Path) -> None:
    instance = spectrace.bind(write(tmp_path, DIAL.replace("0..9", "int")))
    results = [Result(Verdict.UNKNOWN, stopped_by=StopCause.STATES)]
    _, result = explore_with_widening(instance, Limits(time_limit=0), lambda *_: results.pop())
    assert result.stopped_by == "time"
