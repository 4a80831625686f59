"""Tasks in forked processes: no result is lost, and no child is left."""

import os
import signal
import time

import pytest

from spectrace.base import forking
from spectrace.base.forking import run_forked


def test_tasks_are_dealt_to_the_processes_in_turn():
    first, second, third, *rest = run_forked([os.getpid] * 5, 3, None)
    assert first == os.getpid() and len({first, second, third}) == 3
    assert rest == [first, second]


@pytest.mark.parametrize(
    "fail", [lambda: 1 / 0, lambda: signal.raise_signal(signal.SIGKILL), lambda: time.sleep(600)]
)
def test_the_parent_repeats_the_task_of_a_child_that_fails(fail, monkeypatch):
    monkeypatch.setattr(forking, "GRACE_SECONDS", 0)
    parent = os.getpid()
    tasks = [lambda: "done" if os.getpid() == parent else fail()] * 2
    assert run_forked(tasks, 2, time.perf_counter()) == ["done", "done"]


def test_the_parent_does_all_if_it_cannot_fork(monkeypatch):
    def refuse():
        raise BlockingIOError

    monkeypatch.setattr(os, "fork", refuse)
    assert run_forked([os.getpid] * 2, 2, None) == [os.getpid()] * 2


def test_ctrl_c_ends_the_children():
    reader, writer = os.pipe()

    def interrupt():
        raise KeyboardInterrupt(int(os.read(reader, 20)))

    def hang():
        os.write(writer, str(os.getpid()).encode())
        time.sleep(600)

    with pytest.raises(KeyboardInterrupt) as raised:
        run_forked([interrupt, hang], 2, None)
    with pytest.raises(ProcessLookupError):
        os.kill(raised.value.args[0], 0)
    os.close(reader)
    os.close(writer)
