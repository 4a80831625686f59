"""Runs functions in forks of this process. Windows cannot fork.

A job is a fork that leads a process group of its own, as in a shell. The terminal's Ctrl-C and
Ctrl-Z do not reach it, so this process decides when to interrupt or suspend it.
"""

from __future__ import annotations

import os
import signal
import warnings
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress

from spectrace.core.system.processes import signal_group
from spectrace.core.system.signals import handle_signal

_jobs: set[int] = set()  # the running forks that lead a process group


def start_fork(run: Callable[[], object]) -> int:
    """Calls a function in a fork, and returns its process id. Raises OSError."""
    parent = os.getpid()
    try:
        # Python also warns of our own threads, and of those of C libraries.
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            child = os.fork()
        if not child:
            run()
        return child
    finally:
        if os.getpid() != parent:  # it must never return into the parent's code
            os._exit(1)


def call_after_fork(function: Callable[[], object]) -> None:
    """Registers a function that each future fork calls when it starts."""
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=function)


def wait_for_fork(pid: int) -> int:
    """Waits until a fork has ended, and returns its exit code."""
    _jobs.discard(pid)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


def kill_fork(pid: int) -> int:
    """Kills a fork, and returns its exit code; 0 if it was already collected."""
    with suppress(OSError):  # the program may collect its children itself
        os.kill(pid, signal.SIGKILL)
        return wait_for_fork(pid)
    return 0


def start_job(run: Callable[[], object]) -> int:
    """Forks into a process group that gets no Ctrl-C or Ctrl-Z from the terminal."""

    def lead_group() -> None:
        os.setpgid(0, 0)
        signal.signal(signal.SIGTTOU, signal.SIG_IGN)  # it still writes to the terminal
        signal.signal(signal.SIGINT, signal.default_int_handler)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGINT})
        run()

    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGTSTP})  # until the job is known
    pid = start_fork(lead_group)
    with suppress(OSError):  # the fork does so too, but perhaps too late for a signal
        os.setpgid(pid, pid)
    _jobs.add(pid)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGTSTP})
    return pid


def suspending_jobs() -> AbstractContextManager[None]:
    """In the block, Ctrl-Z and `fg` also act on the jobs."""

    def suspend(number: int, _: object) -> None:
        for job in _jobs:
            signal_group(job, signal.SIGSTOP)
        signal.signal(number, signal.SIG_DFL)
        # This process stops here, until `fg` continues it.
        signal.raise_signal(number)
        signal.signal(number, suspend)
        for job in _jobs:
            signal_group(job, signal.SIGCONT)

    return handle_signal(signal.SIGTSTP, suspend)


def interrupt(pid: int) -> None:
    os.kill(pid, signal.SIGINT)


def block_signals() -> None:
    """Blocks all signals in this thread, so that other threads get them."""
    signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
