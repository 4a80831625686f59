"""Brings threads under the scheduler that are older than the race test, such as a pool's workers.

The scheduler (scheduler.py) runs threads one at a time, and normally knows each from its start. A
worker that was started at import is unknown to it, and sleeps in a real wait. If a call gave it a
job, it would run freely, and the schedule could not be repeated. So it is *adopted* when it is
woken:

1. A scheduled thread is about to release a lock or fill a queue. It searches the stacks of the
   unknown threads for those that wait there, and offers them one `Task`, the scheduler's record
   of a thread.
2. It does the release, and waits in real time until one of them has taken the offer.
3. The woken thread takes it at the next patched function that it calls (`accept_invitation`). It
   then blocks on its *gate*, the lock that the scheduler opens to give it a turn.

Between schedules the thread stays *parked* at its gate, and after the test it is released.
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

ARRIVAL_SECONDS = 2.0  # for a woken thread to accept, after which the offer is withdrawn

INVITED: dict[int, list[Task]] = {}
"""The offers by thread id. The waiters of one queue share a list, whose task the first one pops."""


def list_other_threads(known: Iterable[Task]) -> dict[int, threading.Thread]:
    """Returns the threads that are neither scheduled nor spectrace's own, by their ids."""
    own = {threading.current_thread(), threading.main_thread(), *(task.thread for task in known)}
    others = (x for x in threading.enumerate() if x not in own and not hasattr(x, OWN_MARK))
    return {thread.ident: thread for thread in others if thread.ident}


def adopt_waiter(task: Task, awaited: object, wake: Callable[[], object]) -> None:
    """Calls `wake`, which frees a lock or fills a queue, and adopts an unknown waiter."""
    if others := task.scheduler.other_threads:
        frames = {ident: x for ident, x in sys._current_frames().items() if ident in others}
        if waiters := [ident for ident, frame in frames.items() if _waits_for(frame, awaited)]:
            adopt(task, waiters, wake)
            return
    wake()


def _waits_for(frame: FrameType, awaited: object) -> bool:
    """Does a thread whose innermost frame is `frame` seem to wait for this lock or queue?"""
    if frame.f_globals.get("__package__") == __package__:  # it is in a patched method
        return any(value is awaited for value in frame.f_locals.get("args", ()))
    if frame.f_code is threading.Condition.wait.__code__:
        return frame.f_locals.get("waiter") is awaited
    # `SimpleQueue.get` is native and has no frame, so look for the queue among what its caller
    # names.
    if not isinstance(awaited, queue.SimpleQueue) or "get" not in frame.f_code.co_names:
        return False
    attributes = getattr(frame.f_locals.get("self"), "__dict__", {})
    named = [x.get(name) for x in (attributes, frame.f_globals) for name in frame.f_code.co_names]
    return any(value is awaited for value in [*frame.f_locals.values(), *named])


def adopt(host: Task, idents: list[int], wake: Callable[[], object]) -> None:
    """Calls `wake`, and schedules whichever of these threads it wakes. host: the current task."""
    scheduler = host.scheduler
    # The number and the thread are placeholders. The thread that accepts puts itself in.
    task = Task(scheduler, MAIN, host.thread, is_lasting=True, is_relaying=True)
    offer = [task]
    INVITED.update(dict.fromkeys(idents, offer))
    try:
        with uncontrolled():
            wake()
        end = perf_counter() + ARRIVAL_SECONDS
        # At the timeout, withdraw the offer. If it is gone, a thread has just taken it, so wait on.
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
    """Takes a pending offer, waits for the first turn, and returns this thread's task.

    A thread that is not invited gets None at once.
    """
    if task := _take(INVITED.get(threading.get_ident(), [])):
        task.thread = threading.current_thread()
        acquire(task.gate)
        if not task.is_released:
            task.scheduler.enter(task)
    return local.task


def release_threads(parked: list[Task]) -> None:
    """Lets the parked threads go on without the scheduler, at the end of the test."""
    for task in parked:
        task.is_released = True
        release(task.gate)
    parked.clear()


def _end_thread(original: Callable[..., Any], thread: threading.Thread) -> None:
    """Passes the turn on when an adopted thread ends, as it has no body of ours that could."""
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
