"""Compiled walks through TLA+ models agree with the search of the reference evaluator."""

from __future__ import annotations

import random
from pathlib import Path

import pytest
from deep_bugs import write_lock
from random_tla import RandomTla
from tiers import chunks
from tla_actions import CASES
from tla_text import evaluator_for, file_name, module_text

import spectrace
from spectrace.checking.tla import native_walks
from spectrace.engines.native.kernels.heap import heap_fields
from spectrace.engines.native.swarm import hunt
from spectrace.engines.native.swarm.walker import Walker
from spectrace.engines.python.tla import TlaSearchOptions, search


@pytest.fixture(autouse=True)
def short_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hunt, "RUN_WALKS", 500)
    monkeypatch.setattr(hunt, "FURTHER_STEPS", 20_000)


def write(folder: Path, module: str, config: str) -> Path:
    path = folder / file_name(module)
    path.write_text(module)
    path.with_suffix(".cfg").write_text(config)
    return path


def compare(folder: Path, module: str, config: str, swarm: bool) -> None:
    if "VIEW" in config or "SYMMETRY" in config:  # walks ignore them
        return
    whole = search(evaluator_for(module, config), TlaSearchOptions(max_states=200))
    if whole.outcome == "limit":
        return
    path = write(folder, module, config)
    walks = spectrace.simulate(path, swarm=swarm, traces=1000, depth=60, seed=1)
    str(walks)
    assert walks.wrong == (whole.outcome != "complete"), module + config
    if walks.wrong:  # the search ranks the failures of a state and of a step from it alike
        assert len(walks.trace or ()) <= len(whole.trace), module + config
        return
    taken = {name for name, times in walks.result.fired.items() if times}
    assert taken == {name for name, times in whole.fired.items() if times}, module + config
    if swarm and walks.result.swarm:
        assert walks.result.swarm.states == pytest.approx(whole.distinct, rel=0.2), module + config
    for trace in walks.traces[-2:]:  # building it replays it
        assert len(trace) <= walks.result.depth


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("name", CASES)
def test_the_rules_of_finding_states(tmp_path: Path, name: str) -> None:
    compare(tmp_path, *CASES[name].texts, swarm=len(name) % 2 == 0)


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(3))
def test_random_specs(tmp_path: Path, chunk: int) -> None:
    for seed in range(20 * chunk, 20 * chunk + 20):
        module, config = RandomTla(random.Random(seed)).spec()
        config += "CHECK_DEADLOCK FALSE\n" * (seed % 4 > 0)
        compare(tmp_path, module, config, swarm=seed % 3 > 0)


def test_plain_walks_are_compiled_and_can_be_shown(tmp_path: Path) -> None:
    lock = write_lock(tmp_path, "tla")
    walks = spectrace.simulate(lock, traces=700, depth=5, seed=1, weights={"Scratch": 3})
    fired = walks.result.fired
    assert (walks.result.engine, len(walks.traces), walks.steps) == ("native", 700, 3500)
    assert 2.5 < fired["Scratch"] / fired["Turn"] < 3.5
    few = spectrace.simulate(lock, traces=3, depth=5, seed=1, weights={"Scratch": 3})
    steps = [step.action for trace in few.traces for step in trace]
    assert steps.count("Turn") == few.result.fired["Turn"]
    assert few.traces[2] == walks.traces[2] != walks.traces[699]


@pytest.mark.slow
@pytest.mark.parametrize("swarm", [False, True])
def test_a_full_heap_changes_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, swarm: bool
) -> None:
    monkeypatch.setattr(hunt, "RUN_WALKS", 40)
    lock = write_lock(tmp_path, "tla")
    options = {"swarm": swarm, "traces": 1500, "depth": 12, "seed": 1}
    expected = spectrace.simulate(lock, **options)
    heaps = []
    space = native_walks.TlaSpace
    monkeypatch.setattr(native_walks, "TlaSpace", lambda *given: heaps.append(1) or space(*given))
    monkeypatch.setattr(native_walks, "HEAP_BYTES", 8 << 20)
    walks = spectrace.simulate(lock, **options)
    assert len(heaps) > 1
    assert walks.lines() == expected.lines()
    assert walks.traces[-1] == expected.traces[-1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "call"),
    [
        ({"traces": 300, "depth": 12}, 3),  # after the last walk of a run
        ({"depth": 2}, 3),  # while they look for new states
        ({"traces": 100_000}, -2),  # while a counterexample is minimised
    ],
)
def test_the_moment_at_which_the_heap_fills_changes_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, options: dict[str, int], call: int
) -> None:
    """Another thread may fill it at any time."""
    monkeypatch.setattr(hunt, "RUN_WALKS", 40)
    monkeypatch.setattr(hunt, "SATURATION_STEPS", 10_000)
    lock = write_lock(tmp_path, "tla")
    config = lock.with_suffix(".cfg")
    config.write_text(config.read_text().replace("30", "8").replace("60", "6"))
    retrace = Walker.retrace
    calls = []
    fatal_call = 0

    def fill_and_retrace(walker: Walker) -> object:
        calls.append(walker)
        if len(calls) == fatal_call:
            walker.space.machine.heap.words[heap_fields.FULL] = 1
        return retrace(walker)

    monkeypatch.setattr(Walker, "retrace", fill_and_retrace)
    expected = spectrace.simulate(lock, swarm=True, seed=1, threads=1, **options)
    fatal_call = len(calls) + call % len(calls)
    walks = spectrace.simulate(lock, swarm=True, seed=1, threads=1, **options)
    assert len({walker.space for walker in calls}) == 3
    assert walks.lines() == expected.lines()
    assert list(walks.traces) == list(expected.traces)


@pytest.mark.parametrize("swarm", [False, True])
def test_chance_needs_the_reference_evaluator(tmp_path: Path, swarm: bool) -> None:
    module = module_text(
        "VARIABLE x\nInit == x = 0\nNext == x' = x + RandomElement(1..2)\nSmall == x < 9"
    )
    path = write(tmp_path, module, "INIT Init NEXT Next INVARIANT Small")
    walks = spectrace.simulate(path, swarm=swarm, seed=1)
    assert (walks.result.engine, walks.result.property) == ("python", "Small")
