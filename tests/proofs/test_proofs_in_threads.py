"""Functions that use Z3 can be called from several threads."""

from __future__ import annotations

import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.proofs.smt.lock import using_z3

PROGRAM = """
import gc
import threading
from concurrent.futures import ThreadPoolExecutor

import spectrace

calls = [
    lambda: spectrace.prove("peterson", method="bmc", depth=5).verdict,
    lambda: spectrace.prove("lock_server").data()["verdict"],
    lambda: spectrace.prove("two_phase_commit", unbounded=True, jobs=1).verdict,
    lambda: spectrace.prove("two_phase_commit", method="k-induction", max_memory=1 << 32).verdict,
    lambda: bool(spectrace.export("two_phase_commit", to="smt2").files),
]
done = threading.Event()


def collect_garbage():
    while not done.wait(0.1):
        gc.collect()


collector = threading.Thread(target=collect_garbage, daemon=True)
collector.start()
with ThreadPoolExecutor(len(calls)) as pool:
    print(*pool.map(lambda call: call(), calls))
done.set()
collector.join()
"""

# A race ends one run in many, so this program notices every call that could take part in one.
WATCHED_PROGRAM = """
import z3

import spectrace
from spectrace.proofs.smt import lock


def require_lock(*_):
    assert lock._LOCK._is_owned()


# z3py checks for an error after each call, except those that release something.
z3.z3core.Elementaries.Check = require_lock
for result in (
    spectrace.prove("peterson", method="bmc", depth=2),
    spectrace.prove("two_phase_commit", sizes={"RM": 1}, jobs=1),
    spectrace.prove("lock_server", unbounded=True, find_lemmas=True, jobs=1),
    spectrace.prove("lock_server", unbounded=True, show="epr"),
    spectrace.export("two_phase_commit", sizes={"RM": 1}, to="smt2"),
):
    result.lines(), result.data()
"""


@pytest.mark.slow
def test_z3_is_called_only_under_the_lock() -> None:
    """In a new process, since some modules make terms when they are imported."""
    ran = subprocess.run(
        [sys.executable, "-c", WATCHED_PROGRAM], capture_output=True, text=True, check=False
    )
    assert ran.returncode == 0, ran.stderr


@pytest.mark.verdict
@pytest.mark.slow
def test_proofs_in_several_threads_give_their_own_verdicts() -> None:
    """In a new process, so that the imports race, too, and a crash ends only this test."""
    ran = subprocess.run(
        [sys.executable, "-X", "faulthandler", "-c", PROGRAM],
        capture_output=True,
        text=True,
        check=False,
    )
    assert (ran.returncode, ran.stdout) == (0, "unknown holds holds holds True\n"), ran.stderr


@pytest.mark.slow
def test_the_time_limit_ends_the_wait_for_another_proof() -> None:
    started = threading.Event()
    finish = threading.Event()

    def occupy() -> None:
        with using_z3():
            started.set()
            finish.wait()

    with ThreadPoolExecutor(1) as pool:
        pool.submit(occupy)
        started.wait()
        try:
            with pytest.raises(TimeLimitExceeded):
                spectrace.prove("two_phase_commit", time_limit=0.05, unbounded=False)
        finally:
            finish.set()
    assert spectrace.prove("two_phase_commit", jobs=1, unbounded=False).verdict == "holds"


@pytest.mark.verdict
def test_two_threads_get_their_own_verdicts() -> None:
    def prove(limit):
        text = f"var n: 0..3 = 0\naction Turn\n    n := (n + 1) % 3\ninvariant Low: n < {limit}\n"
        return spectrace.prove(f"protocol dial\n{text}", jobs=1, unbounded=False).verdict

    with ThreadPoolExecutor(2) as pool:
        assert list(pool.map(prove, (2, 3))) == ["violated", "holds"]
