"""A level in which the search was halted does not count as finished."""

import os
import resource
import time

import pytest

import spectrace
from spectrace.core.engines.native.searching import parallel, search
from spectrace.core.engines.native.searching.halt import HaltFlag

pytestmark = pytest.mark.verdict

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


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("phases", range(1, 11))
def test_the_states_of_a_halted_round_are_not_lost(phases, tmp_path, monkeypatch):
    (tmp_path / "counters.spec").write_text(SPEC)
    monkeypatch.setattr(search, "PARALLEL_LEVEL", 1)
    run_phase = parallel.Rounds._run_phase
    begun = []
    flags = []
    monkeypatch.setattr(HaltFlag, "_listen", lambda flag: flags.append(flag))

    def interrupt_before(self, kernel, workers):
        begun.append(kernel)
        if len(begun) == phases:
            flags[-1]._handle()
        return run_phase(self, kernel, workers)

    options = {"threads": 2, "deadlock": False, "audit": False}
    with monkeypatch.context() as patch:
        patch.setattr(parallel.Rounds, "_run_phase", interrupt_before)
        stopped = spectrace.check(tmp_path / "counters.spec", save=tmp_path / "saved", **options)
    assert (stopped.verdict, stopped.stopped_by) == ("unknown", "interrupt")
    resumed = spectrace.check(tmp_path / "counters.spec", resume=tmp_path / "saved", **options)
    assert (resumed.verdict, resumed.distinct_states) == ("violated", 16)


def wait_for_halt(flag: HaltFlag) -> None:
    """Gives the watching thread far more time than it needs."""
    for _ in range(3000):
        if flag.cell[0]:
            return
        time.sleep(0.01)


def test_the_time_limit_halts_a_process_with_many_open_files():
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    try:
        resource.setrlimit(resource.RLIMIT_NOFILE, (max(limits[0], 2048), limits[1]))
    except ValueError:
        pytest.skip("too few files may be open")
    files = [os.open(os.devnull, os.O_RDONLY) for _ in range(1024)]
    try:
        with HaltFlag()(time.perf_counter()) as flag:
            wait_for_halt(flag)
            assert flag.cell[0] and not flag.interrupted
    finally:
        for file in files:
            os.close(file)
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)


@pytest.mark.filterwarnings("error::pytest.PytestUnhandledThreadExceptionWarning")
def test_a_distant_time_limit_is_watched_like_any_other():
    with HaltFlag()(time.perf_counter() + 1e30) as flag:
        assert not flag.cell[0]
