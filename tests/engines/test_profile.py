"""`check --profile`. Times are not tested, but the parts that have one, and the counts."""

import json
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context

import numpy as np
import pytest
from agreement import instance_of

import spectrace
from spectrace.core.base import phases
from spectrace.core.engines.native.searching import projections
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.results import Limits

SPEC = """
sort Node
var clock: map Node -> 0..4 = {n: 0 for n in Node}
var flag: bool = false
var copy: bool = false
var history: seq[Node, 30] = []
action Tick(n: Node)
    require clock[n] < 4
    clock[n] += 1
    if len(history) < 2
        history += [n]
action Toggle
    flag := not flag
    copy := flag
invariant Same: copy == flag
step Forward: forall n: Node. clock'[n] >= clock[n]
reachable Late: exists n: Node. clock[n] == 4
instance main: Node = 3
"""
PARTS = {("action", "Tick"), ("action", "Toggle")}
PARTS |= {("property", name) for name in ("Same", "Forward", "Late")}


@pytest.fixture
def spec(tmp_path):
    path = tmp_path / "clocks.spec"
    path.write_text(SPEC)
    return path


@pytest.mark.slow(drafts=True)
def test_the_counts_are_those_of_the_reference_interpreter(spec):
    reference = ReferenceSearch(instance_of(SPEC), Limits(), True)
    reference.run()
    states = [state for *_, state in reference.states.values()]
    profile = spectrace.check(spec, symmetry=False, profile=True, audit=False).profile
    assert profile.exact and profile.variables[0].name == "clock"
    assert {variable.name for variable in profile.variables} == states[0].keys()
    for variable in profile.variables:
        others = {tuple(v for name, v in s.items() if name != variable.name) for s in states}
        assert variable.values == len({state[variable.name] for state in states})
        assert variable.states_without == len(others)
    assert {(part.kind, part.name) for part in profile.time} == PARTS
    assert sum(part.share for part in profile.time) == pytest.approx(1)


def test_text_and_json_after_a_limit(spec):
    result = spectrace.check(spec, max_depth=2, profile=True)
    data = json.loads(json.dumps(result.data()))["profile"]
    assert {(p["kind"], p["name"]) for p in data["time"]} == {*PARTS, ("symmetry", "symmetry")}
    assert data["sampled"] == result.distinct_states
    assert "action Tick" in str(result) and "states, by variable:" in str(result)
    assert spectrace.check(spec, max_depth=2).data()["profile"] is None


def test_what_has_no_profile_says_so(spec):
    with pytest.raises(spectrace.Error, match="--profile cannot be combined"):
        spectrace.check(spec, engine="python", profile=True)


def test_large_counts_are_estimated():
    rows = np.arange(400_000, dtype=np.uint64).reshape(-1, 1)
    (low, high), _ = projections.count_projections([rows[:9], rows], [[1], [(1 << 64) - 2]])
    assert (low.count(), low.is_exact, high.is_exact) == (2, True, False)
    assert high.count() == pytest.approx(200_000, rel=0.02)


def test_each_moment_counts_for_the_innermost_phase(monkeypatch):
    now = [0.0]
    monkeypatch.setattr(phases, "perf_counter", lambda: now[0])

    @phases.phase("compile")
    def fail():
        now[0] += 4
        raise KeyError

    clock = phases.PhaseClock()
    now[0] += 1
    with clock.running():
        with phases.phase("search"), pytest.raises(KeyError):
            now[0] += 2
            fail()
        now[0] += 8
        with ThreadPoolExecutor() as pool:  # another thread has no phases
            pool.submit(copy_context().run, fail).exception()
    walls = {name: seconds["wall"] for name, seconds in clock.read().items()}
    assert walls == {"load": 1, "search": 2, "compile": 4, "other": 12}


@pytest.mark.slow
@pytest.mark.parametrize("language", ["spec", "tla"])
def test_the_phases_add_up_to_the_check(language, spec):
    if language == "tla":
        spec = spec.with_name("Bit.tla")
        body = "VARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x /\\ WF_x(x' = 1)\nSet == <>(x = 1)"
        spec.write_text(f"---- MODULE Bit ----\n{body}\n====")
        spec.with_suffix(".cfg").write_text("SPECIFICATION Spec PROPERTY Set")
    result = spectrace.check(spec, profile=True)
    seconds = result.data()["phase_seconds"]
    assert seconds.keys() >= {"load", "compile", "search", "liveness", "audit", "profile"}
    assert sum(phase["wall"] for phase in seconds.values()) == pytest.approx(result.total)
    assert "seconds, by phase:" in result.lines()
