"""Schedules threads that are older than the run, such as the workers of a pool made at import.

Such a thread sleeps in a real wait. A scheduled thread that is about to wake it invites it, and it
accepts at the next patched function that it calls. Between schedules it is parked at its gate, and
after the run it is released.
"""

from __future__ import annotations

import queue
import sys
import threading
from collections.abc import Callable, Iterable
from contextlib import ExitStack
from time import sleep
from types import FrameType
from typing import Any

from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.aio.background import OWN_MARK
from spectrace.drivers.aio.patches import SharedContext, wrapping
from spectrace.races.tasks import (
    MAIN,
    MIN_DELAY,
    Task,
    acquire,
    local,
    release,
    uncontrolled,
)

ARRIVAL_SECONDS = 2.0

INVITED: dict[int, list[Task]] = {}
"""By the ids of threads. Those that wait for one queue share a list, with a task for the first."""


def list_other_threads(known: Iterable[Task]) -> dict[int, threading.Thread]:
    own = {threading.current_thread(), threading.main_thread(), *(task.thread for task in known)}
    others = (x for x in threading.enumerate() if x not in own and not hasattr(x, OWN_MARK))
    return {thread.ident: thread for thread in others if thread.ident}


def adopt_waiter(task: Task, awaited: object, wake: Callable[[], object]) -> None:
    """Calls `wake`, which releases a lock or fills a queue."""
    if others := task.scheduler.other_threads:
        frames = {ident: x for ident, x in sys._current_frames().items() if ident in others}
        if waiters := [ident for ident, frame in frames.items() if _waits_for(frame, awaited)]:
            adopt(task, waiters, wake)
            return
    wake()


def _waits_for(frame: FrameType, awaited: object) -> bool:
    if frame.f_globals.get("__package__") == __package__:  # it is in a patched method
        return any(value is awaited for value in frame.f_locals.get("args", ()))
    if frame.f_code is threading.Condition.wait.__code__:
        return frame.f_locals.get("waiter") is awaited
    if not isinstance(awaited, queue.SimpleQueue) or "get" not in frame.f_code.co_names:
        return False
    attributes = getattr(frame.f_locals.get("self"), "__dict__", {})
    named = [x.get(name) for x in (attributes, frame.f_globals) for name in frame.f_code.co_names]
    return any(value is awaited for value in [*frame.f_locals.values(), *named])


def adopt(host: Task, idents: list[int], wake: Callable[[], object]) -> None:
    """Schedules the one of these threads that `wake` wakes."""
    scheduler = host.scheduler
    task = Task(scheduler, MAIN, host.thread, is_lasting=True, is_relaying=True)
    offer = [task]
    INVITED.update(dict.fromkeys(idents, offer))
    try:
        with uncontrolled():
            wake()
        end = perf_counter() + ARRIVAL_SECONDS
        while task.thread is host.thread and (perf_counter() < end or not _take(offer)):
            sleep(MIN_DELAY)
    finally:
        for ident in idents:
            INVITED.pop(ident, None)
    if task.thread is not host.thread:
        del scheduler.other_threads[task.thread.ident or 0]
        scheduler.add(task)


def _take(offer: list[Task]) -> Task | None:
    try:
        return offer.pop()
    except IndexError:
        return None


def accept_invitation() -> Task | None:
    """Returns when this thread is first chosen; at once with None if it is not invited."""
    if task := _take(INVITED.get(threading.get_ident(), [])):
        task.thread = threading.current_thread()
        acquire(task.gate)
        if not task.is_released:
            task.scheduler.enter(task)
    return local.task


def release_threads(parked: list[Task]) -> None:
    for task in parked:
        task.is_released = True
        release(task.gate)
    parked.clear()


def _end_thread(original: Callable[..., Any], thread: threading.Thread) -> None:
    if task := local.task or accept_invitation():
        task.scheduler.leave(task)
    original(thread)


def _report_error(original: Callable[..., Any], report: Any) -> None:
    if task := local.task or accept_invitation():
        task.scheduler.scope.add(report.exc_value)
    else:
        original(report)


def _patch() -> ExitStack:
    stack = ExitStack()
    stack.enter_context(wrapping(threading.Thread, "_delete", _end_thread))
    stack.enter_context(wrapping(threading, "excepthook", _report_error))
    return stack


ADOPTION = SharedContext(_patch)
