"""Lets a race test switch threads at socket I/O, for any client that is written in Python.

A client that sends `GET n` and then `SET n 1` has a race between these two requests. So the socket
methods and selectors are patched: a thread may be switched out before it sends a request, and it
waits for input in the scheduler instead of in the operating system.

A *scheduled* thread runs only when the scheduler chooses it. There are two kinds of socket:

- An *inner* one has scheduled threads at both ends. Its data is there as soon as it is sent.
- A *channel* leads to another program, which needs real time. To keep schedules repeatable, no
  other thread runs until the answer has come. If that takes much longer than usual, the request is
  taken to wait for a lock in the server, and other threads go on. It is polled again after a
  request that may have released the lock, such as `COMMIT`, and when no thread can run.

Libraries with an *adapter* in clients/ are left alone, since that switches at their calls.

A *schedule* is one run of the test, in which the user's *driver* makes concurrent *calls* of the
code. A wrapper gets the `Task` of the current thread, the original function, and then its
arguments. It uses these parts of the scheduler:

    task.switch(text)    lets other threads run, and then notes `text`, unless None, as a step
    task.wait(ready, timeout, outside)
                         lets others run until `ready()`, or until a timeout in virtual time;
                         `outside` names what may end the wait in real time
    uncontrolled()       is a block without switches, and with real locks and clocks
    run_known(task, f)   calls f, whose writes are not reported as I/O that no patch has seen
"""

from __future__ import annotations

import _socket
import asyncio
import inspect
import re
import select
import selectors
import ssl
import sys
from collections.abc import Callable, Iterable
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import partial
from types import FrameType
from typing import Any

from spectrace.core.interface.reports import Unchecked
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.aio.patches import SharedContext
from spectrace.races.events import CALL, RUNNER, classify_file
from spectrace.races.findings import AS_ONE_STEP
from spectrace.races.native_writes import run_known
from spectrace.races.patching import WRAPPER_DEPTH, Patch, wrapping_all
from spectrace.races.tasks import MAIN, Task, uncontrolled

ANSWER_SECONDS = 0.1  # after which a request is taken to wait
HTTP_SECONDS = 1.0  # the same for an HTTP request
REPLY_SECONDS = 5.0  # for the answer to an adapter's request, before the socket's own timeout
# The next three find a readable text in what is sent. COMMAND keeps passwords out of the report.
# HTTP matches a request line, or the header of an encrypted TLS record, which is all that shows
# when an event loop sends over TLS.
HTTP = re.compile(rb"([A-Z]+ \S+) HTTP/\d|\x17\x03\x03")
SQL = re.compile(
    rb"(?i)(?:select|insert|update|delete|with|begin|start|commit|rollback|set|lock|unlock"
    rb"|replace|merge|call|savepoint|release|create|alter|drop|truncate)\b[\s -~]*"
)
COMMAND = re.compile(rb"(?i)(?!auth|pass|login)[a-z][ -~]{0,80}(?=\r?\n|\Z)")
# The requests that are taken to release no lock, so waiting ones are not polled after them.
KEEPS_LOCKS = re.compile(r"(?i)(select|insert|update|delete|begin|start)(?!.*(unlock|release))")
ADAPTED = {"psycopg", "psycopg2", "redis"}
TOOLS = {"logging", "linecache", "coverage", "bdb"}  # their I/O is no part of what the code does


@dataclass(eq=False)
class Channel:
    """A socket whose other end is not scheduled."""

    socket: Any
    peer: str
    text: str = ""
    """The last request that was readable."""
    is_http: bool = False
    is_asking: bool = False
    """Has a request been sent whose answer the code has not got yet?"""
    event: Task | None = None
    """If an event loop reads the socket: what the scheduler chooses to let the answer arrive."""


class Sockets:
    """The sockets that have been used in one schedule."""

    def __init__(self) -> None:
        self.channels: dict[int, Channel] = {}
        self.inner: dict[int, Any] = {}
        """The sockets whose other end is scheduled, by their descriptors."""
        self.asked: dict[Any, bool] = {}
        """The blocking sockets of adapters that await an answer, and whether that may be late."""
        self.listening: set[object] = set()
        """The ports and paths of scheduled servers."""
        self.readers: dict[Task, Channel | None] = {}
        """The background threads that wait for input from another program."""
        self.releases = 0
        """Counts the answers after which a request that waits may go on."""
        self.slowest = 0.0
        """The seconds of the slowest answer that has come in time."""

    def find_channel(self, socket: Any) -> Channel | None:
        """Classifies a socket. Returns its channel, or None if it is an inner one."""
        fd = socket.fileno()
        if (channel := self.channels.get(fd)) and channel.socket is socket:
            return channel
        self.channels.pop(fd, None)
        own, peer = socket.getsockname(), None
        with suppress(OSError):
            peer = socket.getpeername()
        # A socket without addresses is taken for one end of a `socketpair`.
        if not (own or peer) or {_find_port(own), _find_port(peer)} & self.listening:
            self.inner[fd] = socket
            return None
        self.inner.pop(fd, None)
        name = f"{peer[0]}:{peer[1]}" if isinstance(peer, tuple) else str(peer or "a socket")
        return self.channels.setdefault(fd, Channel(socket, name))

    def list_channels(self, fds: Iterable[int]) -> list[Channel]:
        found = (self.channels.get(fd) for fd in fds)
        return [channel for channel in found if channel and channel.socket.fileno() >= 0]

    def note_answer(self, channel: Channel) -> None:
        """Ends a channel's request. If that may have released a lock, waiting ones are polled
        again."""
        channel.is_asking, channel.event = False, None
        self.releases += not KEEPS_LOCKS.match(channel.text)


def _find_port(address: Any) -> object:
    return address[1] if isinstance(address, tuple) else address


def is_unscheduled() -> bool:
    """Does the I/O of this thread belong to logging, or to a library that has an adapter?"""
    # Walk outwards from the caller of the patched function, up to the module that runs the test.
    frame: FrameType | None = sys._getframe(WRAPPER_DEPTH)
    if frame and str(frame.f_globals.get("__package__")).endswith("races.clients"):
        return True
    is_in_project = False  # a library may call the code back, and that I/O has no adapter
    while frame and (module := str(frame.f_globals.get("__name__"))) != RUNNER:
        package = module.partition(".")[0]
        if package in TOOLS or (package in ADAPTED and not is_in_project):
            return True
        is_in_project = is_in_project or classify_file(frame.f_code.co_filename) == "project"
        frame = frame.f_back
    return False


def is_readable(source: Any, seconds: float = 0) -> bool:
    """Can a socket be read without blocking? A closed one can."""
    with uncontrolled(), suppress(ValueError, OSError):
        if not hasattr(select, "poll"):
            return bool(select.select([source], [], [], seconds)[0])
        poller = select.poll()
        poller.register(source, select.POLLIN)
        return bool(poller.poll(seconds * 1000))
    return True


def await_answer(task: Task, channel: Channel, poll: Callable[[float], object]) -> Any:
    """Waits in real time for as long as an answer usually takes.

    Returns None if it has come, or else a condition for the scheduler to wait for. To keep
    schedules repeatable, that condition polls only at certain times. It does so without waiting if
    no thread can run (`is_idle`) or no request is open. After an answer on any channel that may
    have released a lock, it waits for the usual time once more.

    poll: waits for at most the real seconds that it is given, and says whether there is input.
    """
    scheduler = task.scheduler
    sockets = scheduler.sockets
    seconds = HTTP_SECONDS if channel.is_http else min(ANSWER_SECONDS + 4 * sockets.slowest, 1)
    began = perf_counter()
    if poll(seconds):
        sockets.slowest = max(sockets.slowest, perf_counter() - began)
        return None
    releases, has_come = sockets.releases, False

    def has_answer() -> bool:
        nonlocal releases, has_come
        if not has_come and (task.scheduler.is_idle or not channel.is_asking):
            has_come = bool(poll(0))
        elif not has_come and releases != sockets.releases:
            releases, has_come = sockets.releases, bool(poll(seconds))
        return has_come

    return has_answer


def wait_for_input(
    task: Task, fds: list[int], poll: Callable[[float], object], timeout: float | None
) -> bool:
    """Waits in the scheduler until one of the descriptors has input. False after the timeout.

    If there is no input yet, the wait depends on the socket. For a channel whose input is needed,
    `await_answer` first waits in real time. For an inner socket, or a thread that only listens,
    others run at once, and the scheduler polls without waiting.

    poll: waits for at most the real seconds that it is given, and says whether there is input.
    timeout: in virtual seconds; None for no limit.
    """
    sockets = task.scheduler.sockets
    channel = max(sockets.list_channels(fds), key=lambda each: each.is_asking, default=None)
    # A call, the driver or an open request needs this input. Otherwise the thread only listens, as
    # a client's background reader does, and must not keep virtual time from passing.
    is_needed = task.number == MAIN or CALL.get(None) is not None or (channel and channel.is_asking)
    with uncontrolled():
        ready = None
        if not poll(0):
            ready = await_answer(task, channel, poll) if channel and is_needed else partial(poll, 0)
    if ready is None:
        return not (channel and channel.is_asking and task.is_answer_late(timeout))
    source = f"an answer from {channel.peer}" if channel else "input"
    task.scheduler.moves += 1  # this thread may have done something that another one waits for
    if is_needed:
        task.note(source, is_wait=True)
    is_outside = not sockets.inner.keys() >= set(fds)
    if not is_outside:
        return task.wait_at_most(ready, timeout)
    if not is_needed:
        sockets.readers[task] = channel
    try:
        if is_needed:
            return task.wait_at_most(ready, timeout, outside=source)
        return task.wait(ready, timeout)
    finally:
        sockets.readers.pop(task, None)


def _send(task: Task, original: Callable[..., Any], socket: Any, data: Any, *args: Any) -> Any:
    """Wraps the methods that send: it lets other threads run before the data goes out.

    It does not switch if an event loop wakes itself, or in a function that the driver has declared
    as one step (`is_in_client`), or for I/O that `is_unscheduled`.
    """
    is_wake_up = sys._getframe(2).f_code.co_name == "_write_to_self"  # of an event loop
    # `sendmsg` takes an iterable of buffers, which may be readable only once.
    if original.__name__ == "sendmsg":
        data = [b"".join(data)]
    if not (is_wake_up or task.is_in_client or is_unscheduled()):
        start = memoryview(data[0] if isinstance(data, list) else data)[:1000]
        # A non-blocking send is not counted among the statements that block an event loop.
        if socket.gettimeout() == 0:
            task.scheduler.loops.blocking_steps.pop(task, None)
        _switch_at_request(task, task.scheduler.sockets.find_channel(socket), bytes(start))
    with uncontrolled():
        return run_known(task, original, socket, data, *args)


def _switch_at_request(task: Task, channel: Channel | None, data: bytes) -> None:
    """Switches before data is sent, and notes what stays hidden in an unscheduled server.

    The step is named by the readable part of the data, such as `GET /items` or `COMMIT`. A channel
    is marked as waiting for an answer. `channel` is None for an inner socket.
    """
    http = HTTP.match(data)
    found = http or COMMAND.match(data) or SQL.search(data)
    text = (
        " ".join((http[1] or b"" if http else found[0]).decode("latin-1").split()) if found else ""
    )
    if channel is None:
        task.switch(text or "send")
        return
    if channel.is_http and channel.is_asking:  # the data continues an open HTTP request
        return
    findings, sockets = task.scheduler.findings, task.scheduler.sockets
    if http and any(x.is_http and x.is_asking for x in sockets.list_channels(sockets.channels)):
        findings.add_limit(
            f"sends `{text or 'requests'}` to a server that is not scheduled",
            "the server gets one request at a time, so its races stay hidden: use the framework's "
            f"test client, or start the server in `setup`; {AS_ONE_STEP}",
        )
    elif not http and task.scheduler.has_calls:
        note_server(task, channel.peer)
    channel.is_asking, channel.is_http, channel.text = True, bool(http), text or channel.text
    # Unreadable data is shown as a step only on a channel that has never had a readable request.
    task.switch(text or (None if channel.text else f"send to {channel.peer}"))


def note_server(task: Task, peer: str) -> None:
    """Lists among the report's unchecked things that races inside this server stay hidden."""
    reason = f"each round trip to {peer} is one step, so races within one stay hidden"
    task.scheduler.findings.omit(Unchecked.IO, f"server:{peer}", reason, AS_ONE_STEP)


def _receive(
    task: Task, original: Callable[..., Any], socket: Any, *args: Any, **kwargs: Any
) -> Any:
    """Wraps the methods that receive or accept, so that a thread blocks only in the scheduler.

    - Unscheduled I/O, and a non-blocking socket that is no known channel, are passed through.
      If an adapter has `asked` there, the schedule decides whether the socket times out.
    - A blocking call waits in `wait_for_input`, unless TLS has data in its buffer.
    - A call that need not wait reads at once. But in an event loop, a channel with an open request
      seems to have no data until the scheduler lets the answer arrive (loops.py).
    """
    receive = partial(original, socket, *args, **kwargs)
    timeout, sockets = socket.gettimeout(), task.scheduler.sockets
    if timeout and socket in sockets.asked:
        is_readable(socket, REPLY_SECONDS)
        if sockets.asked.pop(socket) and task.is_answer_late(timeout):
            raise TimeoutError("timed out")
    if (timeout == 0 and socket.fileno() not in sockets.channels) or is_unscheduled():
        return receive()
    channel = sockets.find_channel(socket)
    flags = args[1] if original.__name__ == "recv" and len(args) > 1 else 0
    is_immediate = timeout == 0 or flags & getattr(_socket, "MSG_DONTWAIT", 0)
    if not (is_immediate or (isinstance(socket, ssl.SSLSocket) and socket.pending())):
        if not wait_for_input(task, [socket.fileno()], partial(is_readable, socket), timeout):
            raise TimeoutError("timed out")
    elif channel and channel.is_asking and asyncio._get_running_loop():
        raise BlockingIOError  # the schedule decides when the answer arrives
    result = run_known(task, receive)  # TLS may have to answer
    # The answer has come. Other threads may run before the code uses it.
    if channel and channel.is_asking:
        sockets.note_answer(channel)
        task.switch(None)
    return result


def _listen(task: Task, original: Callable[..., Any], socket: Any, *args: Any) -> None:
    """Wraps `listen`. It notes the port, so that connections to it count as inner sockets."""
    original(socket, *args)
    task.scheduler.sockets.listening.add(_find_port(socket.getsockname()))
    task.scheduler.sockets.find_channel(socket)


def _wait_in(
    task: Task, sources: list[Any], poll: Callable[..., Any], timeout: float | None
) -> Any:
    """Does the work of a `select` or `poll`: waits in the scheduler, and returns what is ready.

    sources: the sockets or descriptors to wait for.
    poll: the original call, as a function of its timeout in seconds.
    """
    if timeout is None or timeout > 0:
        for source in sources:
            if isinstance(source, _socket.socket):
                task.scheduler.sockets.find_channel(source)
        fds = [source if isinstance(source, int) else source.fileno() for source in sources]
        wait_for_input(task, fds, lambda seconds: any(poll(seconds)), timeout)
    with uncontrolled():
        return poll(0)


def _select(task: Task, original: Callable[..., Any], *args: Any) -> Any:
    if is_unscheduled():
        return original(*args)
    # The arguments are the lists for reading, writing and errors, and an optional timeout.
    lists = [list(each) for each in args[:3]]
    return _wait_in(task, lists[0] + lists[1], partial(original, *lists), (*args, None)[3])


def _poll(task: Task, original: Callable[..., Any], poller: Any, timeout: Any = None) -> Any:
    if timeout == 0 or is_unscheduled():
        return original(poller, timeout)
    seconds = None if timeout is None or timeout < 0 else timeout / 1000
    # A poll object does not tell its descriptors, so it is taken to wait for any channel. The -1 is
    # no inner socket, so the wait counts as one for the outside even without channels.
    unknown = [-1, *task.scheduler.sockets.channels]
    return _wait_in(task, unknown, lambda limit: original(poller, limit * 1000), seconds)


def _use_selector(
    task: Task, original: Callable[..., Any], selector: Any, timeout: Any = None
) -> Any:
    """Wraps the `select` of a selector. That of a running event loop is left to loops.py."""
    poll = partial(original, selector)
    loop = asyncio._get_running_loop()
    if getattr(loop, "_selector", None) is selector:
        return task.scheduler.loops.select(task, loop, poll, timeout)
    if is_unscheduled():
        return poll(timeout)
    return _wait_in(task, [key.fileobj for key in selector.get_map().values()], poll, timeout)


def _patch() -> ExitStack:
    kinds = {
        x for x in vars(selectors).values() if isinstance(x, type) and not inspect.isabstract(x)
    }
    wrappers: list[Patch] = [
        (_socket.socket, "send sendall sendto sendmsg", _send),
        (_socket.socket, "recv recv_into recvfrom recvfrom_into recvmsg _accept", _receive),
        (_socket.socket, "listen", _listen),
        (ssl.SSLSocket, "send write", _send),
        (ssl.SSLSocket, "read", _receive),
        (ssl.SSLSocket, "do_handshake unwrap", run_known),
        (select, "select", _select),
        (type(getattr(select, "poll", object)()), "poll", _poll),
        *((kind, "select", _use_selector) for kind in kinds),
    ]
    return wrapping_all(wrappers)


SOCKETS = SharedContext(_patch)
