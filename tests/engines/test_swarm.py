"""`simulate --swarm` finds deep bugs and only real ones, minimises them, and can be repeated."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from agreement import instance_of
from deep_bugs import SPEC, write_lock
from hypothesis import HealthCheck, Phase, given, reject, seed, settings
from models import specs
from tiers import long

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import BindError, UsageError
from spectrace.core.engines.native.swarm import hunt, walker
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.results import Limits, Verdict

COMMON = settings(
    deadline=None, database=None, suppress_health_check=list(HealthCheck), phases=[Phase.generate]
)
LANGUAGES = pytest.mark.parametrize("language", ["spec", "tla"])


@pytest.fixture(autouse=True)
def short_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hunt, "RUN_WALKS", 1000)
    monkeypatch.setattr(hunt, "FURTHER_STEPS", 20_000)


def comparable(simulation: spectrace.Simulation) -> dict[str, object]:
    return {key: value for key, value in simulation.data().items() if key != "seconds"}


@pytest.mark.slow(drafts=True)
@LANGUAGES
def test_a_deep_bug_is_found_and_minimised(tmp_path: Path, language: str) -> None:
    lock = write_lock(tmp_path, language)
    assert spectrace.simulate(lock, traces=100, depth=100, seed=1).verdict == "nothing_found"
    found = spectrace.simulate(lock, swarm=True, traces=200_000, seed=1, threads=1)
    assert (found.result.property, len(found.trace), found.exit) == ("Closed", 30, 12)
    assert found.result.swarm.found_steps > 30
    assert list(found.traces) == [found.trace]


@pytest.mark.slow(drafts=True)
@LANGUAGES
def test_the_seed_decides_and_threads_do_not(tmp_path: Path, language: str) -> None:
    lock = write_lock(tmp_path, language)
    first, again, other = (
        comparable(spectrace.simulate(lock, swarm=True, traces=200_000, seed=seed, threads=threads))
        for seed, threads in [(2, 1), (2, 3), (3, 1)]
    )
    assert first == again
    assert first["steps"] != other["steps"]


def test_coverage_is_reported(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    lock = write_lock(tmp_path, "spec")
    words = ["simulate", str(lock), "--swarm", "--traces", "2500", "--depth", "3", "-D", "marks=4"]
    assert run([*words, "--json", "-o", str(tmp_path / "walk.json")]) == 0
    data = json.loads(capsys.readouterr().out)
    within_depth = spectrace.check(lock, sizes={"marks": 4}, max_depth=3).distinct_states
    assert (data["traces"], data["depth"], data["witnesses"]) == (2500, 3, {"Begun": 2})
    assert abs(data["swarm"]["states"] - within_depth) <= 2
    assert sum(data["fired"].values()) == data["steps"]
    assert data["files"] == [str(tmp_path / "walk.json")]
    assert run(words) == 0
    assert "distinct states to depth 3, 2 of 2 actions" in capsys.readouterr().out


def test_an_action_of_weight_zero_is_never_taken() -> None:
    walks = spectrace.simulate(instance_of(SPEC), swarm=True, traces=500, weights={"Turn": 0})
    assert walks.result.fired["Turn"] <= 1  # a stuttering step counts as one
    assert walks.result.witnesses == {}


@pytest.mark.slow(drafts=True)
def test_a_bound_hides_what_is_beyond_it() -> None:
    bounded = instance_of(SPEC.replace("30", "6") + "    bound stage < 6\n")
    walks = spectrace.simulate(bounded, swarm=True, traces=2000, seed=1)
    assert walks.verdict == "nothing_found"


def test_without_limits_it_ends_when_nothing_is_new(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hunt, "SATURATION_STEPS", 10_000)
    walks = spectrace.simulate("two_phase_commit", swarm=True, seed=1)
    assert (walks.verdict, walks.exit, walks.result.stopped_by) == ("nothing_found", 0, None)
    assert walks.steps < 200_000


def test_misplaced_options() -> None:
    with pytest.raises(UsageError, match="only for --swarm"):
        spectrace.simulate("two_phase_commit", threads=2)
    with pytest.raises(UsageError, match="native engine"):
        spectrace.simulate("two_phase_commit", swarm=True, engine="python")


@pytest.mark.slow(drafts=True)
def test_small_buffers_change_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    instance = instance_of(SPEC.replace("30", "8"))
    expected = comparable(spectrace.simulate(instance, swarm=True, traces=50_000, seed=1))
    monkeypatch.setattr(walker, "first_cap", lambda _: 1)
    assert comparable(spectrace.simulate(instance, swarm=True, traces=50_000, seed=1)) == expected


GROWING = """var queue: seq[bool] = []
var total: int = 0
action Push(b: bool)
    queue += [b]
    total += 3
invariant Short: len(queue) < LIMIT
terminal: true
instance main:
"""


@pytest.mark.slow(drafts=True)
def test_capacities_grow_but_not_without_end(tmp_path: Path) -> None:
    path = tmp_path / "growing.spec"
    path.write_text(GROWING.replace("LIMIT", "40"))
    first = spectrace.simulate(path, swarm=True, traces=5000, seed=1)
    assert (first.result.property, len(first.trace)) == ("Short", 40)
    spectrace.check(path, max_depth=18)  # it caches other capacities
    assert comparable(spectrace.simulate(path, swarm=True, traces=5000, seed=1)) == comparable(
        first
    )
    path.write_text(GROWING.replace("LIMIT", "5000"))
    endless = spectrace.simulate(path, swarm=True, traces=300, seed=1)
    assert endless.verdict == "nothing_found"
    assert "their values grew very large" in str(endless)


@pytest.mark.slow(drafts=True)
def test_plain_walks_are_minimised_too() -> None:
    text = SPEC.replace("else 0", "else stage")  # no turn undoes another
    found = spectrace.simulate(instance_of(text), depth=200, seed=1)
    assert len(found.traces[-1]) > len(found.trace) == 30


@pytest.mark.slow(drafts=True)
def test_figure_8_with_five_servers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hunt, "RUN_WALKS", 4000)
    found = spectrace.simulate("raft", "figure_8", {"Server": 5}, swarm=True, traces=10**6, seed=1)
    assert found.result.property == "LeaderCompleteness"
    assert len(found.trace) <= 35  # the shortest known has 31 steps


def compare(text: str) -> None:
    """On a small spec a swarm misses nothing, and its counterexample is a shortest one."""
    try:
        instance = instance_of(text)
    except BindError:
        reject()
    whole = ReferenceSearch(instance, Limits(max_states=300), True).run()
    walks = spectrace.simulate(instance, swarm=True, traces=3000, seed=len(text))
    str(walks)
    if whole.trace is not None:
        assert len(walks.trace) == len(whole.trace), text
    elif whole.verdict is not Verdict.UNKNOWN:
        assert walks.verdict == "nothing_found", text
        assert walks.result.witnesses == whole.witnesses, text
        taken = {name for name, times in walks.result.fired.items() if times}
        assert taken <= {name for name, times in whole.fired.items() if times}, text
        assert walks.result.swarm.states == pytest.approx(whole.distinct_states, rel=0.2), text
        assert len(walks.traces[0]) <= walks.result.depth, text


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_random_specs() -> None:
    settings(COMMON, max_examples=3)(seed(2)(given(specs())(compare)))()


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("examples", [12, long(50)])
def test_many_random_specs(examples: int) -> None:
    settings(COMMON, max_examples=examples)(seed(2000)(given(specs())(compare)))()


@pytest.mark.parametrize("swarm", [False, True])
def test_an_overflow_while_shortening_is_no_failure(tmp_path: Path, swarm: bool) -> None:
    """The search for a shorter counterexample takes a step that the walks do not."""
    (tmp_path / "late.spec").write_text("""
var stage: 0..9 = 0
var big: int = 0
action Turn
    require stage < 9
    stage += 1
action Grow
    require big < 1000000
    big := big * 100000 + 1
invariant Closed: stage < 9
instance main:
""")
    walks = spectrace.simulate(
        tmp_path / "late.spec", traces=50, seed=1, swarm=swarm, weights={"Grow": 0}
    )
    assert (walks.verdict, walks.result.property, len(walks.trace)) == ("violated", "Closed", 9)
