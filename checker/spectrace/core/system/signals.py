"""Portable handling of Ctrl-C, of termination, and of timers that interrupt the main thread.

ALARM is the signal of a timer for real time, and CPU_ALARM of one for CPU time. WAKE_UP lets
another thread interrupt the main thread, and HANG_UP asks the process to end.

Windows has no signals for timers. There Python simulates signals that are otherwise unused.
"""

from __future__ import annotations

import os
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext, suppress
from functools import partial
from signal import SIGINT as SIGINT
from signal import SIGTERM as SIGTERM
from signal import default_int_handler as default_int_handler
from signal import getsignal as getsignal
from time import process_time, sleep
from types import FrameType

from spectrace.core.system.clocks import perf_counter

if sys.platform == "win32":
    from spectrace.core.system import windows

    ALARM = signal.SIGFPE
    CPU_ALARM = WAKE_UP = signal.SIGABRT
    HANG_UP = signal.SIGBREAK
else:
    ALARM = signal.SIGALRM
    CPU_ALARM = signal.SIGVTALRM
    WAKE_UP = signal.SIGURG  # it is ignored by default, so a late one is harmless
    HANG_UP = signal.SIGHUP

ECHO_TIME = 0.25  # seconds in which a further signal repeats the first

_held_interrupts: list[int] = []


def is_main_thread() -> bool:
    return threading.current_thread() is threading.main_thread()


def raises_at_interrupt() -> bool:
    """Would Ctrl-C raise KeyboardInterrupt in this thread?"""
    return is_main_thread() and getsignal(SIGINT) is default_int_handler


@contextmanager
def handle_signal(number: int, handler: Callable[..., object]) -> Iterator[None]:
    """Handles a signal in the block. Only the main thread can; in others this does nothing."""
    if not is_main_thread():
        yield
        return
    before = signal.signal(number, handler)
    try:
        yield
    finally:
        signal.signal(number, before or signal.SIG_DFL)  # None: it was not set from Python


@contextmanager
def heeding_interrupts() -> Iterator[None]:
    """Lets Ctrl-C end a block within a search, whose own handler would only note it.

    A handler of the calling program stays, as it would otherwise miss the signal.
    """
    is_own = _is_own(getsignal(SIGINT))
    with handle_signal(SIGINT, default_int_handler) if is_own else nullcontext():
        yield


def _is_own(handler: object) -> bool:
    return str(getattr(handler, "__module__", "")).startswith("spectrace.")


@contextmanager
def holding_termination() -> Iterator[Callable[[], object]]:
    """Delays Ctrl-C and SIGTERM on POSIX. A fork, which never leaves the block, calls the value."""
    before = signal.pthread_sigmask(signal.SIG_BLOCK, ())
    release = partial(signal.pthread_sigmask, signal.SIG_SETMASK, before)
    try:
        signal.pthread_sigmask(signal.SIG_BLOCK, {SIGINT, SIGTERM})
        yield release
    finally:
        release()


def leave_parent_signals() -> None:
    """Lets Ctrl-C and SIGTERM kill a fork, and keeps its signals from reaching its parent.

    With the inherited handlers, the fork would answer with an interrupted result.
    """
    signal.set_wakeup_fd(-1)
    for number in (SIGINT, SIGTERM):
        if callable(getsignal(number)):
            restore_default(number)


def keep_exit_codes() -> None:
    """Undoes an inherited choice to ignore SIGCHLD, by which children have no exit codes."""
    if sys.platform != "win32":  # pragma: no branch (Windows)
        restore_default(signal.SIGCHLD)


@contextmanager
def before_termination(clean_up: Callable[[], None]) -> Iterator[None]:
    """Calls `clean_up` before SIGTERM or HANG_UP ends the process within the block.

    A signal that the program handles itself is left alone.
    """
    owner = os.getpid()

    def terminate(number: int, _: object) -> None:
        if os.getpid() == owner:  # a fork inherits the handler, but must not clean up
            clean_up()
        restore_default(number)
        signal.raise_signal(number)

    with ExitStack() as handlers:
        for number in (SIGTERM, HANG_UP):
            if getsignal(number) is signal.SIG_DFL:
                handlers.enter_context(handle_signal(number, terminate))
        yield


@contextmanager
def terminating_as_interrupt() -> Iterator[None]:
    """Makes SIGTERM act like Ctrl-C within the block, so that a command reports what it knows."""
    if getsignal(SIGTERM) is not signal.SIG_DFL or not is_main_thread():
        yield
        return
    with ExitStack() as handlers:
        # A script's background job ignores Ctrl-C. It still does, but needs the handlers.
        if getsignal(SIGINT) is signal.SIG_IGN and sys.platform != "win32":
            hold_interrupts()
            handlers.callback(release_interrupts)
            handlers.enter_context(handle_signal(SIGINT, default_int_handler))
        # In Python 3.15, `enter_context` would import `inspect`, which slows down every start.
        with handle_signal(SIGTERM, _Termination()):
            yield


class _Termination:
    """Passes SIGTERM to the handler that Ctrl-C has at that moment."""

    echo_ends = 0.0  # until the first signal

    def __call__(self, _: int, frame: FrameType | None) -> None:
        # `timeout` signals the process, and again its group. That is not Ctrl-C pressed twice.
        if perf_counter() > self.echo_ends and callable(handler := getsignal(SIGINT)):
            self.echo_ends = perf_counter() + ECHO_TIME
            handler(SIGINT, frame)


def was_terminated() -> bool:
    """Has SIGTERM come? Unlike Ctrl-C, it is not repeated if further work begins."""
    return isinstance(handler := getsignal(SIGTERM), _Termination) and handler.echo_ends > 0


def has_interrupt(numbers: bytes) -> bool:
    """Does one of the signals that `reporting_signals` has written act like Ctrl-C?"""
    is_terminated = SIGTERM in numbers and isinstance(getsignal(SIGTERM), _Termination)
    return is_terminated or SIGINT in numbers


def restore_default(number: int) -> None:
    signal.signal(number, signal.SIG_DFL)


def ignore_interrupts() -> None:
    signal.signal(SIGINT, signal.SIG_IGN)


def ignore_next_interrupt() -> None:
    signal.signal(SIGINT, lambda *_: signal.signal(SIGINT, default_int_handler))


def hold_interrupts() -> None:
    """Delays Ctrl-C until `release_interrupts`."""
    if sys.platform == "win32":
        signal.signal(SIGINT, _hold)
    else:
        signal.pthread_sigmask(signal.SIG_BLOCK, {SIGINT})


def _hold(number: int, _: object) -> None:
    _held_interrupts.append(number)


def release_interrupts() -> None:
    if sys.platform != "win32":
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {SIGINT})
    elif getsignal(SIGINT) is _hold:
        signal.signal(SIGINT, default_int_handler)
        if _held_interrupts:
            raise KeyboardInterrupt


@contextmanager
def reporting_signals(reader: int, writer: int) -> Iterator[Callable[[], bytes]]:
    """Writes the number of each signal to a pipe at once, even while the main thread is in C.

    Yields the function that reads them. It passes them on to the pipe that had this role before,
    by which an event loop learns of its signals. So the pipe must be read to its end.
    """

    def read() -> bytes:
        numbers = os.read(reader, 64)
        # On Windows it can be a socket, but no event loop has handlers there.
        if sys.platform != "win32":  # pragma: no branch (Windows)
            with suppress(OSError):  # there is none, or it is full
                os.write(before, numbers.replace(b"\0", b""))
        return numbers

    before = signal.set_wakeup_fd(writer, warn_on_full_buffer=False)
    try:
        yield read
    finally:
        signal.set_wakeup_fd(before)


def wake_main_thread() -> None:
    """Sends WAKE_UP to the main thread. On Windows it ends a sleep, but no other blocking call."""
    if sys.platform == "win32":
        windows.signal_main_thread(WAKE_UP)
    else:
        signal.pthread_kill(threading.main_thread().ident or 0, WAKE_UP)


def set_timer(alarm: int, delay: float, interval: float = 0.0) -> None:
    """Sends ALARM or CPU_ALARM after a delay (0: never), and then at intervals.

    CPU_ALARM counts CPU time, except on Windows.
    """
    if sys.platform == "win32":
        windows.set_timer(alarm, delay, interval)
    else:
        signal.setitimer(_choose_timer(alarm), delay, interval)


def _choose_timer(alarm: int) -> int:
    return signal.ITIMER_REAL if alarm == ALARM else signal.ITIMER_VIRTUAL


@contextmanager
def borrowing_alarm(handler: Callable[..., object], alarm: int = ALARM) -> Iterator[None]:
    """Handles an alarm in the block, and then restores the timer of the calling program."""
    clock = perf_counter if alarm == ALARM else process_time
    started = clock()
    is_foreign = sys.platform != "win32" and getsignal(alarm) is not handler
    delay, interval = signal.getitimer(_choose_timer(alarm)) if is_foreign else (0.0, 0.0)
    try:
        with handle_signal(alarm, handler):
            yield
    finally:
        if delay:
            set_timer(alarm, max(delay - (clock() - started), 0.001), interval)


@contextmanager
def ticking(handler: Callable[..., object], seconds: float) -> Iterator[None]:
    """Calls a handler at intervals of CPU time within the block. Only for the main thread."""
    with borrowing_alarm(handler, CPU_ALARM):
        try:
            set_timer(CPU_ALARM, seconds, seconds)
            yield
        finally:
            set_timer(CPU_ALARM, 0)


@contextmanager
def end_on_signal() -> Iterator[None]:
    """Makes Ctrl-C, SIGTERM and SIGHUP end only this block, not the process.

    Signals in quick succession count as one: `timeout` sends its signal to the process, and again
    to its group. The calling program's own handler for SIGTERM or SIGHUP is called too.
    """
    has_ended = False
    before = {number: getsignal(number) for number in (SIGTERM, HANG_UP)}

    def end(number: signal.Signals, frame: FrameType | None) -> None:
        nonlocal has_ended
        if callable(handler := before.get(number)) and not _is_own(handler):
            handler(number, frame)
        if not has_ended:
            has_ended = True
            raise KeyboardInterrupt

    with ExitStack() as handlers:
        # SIGINT is included only if it has Python's default handler.
        for number in (SIGTERM, HANG_UP, *[SIGINT] * raises_at_interrupt()):
            if getsignal(number) is not signal.SIG_IGN:  # as under nohup
                handlers.enter_context(handle_signal(number, end))
        with suppress(KeyboardInterrupt):
            yield
        if has_ended:
            sleep(ECHO_TIME)
