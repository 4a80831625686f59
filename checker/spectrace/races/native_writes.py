"""Finds I/O that no patch sees: the writes of a thread, minus those that the scheduler knows of.

A race test switches threads at patched I/O functions. A C library that writes to a file or socket
by itself bypasses them, so its races stay hidden, and the result has to list that as not checked.

Linux counts the system calls with which each thread writes (`syscw` in /proc). `Task.writes` holds
that count as last read. A patched operation goes through `run_known`, which compares the count
before the operation, and reads it anew afterwards. So any growth in between is an unknown write.
Only writes are compared, since every race needs one, while harmless native code reads time zones
and the names of hosts.

The invariant: unless `Task.writes` is None, the scheduler knows of all writes up to that count.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from os import O_RDONLY, close, read  # the originals
from os import open as open_descriptor
from typing import Any

from spectrace.core.interface.reports import Unchecked
from spectrace.races.findings import AS_ONE_STEP
from spectrace.races.tasks import Scheduler, Task


def _count_writes(task: Task) -> int | None:
    try:
        descriptor = open_descriptor(f"/proc/self/task/{task.thread.native_id}/io", O_RDONLY)
        try:
            return int(read(descriptor, 200).partition(b"syscw:")[2].split()[0])
        finally:
            close(descriptor)
    except OSError, IndexError:  # another system, or the thread has not started
        return None


def begin_counting(task: Task) -> None:
    task.writes = _count_writes(task) if task.scheduler.counts_writes else None


def end_counting(task: Task) -> None:
    """Stops counting, and reports it if the thread has written since `begin_counting`."""
    known, task.writes = task.writes, None
    if known is not None and (_count_writes(task) or 0) > known:
        reason = "native code writes to a file, a pipe or a socket, and that is no switch"
        task.scheduler.findings.omit(Unchecked.IO, "native", reason, AS_ONE_STEP)


@contextmanager
def counting_writes(scheduler: Scheduler) -> Iterator[None]:
    """Counts the writes of all threads. `Scheduler` does so for those that begin or end."""
    scheduler.counts_writes = True
    for task in (scheduler.main, *scheduler.list_threads()):
        begin_counting(task)
    try:
        yield
    finally:
        scheduler.counts_writes = False
        for task in (scheduler.main, *scheduler.list_threads()):
            end_counting(task)


def run_known(task: Task, operation: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Runs an operation whose writes are scheduled, or are no part of what the code does."""
    if task.writes is None:
        return operation(*args, **kwargs)
    end_counting(task)
    try:
        return operation(*args, **kwargs)
    finally:
        begin_counting(task)


def as_known(wrapper: Callable[..., Any]) -> Callable[..., Any]:
    """Returns a patch's wrapper that runs within `run_known`."""
    return lambda task, /, *args, **kwargs: run_known(task, wrapper, task, *args, **kwargs)
