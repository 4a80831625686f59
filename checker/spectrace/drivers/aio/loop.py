"""An asyncio event loop with a virtual clock and no I/O, which runs one turn at a time.

`drive` runs the code under test on it, so that the steps of the spec decide what happens when, and
a failure can be repeated. A *turn* runs the callbacks that are ready. The loop keeps its callbacks
itself, and uses of asyncio only what that exports for other event loops.

A process of the spec may crash. Tasks and timers inherit an `Incarnation` of their process through
a context variable. `kill` cancels its timers, and *parks* its callbacks, so that not even a
`finally` block runs. Only the clean-up after the test revives them.

Existing loops do not fit. A step must decide when time passes, run a single turn, and know whether
anything is ready. The clocks of async-solipsism and looptime jump whenever the loop is idle, so
every timeout would fire before the next step. Also, the first is under the GPL, and the second
opens sockets for each loop, while a run needs thousands of loops a second.
"""

from __future__ import annotations

import asyncio
import heapq
import itertools
import math
import sys
from collections import deque
from collections.abc import Callable, Hashable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from contextvars import Context, ContextVar, copy_context
from time import monotonic
from types import FrameType
from typing import Any, NoReturn, TypeVarTuple
from weakref import WeakSet

from spectrace.drivers.aio.file_clock import sleep
from spectrace.drivers.errors import DriverError

Ts = TypeVarTuple("Ts")

# Timers that are closer together than this are due at once, so that 0.1 + 0.2 is not after 0.3.
CLOCK_RESOLUTION = 1e-9
CLOCK_USERS = ("asyncio", "logging")  # they read the clock for purposes of their own


class Incarnation:
    """A process between two crashes. Tasks and callbacks inherit it through their context."""

    def __init__(self, process: Hashable) -> None:
        self.process = process
        self.killed = False


# The incarnation to which the running code belongs; None for code outside any process.
INCARNATION: ContextVar[Incarnation | None] = ContextVar("incarnation", default=None)


class _Callback(asyncio.Handle):
    """A handle that keeps its call in attributes of its own, since those of asyncio are private."""

    __slots__ = ("args", "context", "function")
    function: Callable[..., object]
    args: tuple[Any, ...]
    context: Context


class Timer(asyncio.TimerHandle):
    __slots__ = ("args", "context", "due", "function", "number", "shown")
    number: int
    due: float  # to compare with the loop's `now`
    shown: float  # the same time on the code's clock
    function: Callable[..., object]
    args: tuple[Any, ...]
    context: Context

    def when(self) -> float:
        return self.shown


class _ExecutorFuture(asyncio.Future[Any]):
    """The future of `run_in_executor`. Unlike a plain future's, its error has to be retrieved."""


class VirtualLoop(asyncio.BaseEventLoop):
    """Runs callbacks in the order of asyncio's own loop, but only when `turn` is called.

    on_error: gets what asyncio would log, even if the code has installed a handler.
    """

    _is_current = False
    uses_real_time = False  # to see whether a failure repeats without skipped time

    def __init__(self, on_error: Callable[[dict[str, Any]], None]) -> None:
        super().__init__()
        self.on_error = on_error
        self.now = 0.0
        self.reading_time = 0.0
        """How far each reading moves the code's clock. On a real one no two are equal, and a timer
        is never exactly on time."""
        self.drift = 0.0  # the sum of those, by which the code's clock is ahead of `now`
        self.origin = 0.0
        """What the code's clock shows beyond `now` and `drift`. With 0, it ignores real time."""
        self.lead = 0.0  # by which the code's threads are ahead of the real clock
        self.is_read_in_thread = False
        self.skipping: Callable[[], AbstractContextManager[None]] = nullcontext
        """What clocks outside Python do before and after time is skipped."""
        self.share_time: Callable[[], object] = bool  # tells them of any other change
        self.is_in_turn = False
        # the tasks and calls of executors whose outcome has not been looked at, oldest first
        self.tasks: list[asyncio.Future[Any]] = []
        self.has_killed = False  # was a process killed, so that callbacks may have to be parked?
        self.callbacks: deque[_Callback | Timer] = deque()  # those that are ready
        self.timers: list[Timer] = []  # a heap
        self.polled: dict[Callable[[], object], _Callback | Timer] = {}  # see `call_when_polled`
        self.refusal: DriverError | None = None  # the first one, since the code may catch it
        self.deliver: Callable[[], bool] = bool  # ends a wait for the network, if it returns true
        self._timer_numbers = itertools.count()
        self._generators: WeakSet[Any] | None = None
        self._incarnations: dict[Hashable, Incarnation] = {}
        # callbacks of killed processes, which run only to clean up
        self._parked: list[_Callback | Timer] = []

    def time(self) -> float:
        return self.read_clock(sys._getframe(1))

    def read_clock(self, caller: FrameType) -> float:
        if self.origin:  # it falls behind neither the real clock nor that of a thread
            self.origin = max(self.origin, monotonic() + self.lead - self.now - self.drift)
        if is_reader(caller):
            self.drift += self.reading_time
            self.share_time()
        return self.origin + self.now + self.drift

    def peek_clock(self) -> float:
        """The time of a clock with an origin. It changes nothing, so any thread may ask."""
        return max(self.origin + self.now + self.drift, monotonic() + self.lead)

    def read_in_thread(self) -> float:
        """A thread really waits, so its clock runs by itself. It only catches up with the loop."""
        real = monotonic()
        least = self.origin + self.now + self.drift + self.reading_time  # despite any rounding
        self.lead = max(self.lead, least - real)
        self.share_time()
        return real + self.lead

    def skip_to(self, now: float) -> None:
        if self.uses_real_time:
            sleep(max(0, now - self.now))
        with self.skipping():
            self.now = now

    def is_running(self) -> bool:
        return self._is_current

    def call_soon(
        self, callback: Callable[[*Ts], object], *args: *Ts, context: Context | None = None
    ) -> asyncio.Handle:
        context = copy_context() if context is None else context
        handle = _Callback(callback, args, self, context)
        self._fill(handle, callback, args, context)
        self.callbacks.append(handle)
        return handle

    call_soon_threadsafe = call_soon

    def call_when_polled(self, callback: Callable[[], object]) -> None:
        """Calls it once in the next turn, in the place of I/O: after callbacks, before timers."""
        self.call_soon(callback)
        self.polled.setdefault(callback, self.callbacks.pop())

    def call_at(
        self,
        when: float,
        callback: Callable[[*Ts], object],
        *args: *Ts,
        context: Context | None = None,
    ) -> asyncio.TimerHandle:
        context = copy_context() if context is None else context
        # How a sum with the origin is rounded must not decide the order of two timers.
        due = round(when - self.origin - self.drift, 6) if self.origin else when - self.drift
        timer = Timer(due, callback, args, self, context)
        self._fill(timer, callback, args, context)
        timer.due, timer.shown = due, when
        timer.number = next(self._timer_numbers)
        if when != math.inf:
            heapq.heappush(self.timers, timer)
        return timer

    def _fill(self, handle: _Callback | Timer, function: Any, args: Any, context: Context) -> None:
        if self.is_closed():
            raise RuntimeError("Event loop is closed")
        handle.function = function
        handle.args = args
        handle.context = context

    def close(self) -> None:
        super().close()
        self.callbacks.clear()
        self.timers.clear()
        self.polled.clear()
        self.tasks.clear()
        self.deliver = bool

    @property
    def has_ready(self) -> bool:
        """Would a turn run a callback now?"""
        if self.callbacks or self.polled:
            return True
        if not self.timers:
            return False
        when = self.next_timer()
        return when is not None and when < self.now + CLOCK_RESOLUTION

    @property
    def has_generators(self) -> bool:
        """Has an async generator been started and not been closed?"""
        return bool(self._generators)

    def next_timer(self) -> float | None:
        """The time of the earliest timer; None if there is none."""
        if self.timers and not self.timers[0].cancelled():
            return self.timers[0].due
        pending = (timer.due for timer in self.timers if not timer.cancelled())
        return min(pending, default=None)

    def turn(self) -> None:
        """Runs the callbacks that are ready, but not those that they schedule."""
        if self.polled:
            self.callbacks.extend(self.polled.values())
            self.polled.clear()
        if self.has_killed:
            self._park_killed()
        if self.timers:
            self._take_due_timers()
        callbacks = self.callbacks
        self.is_in_turn = True
        try:
            for _ in range(len(callbacks)):
                if callbacks:  # one may have killed a process, which takes others off the queue
                    self._run(callbacks.popleft())
        finally:
            self.is_in_turn = False

    def _take_due_timers(self) -> None:
        timers = self.timers
        while timers and timers[0].cancelled():
            heapq.heappop(timers)
        # The clock of a long behaviour can be too large for the resolution to change it.
        end = self.now + max(CLOCK_RESOLUTION, self.now * 2**-50)
        due = []
        while timers and timers[0].due < end:
            due.append(heapq.heappop(timers))
        if self.reading_time:  # on a real clock, the later of two equal sleeps ends later
            due.sort(key=lambda timer: (round(timer.due, 8), timer.number))
        self.callbacks.extend(due)

    def _run(self, handle: _Callback | Timer) -> None:
        if handle.cancelled():
            return
        try:
            handle.context.run(handle.function, *handle.args)
        except SystemExit, KeyboardInterrupt:
            raise
        except BaseException as error:
            self.on_error({"exception": error})
        task = getattr(handle.function, "__self__", None)
        if isinstance(task, asyncio.Task) and task.done() and task not in self.tasks:
            self.tasks.append(task)  # made by `asyncio.Task(...)`, which bypasses `create_task`

    def start_at_once(self, coroutine: Any) -> asyncio.Task[Any]:
        """Creates a task and runs it up to its first wait, without running anything else."""
        waiting = len(self.callbacks)
        task = self.create_task(coroutine)
        # The new callback is the task's first step, unless the code has its own task factory.
        if len(self.callbacks) == waiting + 1 and self.get_task_factory() is None:
            self._run(self.callbacks.pop())
        return task

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        task = super().create_task(coro, **options)
        self.tasks.append(task)
        return task

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        self.on_error(context)

    def incarnation(self, process: Hashable) -> Incarnation:
        if process not in self._incarnations:
            self._incarnations[process] = Incarnation(process)
        return self._incarnations[process]

    def kill(self, process: Hashable) -> None:
        """Stops the tasks and timers of a process without running any more of their code."""
        self.incarnation(process).killed = True
        del self._incarnations[process]
        self.has_killed = True
        self._park_killed()
        for timer in self.timers:
            if _is_killed(timer):
                timer.cancel()

    def _park_killed(self) -> None:
        for handle in [handle for handle in self.callbacks if _is_killed(handle)]:
            self.callbacks.remove(handle)
            self._parked.append(handle)

    def revive(self) -> None:
        """Lets killed tasks run again, so that they can be cancelled."""
        self.has_killed = False
        self.callbacks.extend(self._parked)
        self._parked.clear()

    @contextmanager
    def as_running_loop(self) -> Iterator[None]:
        """Takes the place of the running loop, such as that of an async test."""
        hooks = sys.get_asyncgen_hooks()
        with without_running_loop():
            self._is_current = True
            sys.set_asyncgen_hooks(self._add_generator, self._close_generator)
            asyncio._set_running_loop(self)
            try:
                yield
            finally:
                self._is_current = False
                sys.set_asyncgen_hooks(*hooks)

    def _add_generator(self, generator: Any) -> None:
        if self._generators is None:
            self._generators = WeakSet()
        self._generators.add(generator)

    def _close_generator(self, generator: Any) -> None:
        if not self.is_closed():
            self.call_soon(self.create_task, generator.aclose())

    def close_generators(self) -> None:
        generators, self._generators = self._generators, None
        for generator in list(generators or ()):
            self.create_task(generator.aclose())

    def run_in_executor(self, executor: Any, func: Callable[[*Ts], Any], *args: *Ts) -> Any:
        """Calls the function in the next turn, because a thread would not be reproducible."""
        future = _ExecutorFuture(loop=self)
        self.tasks.append(future)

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

    def _stop_serving(self, sock: Any) -> None:
        """What `asyncio.Server.close` calls."""
        sock.close()

    def refuse(self, text: str, hint: str) -> NoReturn:
        self.refusal = self.refusal or DriverError(text, hint)
        raise DriverError(text, hint)

    def _refuse_io(self, *args: Any, **options: Any) -> NoReturn:
        self.refuse(
            "the code uses a socket, a pipe or a subprocess through the driver's event loop",
            "give it a stand-in such as `self.gated(...)`, or for a TCP client "
            "`self.network.listen(...)`, or use `spectrace drive -- COMMAND`; "
            "with `threads`, name its async functions in `clients`",
        )

    add_reader = add_writer = _refuse_io  # type: ignore[assignment]
    getaddrinfo = getnameinfo = _refuse_io
    create_connection = create_server = create_datagram_endpoint = _refuse_io
    create_unix_connection = create_unix_server = connect_accepted_socket = _refuse_io
    connect_read_pipe = connect_write_pipe = subprocess_exec = subprocess_shell = _refuse_io
    sock_accept = sock_connect = sock_recv = sock_recv_into = sock_sendall = _refuse_io
    sock_recvfrom = sock_recvfrom_into = sock_sendto = sock_sendfile = sendfile = _refuse_io
    remove_reader = remove_writer = start_tls = _refuse_io


def is_reader(caller: FrameType) -> bool:
    """Does this function read a clock for the code under test?"""
    return caller.f_globals.get("__name__", "").partition(".")[0] not in CLOCK_USERS


def _is_killed(handle: _Callback | Timer) -> bool:
    incarnation = handle.context.get(INCARNATION)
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
