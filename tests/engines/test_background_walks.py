"""The walks beside a long `check`. The searches wait for them, so no result depends on time."""

from __future__ import annotations

import math
import signal
import threading
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from deep_bugs import write_lock
from fuzz.fair_protocols import FairProtocol
from tiers import chunks
from tla_text import module_text

import spectrace
from spectrace.cli import run
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.limits import Progress
from spectrace.core.checking import background_walks, child, reach
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.reach import estimate_seconds_to_depth, estimate_seconds_to_end
from spectrace.core.checking.scheduler import SHARES, Method, Scheduler, SearchAbandoned
from spectrace.core.checking.tla.model import TlaModel
from spectrace.core.engines.native.searching import running
from spectrace.core.engines.native.searching.halt import HaltFlag
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions

SLOW = pytest.mark.slow(drafts=True)
LANGUAGES = pytest.mark.parametrize("language", ["spec", pytest.param("tla", marks=SLOW)])
SHORT = {"turns": 12}


@pytest.fixture(autouse=True)
def early_walks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SPECTRACE_SWARM", raising=False)
    monkeypatch.setattr(running, "PROGRESS_SECONDS", 0.0)
    monkeypatch.setitem(SHARES, Method.WALKS, SHARES[Method.WALKS]._replace(start=0))
    for name, value in {
        "NEAR_END_SECONDS": 0.0,
        "CROWDED_SECONDS": 0.0,
        "SETUP_SECONDS": 1e6,
        "LEAST_SECONDS": 100.0,
        "WAIT_SECONDS": 500.0,
        "HOPELESS_SECONDS": math.inf,
    }.items():
        monkeypatch.setattr(background_walks, name, value)


@pytest.fixture
def patient_search(monkeypatch: pytest.MonkeyPatch) -> None:
    """Stops the search until the walks have ended."""
    watch = background_walks.BackgroundWalks.watch

    def wait_and_watch(walks: background_walks.BackgroundWalks, progress: Progress) -> None:
        watch(walks, progress)
        if walks._child:
            walks._wait(walks._child)
            walks.scheduler.report(progress)
        watch(walks, progress)

    monkeypatch.setattr(background_walks.BackgroundWalks, "watch", wait_and_watch)


def check(path: Path, sizes: dict[str, int], **options: object) -> spectrace.Result:
    return spectrace.check(path, sizes=sizes, engine="compiled", **options)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("language", ["spec", pytest.param("tla", marks=SLOW)])
def test_at_a_limit_their_counterexample_is_the_result(tmp_path: Path, language: str) -> None:
    result = check(write_lock(tmp_path, language), SHORT, max_states=100_000, seed=5)
    data = result.data()
    assert (result.property, len(result.trace), result.exit) == ("Closed", 12, 12)
    assert (data["shortest"], data["exhaustive"]) == (False, False)
    assert (data["swarm"]["seed"], data["swarm"]["search_stopped_by"]) == (5, "states")
    assert "12 steps, not known to be shortest" in str(result)
    assert "stopped by the state limit" in str(result)
    assert result.pictured()


@SLOW
def test_killed_walks_start_again_and_are_named(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    serve = child.Child._serve

    def kill_first(self: child.Child, process: Any) -> bool | None:
        if not self.deaths:
            process.kill()
        return serve(self, process)

    monkeypatch.setattr(child.Child, "_serve", kill_first)
    result = check(write_lock(tmp_path, "spec"), SHORT, max_states=100_000)
    assert result.property == "Closed" and "died beside the search: walks, killed" in str(result)


@SLOW
@pytest.mark.usefixtures("patient_search")
def test_a_hopeless_search_is_saved_and_ended(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(background_walks, "HOPELESS_SECONDS", 300.0)
    lock = write_lock(tmp_path, "spec")
    folder = tmp_path / "levels"
    assert run(["check", str(lock), "--save", str(folder), "--max-states", "5000000"]) == 12
    out, err = capsys.readouterr()
    assert err.count("found on a random walk: Closed is violated") == 1
    assert "would take too long" in out
    assert f"--resume {folder}" in out
    resumed = spectrace.check(lock, resume=folder, swarm=False, max_depth=4)
    fresh = spectrace.check(lock, swarm=False, max_depth=4)
    assert (resumed.verdict, resumed.levels) == ("unknown", fresh.levels)


@SLOW
@pytest.mark.usefixtures("patient_search")
@LANGUAGES
def test_a_search_that_gets_there_keeps_its_result(tmp_path: Path, language: str) -> None:
    lock = write_lock(tmp_path, language)
    sizes = {"turns": 12, "marks": 13}
    snapshots: list[Progress] = []
    result = check(lock, sizes, progress=snapshots.append)
    alone = check(lock, sizes, swarm=False)
    assert snapshots[-1].found.startswith("Closed is violated")
    assert (result.swarm, result.data()["shortest"]) == (None, True)
    assert (result.trace, result.distinct_states) == (alone.trace, alone.distinct_states)


def interrupt_when_found(progress: Progress) -> None:
    if progress.found:
        raise KeyboardInterrupt


@SLOW
@pytest.mark.usefixtures("patient_search")
@LANGUAGES
def test_ctrl_c_shows_it_and_ends_all_searches(tmp_path: Path, language: str) -> None:
    result = check(write_lock(tmp_path, language), SHORT, every=True, progress=interrupt_when_found)
    assert (result.exit, result.swarm.search_stopped_by, result.others) == (12, "interrupt", ())


@SLOW
@pytest.mark.parametrize(
    ("language", "more"),
    [
        ("spec", "invariant Early: stage < turns - 1\n"),
        pytest.param("tla", "INVARIANT Early\n", marks=SLOW),
    ],
)
def test_all_violations(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, language: str, more: str
) -> None:
    lock = write_lock(tmp_path, language, more)
    searches = []
    wait = background_walks.BackgroundWalks._wait

    def wait_twice(walks: background_walks.BackgroundWalks, process: child.Child) -> None:
        searches.append(walks)
        if len(searches) <= 2:  # the third search has no property
            wait(walks, process)

    monkeypatch.setattr(background_walks.BackgroundWalks, "_wait", wait_twice)
    result = check(lock, SHORT, every=True, deadlock=False, max_states=100_000)
    found = [(each.property, len(each.trace or ())) for each in (result, *result.others)]
    assert found == [("Early", 11), ("Closed", 12), (None, 0)]


@pytest.mark.verdict
@SLOW
@pytest.mark.usefixtures("patient_search")
@pytest.mark.parametrize(
    ("language", "more"),
    [("spec", "    view scratches\n"), pytest.param("tla", "VIEW OnlyScratches\n", marks=SLOW)],
)
def test_what_a_view_hides_is_a_violation(tmp_path: Path, language: str, more: str) -> None:
    lock = write_lock(tmp_path, language, more)
    sizes = {"turns": 12, "marks": 15}
    assert check(lock, sizes, swarm=False).trace is None
    result = check(lock, sizes)
    assert (result.property, len(result.trace)) == ("Closed", 12)
    assert "the search has missed it" in str(result)


@pytest.mark.parametrize("how", ["flag", "variable", "explore"])
def test_they_can_be_switched_off(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, how: str
) -> None:
    monkeypatch.setattr(background_walks.BackgroundWalks, "_start", pytest.fail)
    lock = write_lock(tmp_path, "spec")
    if how == "variable":
        monkeypatch.setenv("SPECTRACE_SWARM", "off")
    if how == "explore":
        limits = spectrace.Limits(max_states=100_000)
        assert spectrace.explore(spectrace.bind(lock), limits).verdict == "unknown"
        return
    flags = ["--no-swarm"] if how == "flag" else []
    assert run(["check", str(lock), "--max-states", "100000", *flags]) == 20


def test_a_search_goes_on_if_their_process_dies(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(child, "CHILD_SCRIPT", "sys.exit(3)")
    result = check(write_lock(tmp_path, "spec"), SHORT, max_states=100_000)
    assert (result.verdict, result.stopped_by) == ("unknown", "states")


def make_walks(model: Mock, **options) -> background_walks.BackgroundWalks:
    scheduler = Scheduler(spectrace.Limits(), None)
    options = SearchOptions(swarm=True, **options)
    return background_walks.BackgroundWalks(model, options, scheduler, None)


def test_ctrl_c_ends_the_wait_for_a_shorter_counterexample(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(background_walks, "HOPELESS_SECONDS", 300.0)
    walks = make_walks(Mock(spec=[]))
    walks.discovery = background_walks.Discovery(None, "Closed is violated", 50)

    def press_ctrl_c() -> None:
        signal.raise_signal(signal.SIGINT)
        pytest.fail("it is still waiting")

    walks._child = Mock(done=threading.Event(), allowance=press_ctrl_c)
    with HaltFlag()(None), pytest.raises(KeyboardInterrupt):
        walks.watch(at_level([10**level for level in range(6)]))


def test_a_hang_does_not_end_a_check_between_its_two_searches() -> None:
    walks = make_walks(Mock(spec=[]))
    walks.discovery = background_walks.Discovery(None, "Ends is violated", 50, is_hang=True)
    walks.scheduler.watch(Progress(9, 9, 0, 3, 0.0, 0, note="safety holds", is_safe=True))
    with pytest.raises(SearchAbandoned):
        walks.scheduler.watch(at_level([10**level for level in range(6)]))
    assert walks.scheduler.cause is Method.WALKS


@pytest.mark.parametrize("rivals", ["first", "off"])
def test_a_hang_is_announced_if_the_search_goes_on(rivals) -> None:
    hang = background_walks.Discovery(None, "Ends is violated", 50, is_hang=True)
    walks = make_walks(Mock(spec=[], confirm_walk=lambda _: hang), rivals=rivals)
    walks.scheduler.announce = Mock()
    walks._receive("found", Mock())
    assert walks.scheduler.announce.called == (rivals == "off")


def test_the_first_verdict_also_ends_the_search_for_cycles() -> None:
    walks = make_walks(Mock(spec=[]), rivals="first")
    walks.scheduler.watch(at_level([2] * 50))
    walks.discovery = background_walks.Discovery(None, "Ends is violated", 50, is_hang=True)
    with pytest.raises(SearchAbandoned):
        walks.scheduler.poll()
    walks.scheduler.watch(Progress(9, 9, 0, 3, 0.0, 0, note="no search is running"))


@pytest.mark.parametrize(("width", "expected"), [(2, False), (1000, True)])
def test_a_narrow_search_has_no_walks(width: int, expected: bool) -> None:
    describe = Mock(return_value=None)
    walks = make_walks(Mock(spec=[], pack=describe))
    walks.watch(at_level([width] * 50))
    assert describe.called == expected


@pytest.mark.parametrize(
    ("cores", "finds_hangs", "seconds", "starts"),
    [(2, False, 1.0, False), (2, False, 4.0, True), (3, False, 1.0, True), (2, True, 1.0, True)],
)
def test_without_an_idle_core_they_wait_unless_they_can_find_a_hang(
    cores, finds_hangs, seconds, starts, monkeypatch
):
    monkeypatch.setattr(background_walks, "CROWDED_SECONDS", 2.5)
    monkeypatch.setattr(background_walks, "SETUP_SECONDS", 1.0)
    monkeypatch.setattr(background_walks, "count_cores", lambda: cores)
    model = Mock(spec=[], pack=Mock(return_value=None), walks_find_hangs=finds_hangs)
    walks = make_walks(model, threads=2, early_liveness=True)
    walks.scheduler.clock = Mock(real=seconds, elapsed=seconds)
    walks.watch(at_level([20_000] * 50))
    assert model.pack.called == starts
    assert (walks._allowance >= background_walks.FIRST_LOOK_SECONDS) == finds_hangs


@pytest.mark.parametrize(
    ("finds_hangs", "levels", "starts"), [(True, 8, True), (True, 2, False), (False, 8, False)]
)
def test_time_for_compiling_counts_only_if_they_can_find_a_hang(
    finds_hangs, levels, starts, monkeypatch
):
    monkeypatch.setitem(SHARES, Method.WALKS, SHARES[Method.WALKS]._replace(start=2.0))
    model = Mock(spec=[], pack=Mock(return_value=None), walks_find_hangs=finds_hangs)
    walks = make_walks(model, early_liveness=True)
    walks.scheduler.clock = Mock(real=3.0, elapsed=3.0)
    walks.watch(Progress(10**6, 0, 0, 9, 0.5, 0, (1000,) * levels))
    assert model.pack.called == starts


@pytest.mark.parametrize(("seconds", "starts"), [(2.0, False), (20.0, True)])
def test_the_forecast_allows_for_code_that_is_about_to_be_optimised(seconds, starts, monkeypatch):
    """At the speed so far, either search would take 30 s more."""
    monkeypatch.setattr(background_walks, "NEAR_END_SECONDS", 15.0)
    monkeypatch.setattr(reach, "estimate_seconds_to_end", lambda x: 30 * x.seconds / seconds)
    walks = make_walks(Mock(spec=[], pack=Mock(return_value=None)))
    walks.scheduler.clock = Mock(real=seconds, elapsed=seconds)
    walks.watch(Progress(10**6, 0, 0, 9, seconds, 0, (1000,) * 8))
    assert walks.model.pack.called == starts


def at_level(levels: list[int]) -> Progress:
    """A search with 100,000 states a second that has finished these levels."""
    states = sum(levels)
    return Progress(states, 0, 0, len(levels) - 1, states / 1e5, 0, tuple(levels[-8:]))


def test_estimates_of_the_time_to_a_depth() -> None:
    raft = [1, 1, 3, 9, 30, 105, 387, 1368, 4558, 13544, 34947, 76638, 145649, 250945, 412955]
    raft += [674296]
    assert estimate_seconds_to_depth(at_level(raft), 31) > 1000
    assert estimate_seconds_to_depth(at_level(raft), 16) < 30
    assert estimate_seconds_to_depth(at_level([1000] * 20), 119) == pytest.approx(1.0)
    assert estimate_seconds_to_end(at_level([1000] * 20)) == math.inf
    assert estimate_seconds_to_end(at_level([8000, 9000, 9000, 8000, 6000, 4000])) < 1
    assert estimate_seconds_to_depth(at_level([1, 10]), 9) is None


LIFT = """protocol lift
param top: int
var floor: 0..top = 0
var lamps: set[1..top] = {}
fair action Rise
    require floor < top - 1
    floor += 1
action Light(n: 1..top)
    lamps += {n}
liveness Arrives: eventually floor == top
instance tall: top = 30
"""


@pytest.mark.verdict
@SLOW
@pytest.mark.usefixtures("patient_search")
@pytest.mark.parametrize("top", [30, 11])
def test_their_lasso_is_the_result_unless_the_search_has_one(top: int) -> None:
    result = check(LIFT, {"top": top}, max_states=100_000, rivals="off")
    assert (result.property, result.exit) == ("Arrives", 13)
    assert bool(result.data()["swarm"]) == (top == 30) and "stutter" in str(result)


@pytest.mark.verdict
@SLOW
@pytest.mark.usefixtures("patient_search")
@pytest.mark.parametrize("rivals", ["first", "off"])
def test_their_hang_is_shown_at_once(rivals, monkeypatch):
    monkeypatch.setattr(background_walks, "ENDLESS_SECONDS", math.inf)
    notes = []
    options = {"rivals": rivals, "progress": lambda x: notes.append(x.note)}
    result = check(LIFT, {"top": 30}, max_states=100_000, **options)
    assert (result.property, result.exit) == ("Arrives", 13)
    assert "safety is not decided" in str(result) and result.data()["safety"] is None
    assert (result.distinct_states < 100_000) == (rivals == "first")
    announced = [note for note in notes if note.startswith("Arrives is violated")]
    assert len(announced) == (rivals == "off")


@pytest.mark.verdict
@SLOW
@pytest.mark.usefixtures("patient_search")
@pytest.mark.parametrize("seed", chunks(30))
def test_they_never_change_the_verdict_on_a_random_spec(seed: int, monkeypatch) -> None:
    monkeypatch.setattr(background_walks, "SETUP_SECONDS", 2.0)
    monkeypatch.setattr(background_walks, "LEAST_SECONDS", 2.0)
    text = FairProtocol(seed).text()
    alone, beside = (
        check(text, {}, swarm=swarm, strict=True, rivals="off") for swarm in (False, True)
    )
    assert (beside.verdict, beside.property, beside.exit) == (
        alone.verdict,
        alone.property,
        alone.exit,
    )
    # The first verdict may be another failure, but then it leaves safety open.
    first = check(text, {}, strict=True)
    if first.exit != alone.exit:
        assert first.exit == 13 and "safety is not decided" in str(first)
        assert alone.trace is not None


@pytest.mark.parametrize("language", ["spec", "tla"])
def test_only_a_failure_that_can_be_replayed_is_a_discovery(language: str, tmp_path: Path) -> None:
    model = Mock()
    if language == "tla":
        module = tmp_path / "Test.tla"
        module.write_text(module_text("VARIABLE x\nInit == x = 0\nNext == x' = 1\nLow == x < 1"))
        module.with_suffix(".cfg").write_text("INIT Init NEXT Next INVARIANT Low")
        model = TlaModel(OpenModel(TlaOptions(module)), {})
    else:
        model.confirm_walk.side_effect = [TimeLimitExceeded, Mock(steps=1, is_hang=False)]
    walks = background_walks.BackgroundWalks(model, SearchOptions(swarm=False), Mock(), None)
    walks._receive("", Mock(content=[(0,), (2,)]))
    assert walks.discovery is None
    walks._receive("", Mock(content=[(0,), (1,)]))
    assert walks.discovery.steps == 1
