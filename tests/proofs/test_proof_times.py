"""Wherever the time of a proof ends, a false spec does not hold, and nothing crashes."""

from __future__ import annotations

import re
import sys
from random import Random

import pytest
import z3
from written import write

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.core.system import clocks
from spectrace.proofs.induction import EncodingTimeout
from spectrace.proofs.smt import timeouts
from spectrace.proofs.smt.unbounded import induction

LIMIT = 1000.0
# Each is false only at a size that its instance does not have.
SOLO = """sort Pilot
process Pilot
    var has_landed: bool = false
    action Land
        require len(Pilot) == 1
        has_landed := true
invariant Flying: forall p: Pilot. not has_landed[p]
instance crew: Pilot = 2
"""
TANK = """param size: int
var level: 0..size = 0
action Fill
    require level < size
    level += 1
lemma Natural: level >= 0
invariant Shallow: level < 5
terminal: true
instance low: size = 2
"""
CASES = {
    "written": (TANK, {"unbounded": True}),
    "searched": (SOLO, {"unbounded": True, "find_lemmas": True}),
    "instance": (TANK, {"sizes": {"size": 5}, "method": "k-induction"}),
    "part": (TANK, {"unbounded": True, "only": "Shallow"}),
}


class JumpingClock:
    """Records the places that read it, and jumps once at each of the `targets`."""

    def __init__(self) -> None:
        self.real = clocks.perf_counter
        self.offset = 0.0
        self.places: dict[tuple, None] = {}
        self.targets: dict[tuple, float] = {}

    def read(self) -> float:
        frame, place = sys._getframe(1), []
        while frame and len(place) < 3:
            if frame.f_globals["__name__"].startswith("spectrace.proofs"):
                place.append((frame.f_code.co_name, frame.f_lineno))
            frame = frame.f_back
        self.places[tuple(place)] = None
        self.offset += self.targets.pop(tuple(place), 0.0)
        return self.real() + self.offset


def let_the_clock_jump(tmp_path, monkeypatch, case, choose_targets):
    text, options = CASES[case]
    file = write(tmp_path, text)

    def prove():
        try:
            result = spectrace.prove(file, audit=False, jobs=1, time_limit=LIMIT, **options)
        except EncodingTimeout, TimeLimitExceeded:
            return "stopped"
        assert str(result) and not result.internal_errors and not result.data()["proved_only"]
        return result.verdict

    assert prove() == "violated"  # this also imports all modules
    clock = JumpingClock()
    for name, module in list(sys.modules.items()):
        if name.startswith("spectrace") and vars(module).get("perf_counter") is clock.real:
            monkeypatch.setattr(module, "perf_counter", clock.read)
    prove()
    verdicts = set()
    for targets in choose_targets(list(clock.places)):
        clock.offset, clock.targets = 0.0, dict(targets)
        verdicts.add(verdict := prove())
        assert verdict != "holds", targets
    assert len(verdicts) > 1


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("case", "fraction"),
    [
        (case, fraction)
        if (case, fraction) in (("searched", 2), ("instance", 2))
        else pytest.param(case, fraction, marks=pytest.mark.long)
        for case in CASES
        for fraction in (0.01, 0.45, 0.7, 2)
    ],
)
def test_one_jump_of_the_clock_proves_nothing(tmp_path, monkeypatch, case, fraction):
    def each_place(places):
        return [{place: fraction * LIMIT} for place in places]

    let_the_clock_jump(tmp_path, monkeypatch, case, each_place)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("case", "count"),
    [
        ("searched", 10),
        ("written", 12),
        *(pytest.param(case, 200, marks=pytest.mark.long) for case in CASES),
    ],
)
def test_two_jumps_of_the_clock_prove_nothing(tmp_path, monkeypatch, case, count):
    random = Random(count)

    def draw_pairs(places):
        for _ in range(count):
            yield {
                x: random.choice((0.3, 0.45, 0.7, 0.9)) * LIMIT for x in random.sample(places, 2)
            }

    let_the_clock_jump(tmp_path, monkeypatch, case, draw_pairs)


@pytest.mark.slow
def test_the_solver_gets_the_same_queries_after_other_proofs(monkeypatch):
    runs = []

    def record(solver, _seconds, **options):
        assert solver.ctx is not z3.main_ctx()
        runs[-1].append(set(re.findall(r"\|[^|]*\||\w+!\d+", solver.sexpr().split("(assert")[0])))
        return timeouts.check(solver, 600, **options)

    monkeypatch.setattr(induction, "check", record)
    monkeypatch.setattr(induction.Strategies, "load", lambda *_: None)
    monkeypatch.setattr("spectrace.proofs.any_size.History.has_changed", lambda *_: True)
    for name in ("two_phase_commit", "lock_queue", "two_phase_commit"):
        runs.append([])
        assert spectrace.prove(name, unbounded=True, audit=False, jobs=1).verdict == "holds"
    assert runs[0] == runs[2] and any(runs[0])
