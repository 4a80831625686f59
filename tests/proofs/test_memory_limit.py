"""The memory limit of a proof ends a query, and never breaks the calls of Z3 that follow."""

import sys
import threading
from unittest import mock
from unittest.mock import Mock

import pytest
import z3

import spectrace
from spectrace.core.interface.runtime import MemoryLimitExceeded
from spectrace.proofs.lemmas import find
from spectrace.proofs.smt import solve, timeouts

RELAY = """protocol relay
var first: bool = false
var second: bool = false
var third: bool = false
action Begin
    first := true
action Pass
    third := second
    second := first
invariant InOrder: third implies first
"""


@pytest.fixture
def polled(monkeypatch):
    """The memory is always beyond the limit. Returns a semaphore that counts the looks at it."""
    looks = threading.Semaphore(0)
    monkeypatch.setattr(solve, "POLL_SECONDS", 0.001)
    monkeypatch.setattr(solve, "memory_in_use", lambda: looks.release() or 1 << 60)
    return looks


def test_an_idle_solver_is_left_alone(polled):
    solver = z3.Solver()
    solver.add(z3.Int("x") > 1)
    with solve.interrupt_beyond(1):
        assert polled.acquire() and polled.acquire()
    solver.push()
    assert solver.check() == z3.sat


def test_a_running_solver_is_stopped(polled):
    holes = [z3.BitVec(f"pigeon {i}", 5) for i in range(30)]
    solver = z3.Solver()
    solver.add(z3.Distinct(holes), *(z3.ULT(x, 29) for x in holes))
    with solve.interrupt_beyond(1), pytest.raises(MemoryLimitExceeded):
        timeouts.is_satisfiable(solver, None)


@pytest.mark.slow
@pytest.mark.parametrize(("megabytes", "walks"), [(150, 0), (1000, 1)])
def test_a_tight_limit_is_not_spent_on_compiling_walks(tmp_path, monkeypatch, megabytes, walks):
    monkeypatch.setattr(find, "find_violation", Mock(return_value=None))
    monkeypatch.setattr("spectrace.proofs.provable.search_briefly", lambda *_: (None, False))
    (tmp_path / "relay.spec").write_text(RELAY)
    options = {"unbounded": True, "find_lemmas": True, "max_memory": megabytes << 20}
    assert spectrace.prove(tmp_path / "relay.spec", jobs=1, **options).verdict == "holds"
    assert find.find_violation.call_count == walks


def test_a_lost_interrupt_is_repeated_through_the_context(monkeypatch):
    module, solver = sys.modules[solve.interrupt_solver.__module__], mock.Mock()
    for seconds, is_repeated in (1e9, False), (-1, True):
        monkeypatch.setattr(module, "LOST_AFTER", seconds)
        module.run_solver(solver, 1, lambda: [solve.interrupt_solver() for _ in range(2)])
        assert solver.interrupt.called and solver.ctx.interrupt.called == is_repeated
