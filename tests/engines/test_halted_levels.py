"""A level in which the search was halted does not count as finished."""

import pytest

import spectrace
from spectrace.engines.native.searching import search
from spectrace.engines.native.searching.halt import HaltFlag

SPEC = """\
protocol counters
var x: 0..3 = 0
var y: 0..3 = 0
action X
    require x < 3
    x += 1
action Y
    require y < 3
    y += 1
invariant NotAtTheEnd: x + y < 6
instance main:
"""


@pytest.mark.parametrize("rounds", range(1, 6))
def test_states_that_are_left_in_a_lane_are_not_lost(rounds, tmp_path, monkeypatch):
    (tmp_path / "counters.spec").write_text(SPEC)
    monkeypatch.setattr(search, "PARALLEL_LEVEL", 1)
    run_phase = search.MemorySearch._run_phase
    absorbed = []

    def interrupt_before_absorbing(self, phase):
        if phase == self._absorb:
            absorbed.append(phase)
            if len(absorbed) == rounds:
                HaltFlag._handle(self._halt)
        return run_phase(self, phase)

    options = {"threads": 2, "deadlock": False, "audit": False}
    with monkeypatch.context() as patch:
        patch.setattr(search.MemorySearch, "_run_phase", interrupt_before_absorbing)
        stopped = spectrace.check(tmp_path / "counters.spec", save=tmp_path / "saved", **options)
    assert (stopped.verdict, stopped.stopped_by) == ("unknown", "interrupt")
    resumed = spectrace.check(tmp_path / "counters.spec", resume=tmp_path / "saved", **options)
    assert (resumed.verdict, resumed.distinct_states) == ("violated", 16)
