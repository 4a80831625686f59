"""Tasks in forked processes: no result is lost, and no child is left."""

import os
import signal
import threading
import time
from unittest.mock import patch

import pytest

import spectrace
from spectrace.core.base import workers
from spectrace.core.base.threads import start_thread
from spectrace.core.base.workers import run_forked

pytestmark = pytest.mark.usefixtures("may_fork")


def test_the_workers_share_the_tasks():
    numbers, pids = zip(*run_forked([lambda i=i: (i, os.getpid()) for i in range(5)], 3, None))
    assert numbers == (0, 1, 2, 3, 4) and len(set(pids) - {os.getpid()}) == 3


@pytest.mark.filterwarnings("error")
def test_only_threads_of_the_program_prevent_a_fork():
    done = threading.Event()
    own = start_thread(done.wait)
    other = threading.Thread(target=done.wait, daemon=True)
    beside_own = run_forked([os.getpid], 2, None)
    other.start()
    beside_other = run_forked([os.getpid], 2, None)
    done.set()
    own.join()
    other.join()
    assert beside_own != beside_other == [os.getpid()]


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "fail", [lambda: 1 / 0, lambda: signal.raise_signal(signal.SIGKILL), lambda: time.sleep(600)]
)
def test_the_parent_repeats_the_task_of_a_child_that_fails(fail, monkeypatch):
    monkeypatch.setattr(workers, "GRACE_SECONDS", 0)
    parent = os.getpid()
    tasks = [lambda: "done" if os.getpid() == parent else fail()] * 2
    assert run_forked(tasks, 2, time.perf_counter() + 0.3) == ["done", "done"]


def test_the_parent_does_all_if_it_cannot_fork(monkeypatch):
    def refuse():
        raise BlockingIOError

    monkeypatch.setattr(os, "fork", refuse)
    assert run_forked([os.getpid] * 2, 2, None) == [os.getpid()] * 2


def test_ctrl_c_ends_the_children():
    results = workers.run_in_workers(lambda _: os.getpid(), range(2), 1)
    _, child = next(results)
    with pytest.raises(KeyboardInterrupt):
        results.throw(KeyboardInterrupt)
    with pytest.raises(ProcessLookupError):
        os.kill(child, 0)


@pytest.mark.slow
def test_no_thread_of_a_proof_prevents_its_workers():
    with patch("os.fork", wraps=os.fork) as fork:
        assert (
            spectrace.prove("two_phase_commit", jobs=2, max_memory=1 << 32, unbounded=False).verdict
            == "holds"
        )
    assert fork.called
