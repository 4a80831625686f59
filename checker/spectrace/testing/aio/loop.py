"""An asyncio event loop with a virtual clock and no I/O, which runs one turn at a time.

See docs/decisions/0040-virtual-loop.md.
"""

from __future__ import annotations

import asyncio
import sys
import threading
from collections import deque
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, NoReturn, TypeVarTuple

from spectrace.testing.errors import DriverError

Ts = TypeVarTuple("Ts")

# Timers that are closer together than this are due at once, so that 0.1 + 0.2 is not after 0.3.
CLOCK_RESOLUTION = 1e-9


class Incarnation:
    """A process between two crashes. Tasks and callbacks inherit it through their context."""

    def __init__(self, process: Hashable) -> None:
        self.process = process
        self.killed = False


INCARNATION: ContextVar[Incarnation | None] = ContextVar("incarnation", default=None)


class _NoSelector:
    def select(self, timeout: float | None) -> tuple[()]:
        return ()


class VirtualLoop(asyncio.BaseEventLoop):
    """Runs callbacks in the order of asyncio's own loop, but only when `turn` is called."""

    # Private members of BaseEventLoop:
    _ready: deque[asyncio.Handle]
    _scheduled: list[asyncio.TimerHandle]
    _run_once: Callable[[], None]

    def __init__(self) -> None:
        super().__init__()
        self._selector = _NoSelector()
        self._clock_resolution = CLOCK_RESOLUTION
        self.now = 0.0
        self.is_in_turn = False
        # the tasks whose outcome has not been looked at, oldest first
        self.tasks: list[asyncio.Task[Any]] = []
        # what callbacks have raised
        self.errors: list[BaseException] = []
        self._incarnations: dict[Hashable, Incarnation] = {}
        self._has_killed = False
        # callbacks of killed processes, which run only to clean up
        self._parked: list[asyncio.Handle] = []

    def time(self) -> float:
        return self.now

    @property
    def has_ready(self) -> bool:
        """Would a turn run a callback now?"""
        if self._ready:
            return True
        if not self._scheduled:
            return False
        when = self.next_timer()
        return when is not None and when < self.now + CLOCK_RESOLUTION

    @property
    def has_generators(self) -> bool:
        """Has an async generator been started and not been closed?"""
        return bool(self._asyncgens)  # type: ignore[attr-defined]

    def next_timer(self) -> float | None:
        """The time of the earliest timer; None if there is none."""
        if self._scheduled and not self._scheduled[0].cancelled():
            return self._scheduled[0].when()
        pending = (timer.when() for timer in self._scheduled if not timer.cancelled())
        return min(pending, default=None)

    def turn(self) -> None:
        """Runs the callbacks that are ready, but not those that they schedule."""
        if self._has_killed:
            self._park_killed()
        # The clock of a long behaviour can be too large for the resolution to change it.
        self._clock_resolution = max(CLOCK_RESOLUTION, self.now * 2**-50)
        self.is_in_turn = True
        try:
            self._run_once()
        finally:
            self.is_in_turn = False

    def start_at_once(self, coroutine: Any) -> asyncio.Task[Any]:
        """Creates a task and runs it up to its first wait, without running anything else."""
        waiting = len(self._ready)
        task = self.create_task(coroutine)
        if len(self._ready) == waiting + 1 and self.get_task_factory() is None:
            self._ready.pop()._run()
        return task

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        task = super().create_task(coro, **options)
        self.tasks.append(task)
        return task

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """Keeps the errors that asyncio would log, even if the code has installed a handler.

        A plain future whose error nobody wanted is no failure, unlike a task or a `gather`.
        """
        error = context.get("exception")
        is_plain_future = type(context.get("future")) is asyncio.Future
        if error is None or is_plain_future:
            return
        if not isinstance(error, asyncio.CancelledError):
            self.errors.append(error)

    def incarnation(self, process: Hashable) -> Incarnation:
        if process not in self._incarnations:
            self._incarnations[process] = Incarnation(process)
        return self._incarnations[process]

    def kill(self, process: Hashable) -> None:
        """Stops the tasks and timers of a process without running any more of their code."""
        self.incarnation(process).killed = True
        del self._incarnations[process]
        self._has_killed = True
        self._park_killed()
        for timer in self._scheduled:
            if _is_killed(timer):
                timer.cancel()

    def _park_killed(self) -> None:
        for handle in [handle for handle in self._ready if _is_killed(handle)]:
            self._ready.remove(handle)
            self._parked.append(handle)

    def revive(self) -> None:
        """Lets killed tasks run again, so that they can be cancelled."""
        self._has_killed = False
        self._ready.extend(self._parked)
        self._parked.clear()

    @contextmanager
    def as_running_loop(self) -> Iterator[None]:
        """Takes the place of the running loop, such as that of an async test."""
        hooks = sys.get_asyncgen_hooks()
        with without_running_loop():
            self._thread_id: int | None = threading.get_ident()
            sys.set_asyncgen_hooks(
                self._asyncgen_firstiter_hook,  # type: ignore[attr-defined]
                self._asyncgen_finalizer_hook,  # type: ignore[attr-defined]
            )
            asyncio._set_running_loop(self)
            try:
                yield
            finally:
                self._thread_id = None
                sys.set_asyncgen_hooks(*hooks)

    def run_in_executor(self, executor: Any, func: Callable[[*Ts], Any], *args: *Ts) -> Any:
        """Calls the function in the next turn, because a thread would not be reproducible."""
        future = self.create_future()

        def call() -> None:
            if future.cancelled():
                return
            try:
                with without_running_loop():
                    result = func(*args)
            except Exception as error:
                future.set_exception(error)
            else:
                future.set_result(result)

        self.call_soon(call)
        return future

    def add_signal_handler(self, sig: Any, callback: Callable[[*Ts], Any], *args: *Ts) -> None:
        """Does nothing: no signal reaches the code under test."""

    def remove_signal_handler(self, sig: Any) -> bool:
        return False

    def _process_events(self, events: object) -> None:
        pass

    def _write_to_self(self) -> None:
        pass

    def _refuse_io(self, *args: Any, **options: Any) -> NoReturn:
        raise DriverError(
            "the code uses a socket, a pipe or a subprocess through the driver's event loop",
            "give it a stand-in such as `self.gated(...)`, or use `spectrace drive -- COMMAND`",
        )

    add_reader = add_writer = _refuse_io  # type: ignore[assignment]
    getaddrinfo = getnameinfo = _refuse_io
    create_connection = create_server = create_datagram_endpoint = _refuse_io
    create_unix_connection = create_unix_server = connect_accepted_socket = _refuse_io
    connect_read_pipe = connect_write_pipe = subprocess_exec = subprocess_shell = _refuse_io
    sock_accept = sock_connect = sock_recv = sock_recv_into = sock_sendall = _refuse_io


def _is_killed(handle: asyncio.Handle) -> bool:
    incarnation = handle._context.get(INCARNATION)  # type: ignore[attr-defined]
    return incarnation is not None and incarnation.killed


@contextmanager
def without_running_loop() -> Iterator[None]:
    """Hides this thread's running loop and its current task."""
    loop = asyncio._get_running_loop()
    task = None
    if loop is not None:
        task = asyncio.current_task(loop)
        if task is not None:
            asyncio._leave_task(loop, task)
    asyncio._set_running_loop(None)
    try:
        yield
    finally:
        asyncio._set_running_loop(loop)
        if loop is not None and task is not None:
            asyncio._enter_task(loop, task)
