"""Child processes and helper threads: a lost one costs only time, and signals keep their owner."""

import asyncio
import os
import signal
import subprocess
import threading
import time
from contextlib import closing
from unittest.mock import Mock

import pytest

from spectrace.core.base import children, workers
from spectrace.core.base.children import PythonTask, map_halves, start_side_task
from spectrace.core.base.python_process import python_command
from spectrace.core.base.threads import start_thread
from spectrace.core.checking.child import Child
from spectrace.core.checking.scheduler import Method
from spectrace.core.engines.native.jit import child_process
from spectrace.core.engines.native.jit.machine import Effort, compile_with, create_engine
from spectrace.core.engines.native.liveness.helpers import work_ahead
from spectrace.core.engines.native.searching.halt import HaltFlag
from spectrace.core.system import IS_LINUX, signals
from spectrace.core.system.forks import wait_for_fork
from spectrace.core.system.processes import is_suspended
from spectrace.core.system.signals import handle_signal

pytestmark = [
    pytest.mark.usefixtures("may_fork"),
    pytest.mark.skipif(not IS_LINUX, reason="only Linux forks"),
]

IR = "define i64 @one() {\n ret i64 1\n}"
HALF_AN_ANSWER = "import pickle; sys.stdout.buffer.write(pickle.dumps(bytes(99))[:50])"


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT, signal.SIGKILL, signal.SIGSTOP])
def test_a_signal_to_a_fork_does_not_reach_its_parent(number, monkeypatch):
    monkeypatch.setattr(children, "POLL_SECONDS", 0.001)

    def task():
        signal.raise_signal(number)
        return "interrupted"

    with (
        signals.terminating_as_interrupt(),
        HaltFlag()(None) as halt,
        start_side_task(task) as wait,
    ):
        assert wait(None) is None
    assert not halt.interrupted


def test_a_fork_ignores_what_its_parent_ignores():
    def task():
        signal.raise_signal(signal.SIGINT)
        return os.getpid(), bytes(200_000)  # more than a pipe holds

    with (
        handle_signal(signal.SIGINT, signal.SIG_IGN),
        handle_signal(signal.SIGTERM, Mock()),
        start_side_task(task) as wait,
    ):
        pid, data = wait(None)
        assert os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT).si_code == os.CLD_EXITED
    assert data == bytes(200_000) and not is_suspended(pid)


def test_a_fork_ends_when_it_has_grown_too_much(monkeypatch):
    monkeypatch.setattr(children, "POLL_SECONDS", 0.001)
    monkeypatch.setattr(children, "memory_in_use", Mock(side_effect=[0, 1 << 60]))
    monkeypatch.setattr(children, "memory_limit", lambda memory: memory)
    assert wait_for_fork(children.fork_helper(threading.Event().wait, memory=1)) == 1


def test_the_item_of_a_worker_that_exits_by_itself_is_not_repeated():
    [(_, result)] = workers.run_in_workers(lambda _: os._exit(3), [0], 1, retries=True)
    assert (result.death, result.is_lost) == ("exit code 3", False)


def test_the_parent_takes_over_from_a_fork_that_hangs(monkeypatch):
    monkeypatch.setattr(children, "GRACE_SECONDS", 0)
    monkeypatch.setattr(children, "POLL_SECONDS", 0.001)
    parent = os.getpid()

    def add(items):
        return sum(items) if os.getpid() == parent else time.sleep(600)

    assert map_halves(add, [1, 2, 3, 4]) == (4, 6)


def test_a_side_task_has_no_answer_without_a_fork(monkeypatch):
    monkeypatch.setattr(children, "can_fork", lambda: False)
    with start_side_task(lambda: 1) as wait:
        assert wait(None) is None


@pytest.mark.parametrize(("deaths", "expected"), [(1, "done"), (2, None)])
def test_the_item_of_a_lost_worker_runs_once_more(deaths, expected, tmp_path):
    def work(_):
        (tmp_path / str(os.getpid())).touch()
        if len(os.listdir(tmp_path)) <= deaths:
            signal.raise_signal(signal.SIGKILL)
        return "done"

    [(_, result)] = workers.run_in_workers(work, [0], 1, retries=True)
    assert result == expected if expected else result.is_lost
    assert len(os.listdir(tmp_path)) == 2


@pytest.mark.parametrize(
    "script", ["", HALF_AN_ANSWER, "import os, signal; os.kill(os.getpid(), signal.SIGSTOP)"]
)
def test_the_parent_compiles_if_the_subprocess_gives_no_code(script, monkeypatch):
    monkeypatch.setattr(child_process, "SUBPROCESS_LINES", 0)
    monkeypatch.setattr(child_process, "WAKE_SECONDS", 0.001)
    monkeypatch.setattr(child_process, "CHILD_SCRIPT", script)
    with handle_signal(signal.SIGCHLD, signal.SIG_IGN):  # so every exit code is 0
        code = child_process.compile_in_subprocess(IR, Effort.NONE)
    assert code == compile_with(IR, Effort.NONE)


def test_a_subprocess_answers_without_an_exit_code():
    with handle_signal(signal.SIGCHLD, signal.SIG_IGN):
        job = child_process.start_compilation(IR, Effort.NONE)
        job.wait(600)
        assert job.has_ended and create_engine(job.close()).get_function_address("one")


def test_damaged_code_gives_no_engine():
    code = compile_with(IR, Effort.NONE)
    assert [create_engine(x) for x in (b"", b"text" * 40, code[: len(code) // 2])] == [None] * 3


def test_a_subprocess_ends_with_a_parent_that_is_killed(tmp_path):
    os.mkfifo(pipe := tmp_path / "pipe")
    child = f"import time; pipe = open({str(pipe)!r}, 'w'); time.sleep(6000)"
    program = f"from {PythonTask.__module__} import *; job = PythonTask({child!r}, b''); input()"
    with (
        subprocess.Popen(python_command(program), stdin=subprocess.PIPE) as parent,
        pipe.open() as reader,
    ):
        parent.kill()
        assert reader.read() == ""


@pytest.mark.slow
def test_the_command_line_sees_exit_codes_though_its_parent_ignores_them():
    program = """
import atexit, signal, subprocess
signal.signal(signal.SIGCHLD, signal.SIG_IGN)
atexit.register(lambda: print(subprocess.call("exit 3", shell=True)))
from spectrace.start import main
main()"""
    ended = subprocess.run(python_command(program, "--version"), capture_output=True, text=True)
    assert (ended.returncode, ended.stdout.split()[-1]) == (0, "3")


def test_exit_codes_can_be_restored():
    with handle_signal(signal.SIGCHLD, signal.SIG_IGN):
        signals.keep_exit_codes()
        assert subprocess.call("exit 3", shell=True) == 3


def test_the_exception_of_a_thread_is_raised_or_printed(monkeypatch):
    monkeypatch.setattr(threading, "excepthook", hook := Mock())
    with pytest.raises(ZeroDivisionError):
        start_thread(divmod, 1, 0).join()
    assert not hook.called
    start_thread(divmod, 1, 0, is_joined=False).join()
    assert hook.call_args.args[0].exc_type is ZeroDivisionError


def test_a_bug_in_a_helper_reaches_the_caller():
    with pytest.raises(IndexError):
        work_ahead(lambda item: [][item], [1, 2], 2)


def test_a_bug_in_the_thread_of_a_child_is_noted():
    scheduler = Mock(lock=threading.Lock(), may_run=lambda _: 1 / 0)
    child = Child(scheduler, Method.WALKS, Mock(), float, Mock())
    child.join()
    assert child.deaths == ["a bug in spectrace: ZeroDivisionError: division by zero"]


@pytest.mark.parametrize("work", ["search", "proof"])
def test_an_event_loop_gets_the_signals_that_come_during_a_call(work):
    from spectrace.proofs.smt.interrupts import interrupting_solvers

    got = []
    with closing(asyncio.new_event_loop()) as loop:
        loop.add_signal_handler(signal.SIGUSR1, got.append, "signal")
        with HaltFlag()(None) if work == "search" else interrupting_solvers():
            signal.raise_signal(signal.SIGUSR1)
        loop.run_until_complete(asyncio.sleep(0))
    assert got == ["signal"]


def test_the_handlers_of_the_caller_get_their_signals(monkeypatch):
    monkeypatch.setattr(signals, "ECHO_TIME", 0)
    got = []

    def note(number, _):
        got.append(number)

    with handle_signal(signal.SIGINT, note), signals.heeding_interrupts():
        signal.raise_signal(signal.SIGINT)
    with handle_signal(signal.SIGTERM, note), signals.end_on_signal():
        signal.raise_signal(signal.SIGTERM)
        got.append("the block goes on")
    assert got == [signal.SIGINT, signal.SIGTERM]


def test_the_caller_keeps_its_timer_of_cpu_time():
    with signals.ticking(Mock(), 9000):
        with signals.ticking(Mock(), 1000):
            pass
        delay, interval = signal.getitimer(signal.ITIMER_VIRTUAL)
    assert delay > 0 and interval == 9000
