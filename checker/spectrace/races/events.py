"""Finds out on whose behalf a thread acts: for which call, and at which line of the application.

A race test overlaps *calls* of the code, each made by a *caller* thread. Its report shows the
*events* of a schedule, such as queries and locks, in one column for each caller.

The innermost frame of a query is in psycopg, called by SQLAlchemy, called by a view, which FastAPI
runs in a worker thread. The report needs the view's line, in the column of the caller whose request
it serves. The line is on the stack. The caller is in the context variable `CALL`, since frameworks
pass those on to their workers.
"""

from __future__ import annotations

import math
import os
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import cache
from itertools import islice
from types import FrameType
from typing import NamedTuple

from spectrace.drivers.result import STANDARD_FOLDER
from spectrace.races.schedules import Event, Frame, Kind, Origin, Place


@dataclass(eq=False)
class CallContext:
    """What the threads and tasks that work for one call have in common."""

    events: list[Event]
    """The events of the whole schedule, which all calls share."""
    thread: int
    """The number of the caller."""
    action: str = ""
    has_request: bool = False
    responded_at: int = 0
    """The position in `events` at which its last response was complete."""
    served_at: int = 0
    """The position at which work after a response has ended."""
    is_late: bool = False
    """Is work after the response expected now, and not yet offered to be delayed?"""
    attributes: dict[tuple[object, str], object] = field(default_factory=dict)
    """The call's own values for the attributes of test clients (clients/web_requests.py)."""
    opened: ExitStack | None = None
    """What is closed when it ends. Most calls have nothing, and a stack is slow to make."""

    def open_stack(self) -> ExitStack:
        self.opened = self.opened or ExitStack()
        return self.opened


CALL: ContextVar[CallContext] = ContextVar("call")
AWAITED_AT: ContextVar[Origin] = ContextVar("awaited_at", default=())
"""The line of async code for which a thread works."""
HIDDEN = -1  # in place of a caller, for events that no report shows

# A report shows the line that has called these, not their own. Threads switch in them, too.
FRAMEWORKS = {
    *("django", "asgiref", "flask", "werkzeug", "fastapi", "starlette", "anyio", "uvicorn"),
    *("httpx", "httpx2", "httpcore", "requests", "urllib3", "sqlalchemy", "flask_sqlalchemy"),
    *("sqlmodel", "psycopg", "psycopg2", "psycopg_pool", "asyncpg", "aiosqlite", "redis"),
}
# These take their timeouts from the user, so only a length that they have by default is intended.
CLIENTS = {"asyncpg", "psycopg_pool", "sqlalchemy", "redis", "httpcore", "requests", "urllib3"}
DEFAULT_SECONDS = {  # by the function that sets the timer, or else by its package
    "asyncpg.connect": 60,
    "asyncpg.close": 60,
    "asyncpg._set_entry_timeout": 300,
    "asyncpg._setup_inactive_callback": 300,
    "redis.get_connection": 20,
    "psycopg_pool": 30,
    "sqlalchemy": 30,
    "httpcore": 5,
}
# The frames outside this module have called `drive`: a test, pytest, coverage.py or a debugger.
RUNNER = f"{__package__}.threads"
# The frames outside these modules have started a request or a job, and are not a part of it.
BOUNDARIES = (f"{__package__}.clients.web_requests", "asgiref.sync", RUNNER)
OWN_PACKAGE = os.path.join(sys.modules["spectrace"].__path__[0], "")


def make_event(thread: int, kind: Kind, text: str, place: Place | None, is_wait: bool) -> Event:
    """Makes an event with its caller and its lines. The thread or task that acts must call this."""
    call = CALL.get(None)
    origin = (place and _make_own_origin(place)) or find_origin(sys._getframe(1))
    return Event(call.thread if call else thread, kind, text, place, origin, is_wait)


@cache
def _make_own_origin(place: Place) -> Origin:
    """Returns a place in the user's project as its own origin, which saves reading the stack.

    For a place in a library, the result is empty.
    """
    return (Frame(*place, ""),) if classify_file(place.file) == "project" else ()


make_place = cache(Place)  # each switch needs one, and to look it up is faster than to make it


def find_origin(innermost: FrameType | None) -> Origin:
    """Returns the lines that a report shows for an event, the outermost first.

    They are the innermost run of frames in the user's project, and then the innermost frame of an
    installed library that is no framework. A `with` block's machinery does not end that run.
    """
    own: Origin = ()
    installed: Origin = ()
    for frame in _walk_outwards(innermost):
        code = frame.f_code
        kind = classify_file(code.co_filename)
        if kind == "project":
            own = (Frame(code.co_filename, frame.f_lineno, code.co_name), *own)
        elif own and code.co_name not in ("__enter__", "__exit__", "__aenter__", "__aexit__"):
            break
        elif kind == "installed":
            installed = installed or (Frame(code.co_filename, frame.f_lineno, code.co_name),)
        elif frame.f_globals.get("__name__") in BOUNDARIES:
            break
    return (own or AWAITED_AT.get()) + installed


class Timeout(NamedTuple):
    """What identifies a timeout across schedules."""

    places: tuple[Place, ...]
    """The line that has set it, and then that line's caller, since a helper may set many."""
    seconds: float
    """Rounded to one digit, since the code may compute them from a clock."""
    is_long: bool
    """Is it beyond the patience?"""
    is_default: bool
    """Does a framework or a client have it without being told?"""


def identify_timeout(seconds: float, patience: float) -> Timeout:
    """Returns the timeout that the running code is setting."""
    outwards = _walk_outwards(sys._getframe(1))
    frames = list(islice((x for x in outwards if not _is_plumbing(x.f_code.co_filename)), 6))
    places = tuple(Place(x.f_code.co_filename, x.f_lineno) for x in frames[:2])
    is_default = bool(frames) and _is_default(frames, seconds)
    return Timeout(places, float(f"{seconds:.1g}"), seconds >= patience, is_default)


def _is_default(frames: list[FrameType], seconds: float) -> bool:
    """Is the timeout that the first of these frames sets none of the user's?"""
    package = find_package(frames[0].f_code.co_filename)
    names = [frame.f_code.co_name for frame in frames]
    is_worker = package == "psycopg_pool" and {"getconn", "_connect"}.isdisjoint(names)
    if package not in CLIENTS or is_worker:
        return package in FRAMEWORKS
    of_redis_8 = getattr(sys.modules.get(f"{package}._defaults"), "DEFAULT_SOCKET_TIMEOUT", 0)
    default = DEFAULT_SECONDS.get(f"{package}.{names[0]}", DEFAULT_SECONDS.get(package, of_redis_8))
    # Only a pool computes what is left of its timeout from a clock.
    return math.isclose(seconds, default, rel_tol=0.02 if default == 30 else 1e-4)


@cache
def _is_plumbing(file: str) -> bool:
    is_own = file.startswith(OWN_PACKAGE)
    return is_own or is_standard(file) or find_package(file) in ("anyio", "async_timeout")


def _walk_outwards(frame: FrameType | None) -> Iterator[FrameType]:
    """Yields a frame and its callers, and then those of the parent greenlet.

    The async sessions of SQLAlchemy work in a greenlet, which has a stack of its own.
    """
    module = sys.modules.get("greenlet")
    parent = module.getcurrent().parent if module and hasattr(module, "getcurrent") else None
    for current in (frame, parent.gr_frame if parent else None):
        while current:
            yield current
            current = current.f_back


@cache
def classify_file(file: str) -> str:
    """Returns "project", "installed", or "framework", which includes Python and spectrace."""
    if file.startswith((OWN_PACKAGE, "<frozen", "<string>", "<sqlalchemy")):
        return "framework"
    for folder in ("site-packages", "dist-packages"):
        _, found, inside = file.rpartition(folder + os.sep)
        if found:
            return "framework" if inside.partition(os.sep)[0] in FRAMEWORKS else "installed"
    return "framework" if file.startswith(STANDARD_FOLDER) else "project"


@cache
def is_standard(file: str) -> bool:
    """Is it a file of the standard library?"""
    return file.startswith((STANDARD_FOLDER, "<frozen")) and "-packages" not in file


@cache
def find_package(file: str) -> str | None:
    """Returns the top-level package of a library's file; None for the user's project."""
    for folder in (f"site-packages{os.sep}", f"dist-packages{os.sep}", STANDARD_FOLDER):
        if folder in file:
            return file.rpartition(folder)[2].partition(os.sep)[0].removesuffix(".py")
    return None
