"""Interrupts a call of the code that `drive` tests if it does not return, so that a hang fails.

A call costs the watched thread only the assignment of its number to `Watchdog.call`. A second
thread polls that. If it sees the same number for too long, it records the stack and raises
`Interrupted` in the watched thread: by a signal in the main thread, and as an asynchronous
exception in any other. It repeats this until the call ends, since the code may catch the exception.
A thread that is stopped in a debugger is left alone.
"""

from __future__ import annotations

import ctypes
import sys
import threading
import traceback
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from types import CodeType, FrameType

from spectrace.core.interface.runtime import WAKE_UP, handle_signal, perf_counter, wake_main_thread
from spectrace.drivers.aio.background import OWN_MARK

POLL_SECONDS = 0.05
DEFER_SECONDS = 5.0  # the longest that `deferring_interrupt` delays an interrupt
DEBUGGERS = ("bdb", "pdb", "_pydevd_bundle")

Stack = list[tuple[CodeType, int]]  # the code and line of each frame, the outermost first


def read_stack(thread_id: int) -> Stack:
    innermost = sys._current_frames().get(thread_id)
    frames = traceback.walk_stack(innermost) if innermost else ()
    return [(frame.f_code, line) for frame, line in frames][::-1]


def summarise_stack(stack: Stack) -> traceback.StackSummary:
    frames = [traceback.FrameSummary(code.co_filename, line, code.co_name) for code, line in stack]
    return traceback.StackSummary.from_list(frames)


class Interrupted(BaseException):
    """Raised in the code that hangs. `except Exception` does not catch it."""


class _Deferral(threading.local):
    end = 0.0
    is_pending = False


_deferral = _Deferral()


@contextmanager
def deferring_interrupt() -> Iterator[None]:
    """Delays an interrupt of the main thread until after this block, unless the block hangs."""
    _deferral.is_pending = False
    _deferral.end = perf_counter() + DEFER_SECONDS
    try:
        yield
    finally:
        _deferral.end = 0.0
    if _deferral.is_pending:
        raise Interrupted


class Watchdog:
    """Watches the thread that enters it. That thread sets `call` around each call that may hang.

    Only the main thread can be interrupted while it blocks in a system call. Other threads are
    interrupted when they next run Python code.
    """

    def __init__(self, seconds: float | None) -> None:
        self.seconds = seconds
        # a number that identifies the running call; 0 between calls
        self.call = 0
        # the number of the last call that ran out of time
        self.late_call = -1
        # where that call was; the code may swallow or replace the exception
        self.late_frames: Stack = []
        self._limit = seconds or 0.0  # the time that a call gets; less after the first hang
        self._slowest = 0.0  # the longest time of a call that has returned in time
        self._stopped = threading.Event()
        self._thread: threading.Thread | None = None
        self._handling = ExitStack()

    def __enter__(self) -> Watchdog:
        if self.seconds is None:
            return self
        watched = threading.current_thread()
        self._handling.enter_context(handle_signal(WAKE_UP, self._on_signal))
        self._stopped.clear()
        self._thread = threading.Thread(target=self._watch, args=[watched], daemon=True)
        setattr(self._thread, OWN_MARK, True)
        self._thread.start()
        return self

    def __exit__(self, *exception: object) -> None:
        self._stopped.set()
        if self._thread is not None:
            self._thread.join()
        self._handling.close()

    def _watch(self, watched: threading.Thread) -> None:
        assert self.seconds is not None
        seen = 0
        since = perf_counter()
        while not self._stopped.wait(POLL_SECONDS):
            call = self.call
            if call != seen or not call:
                if seen and seen != self.late_call:
                    self._slowest = max(self._slowest, perf_counter() - since)
                seen = call
                since = perf_counter()
            elif perf_counter() - since >= self._limit:
                self._interrupt(watched, call)
                # Shrinking repeats the hang many times, so it waits less.
                self._limit = min(self.seconds, max(self.seconds / 20, 10 * self._slowest, 0.25))

    def _interrupt(self, watched: threading.Thread, call: int) -> None:
        assert watched.ident is not None
        if _is_debugged(watched.ident):
            return
        if call != self.late_call:
            self.late_frames = read_stack(watched.ident)
        self.late_call = call
        if watched is threading.main_thread():
            wake_main_thread()
        else:
            ctypes.pythonapi.PyThreadState_SetAsyncExc(
                ctypes.c_ulong(watched.ident), ctypes.py_object(Interrupted)
            )

    def _on_signal(self, number: int, frame: FrameType | None) -> None:
        # The call may have ended between the decision to interrupt it and the signal.
        if self.call == self.late_call:
            if perf_counter() >= _deferral.end:
                raise Interrupted
            _deferral.is_pending = True


def _is_debugged(thread_id: int) -> bool:
    """Is the thread stopped in a debugger?"""
    frame = sys._current_frames().get(thread_id)
    if frame is None:
        return False
    modules = (outer.f_globals.get("__name__", "") for outer, _ in traceback.walk_stack(frame))
    return any(name.partition(".")[0] in DEBUGGERS for name in modules)
