"""Compiled walks through TLA+ models agree with the search of the reference evaluator."""

from __future__ import annotations

import random
from pathlib import Path

import pytest
from deep_bugs import write_lock
from random_tla import RandomTla
from tiers import split_seeds
from tla_actions import CASES
from tla_text import evaluator_for, file_name, module_text

import spectrace
from spectrace.core.checking.tla import native_walks
from spectrace.core.checking.tla import swarm as tla_swarm
from spectrace.core.checking.tla.sampling import StepSampler
from spectrace.core.checking.walk_options import TOO_WIDE, UNLISTED_START
from spectrace.core.engines.native.kernels.heap import heap_fields
from spectrace.core.engines.native.swarm import hunt
from spectrace.core.engines.native.swarm.walker import Walker
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.core.models import search as paths
from spectrace.core.models.tla.machine import TlaMachine


@pytest.fixture(autouse=True)
def short_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hunt, "RUN_WALKS", 500)
    monkeypatch.setattr(hunt, "FURTHER_STEPS", 20_000)


def write(folder: Path, module: str, config: str) -> Path:
    path = folder / file_name(module)
    path.write_text(module)
    path.with_suffix(".cfg").write_text(config)
    return path


def compare(folder: Path, module: str, config: str, swarm: bool, traces: int = 1000) -> None:
    if "VIEW" in config or "SYMMETRY" in config:  # walks ignore them
        return
    whole = search(evaluator_for(module, config), TlaSearchOptions(max_states=200))
    if whole.outcome == "limit":
        return
    path = write(folder, module, config)
    walks = spectrace.simulate(path, swarm=swarm, traces=traces, depth=60, seed=1)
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
    module, config = CASES[name].texts
    traces = 50 if "RECURSIVE" in module else 1000  # those have few states, and slow steps
    compare(tmp_path, module, config, swarm=len(name) % 2 == 0, traces=traces)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(3, 20, in_ci=7), ids=str)
def test_random_specs(tmp_path: Path, seeds: range) -> None:
    for seed in seeds:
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
def test_a_full_heap_changes_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hunt, "RUN_WALKS", 40)
    lock = write_lock(tmp_path, "tla")
    options = {"swarm": True, "traces": 1500, "depth": 12, "seed": 1}
    expected = spectrace.simulate(lock, **options)
    heaps = []
    space = tla_swarm.TlaSpace
    monkeypatch.setattr(tla_swarm, "TlaSpace", lambda *given: heaps.append(1) or space(*given))
    monkeypatch.setattr(tla_swarm, "HEAP_BYTES", 8 << 20)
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
    ids=str,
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
def test_only_a_swarm_needs_the_reference_for_chance(tmp_path: Path, swarm: bool) -> None:
    module = module_text(
        "VARIABLE x\nInit == x = 0\nNext == x' = x + RandomElement(1..2)\nSmall == x < 9"
    )
    path = write(tmp_path, module, "INIT Init NEXT Next INVARIANT Small")
    walks = spectrace.simulate(path, swarm=swarm, seed=1)
    assert (walks.result.engine, walks.result.property) == (
        "python" if swarm else "native",
        "Small",
    )


def run_tlc(folder: Path, step: str, invariant: str, flag: str) -> int:
    body = f"VARIABLE x\nASSUME TLCSet(1, 0)\nInit == x = 0\nNext == {step}\nInv == {invariant}"
    path = write(folder, module_text(body), "INIT Init NEXT Next INVARIANT Inv")
    return spectrace.tlc([flag, "num=1", "-depth", "200", "-seed", "1", path]).exit


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("flag", ["-simulate", "-generate"])
@pytest.mark.parametrize(
    ("step", "invariant", "status"),
    [
        ("x' = x + RandomElement(0..5) \\div 5", "x < 9", 12),
        ("x' = TLCGet(1) \\div 7 /\\ TLCSet(1, TLCGet(1) + 1)", "x < 9", 12),
        ('x\' = TLCGet("level") \\div 7', "x < 9", 12),
        ("\\E n \\in 1..4 : x' = x + n /\\ TLCSet(1, TLCGet(1) + n)", "x = TLCGet(1)", 0),
        ("\\E n \\in 1..9 : n = x + 1 /\\ x' = n /\\ TLCSet(1, n)", "x < 9", 12),
        ("\\E n \\in 1..9 : n = x + 1 /\\ x' = n /\\ TLCSet(1, n)", "x < 10", 11),
    ],
)
def test_steps_that_depend_on_more_than_the_state(
    tmp_path: Path, step: str, invariant: str, status: int, flag: str
) -> None:
    assert run_tlc(tmp_path, step, invariant, flag) == status


def test_a_swarm_takes_steps_that_change_only_the_level(tmp_path: Path) -> None:
    body = 'VARIABLE x\nInit == x = 0\nNext == x\' = TLCGet("level") \\div 7\nSmall == x < 2'
    path = write(tmp_path, module_text(body), "INIT Init NEXT Next INVARIANT Small")
    walks = spectrace.simulate(path, swarm=True, seed=1)
    assert (walks.result.engine, len(walks.trace)) == ("native", 14)


def test_generate_lists_no_large_set(tmp_path: Path) -> None:
    step = "\\E n \\in 1..10^9, s \\in SUBSET (1..40), f \\in [1..30 -> 1..9] : x' = <<n, s, f>>"
    assert run_tlc(tmp_path, step, "TRUE", "-generate") == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("init", "step", "warning"),
    [
        ("x = <<0>>", "\\E a, b \\in 1..200 : x' = <<x[1] + 1, a, b>>", TOO_WIDE),
        ("x = <<0>>", "\\E a \\in 1..999 : x' = <<x[1] + 1, [n \\in 1..2000 |-> a]>>", TOO_WIDE),
        ("x \\in [1..30 -> 0..3]", "x' = [x EXCEPT ![1] = @ + 1]", UNLISTED_START),
        ("\\E a, b \\in 1..2000 : x = <<0, a, b>>", "x' = <<x[1] + 1>>", UNLISTED_START),
    ],
)
def test_too_many_states_are_drawn(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, init: str, step: str, warning: str
) -> None:
    monkeypatch.setattr(native_walks, "HEAP_BYTES", 4 << 20)
    body = f"VARIABLE x\nInit == {init}\nNext == {step}\nSmall == x[1] < 5"
    path = write(tmp_path, module_text(body), "INIT Init NEXT Next INVARIANT Small")
    result = spectrace.simulate(path, traces=2, seed=1, threads=1).result
    assert (result.engine, result.property, result.warnings) == ("native", "Small", [warning])


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("draws_values", [False, True])
def test_sampling_can_give_every_step_and_no_other(draws_values: bool) -> None:
    compared = 0
    for seed in range(12):
        machine = TlaMachine(evaluator_for(*RandomTla(random.Random(seed)).spec()))
        sampler = StepSampler(machine, "weighted", draws_values)
        for row in search(machine.evaluator, TlaSearchOptions(max_states=5)).states:
            state = machine.make_state(row)
            expected = {step.origin for step in machine.steps(state)}
            if None not in expected:  # an error ends the list
                groups = sampler(paths.Path(state), {})
                assert {step.origin for steps in groups for step in steps} == expected
                compared += len(expected)
    assert compared > 30
