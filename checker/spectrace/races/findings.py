"""What a race test learns about the code across its schedules, above all what it cannot control.

A race test runs calls in many interleavings (schedules), and switches threads at patched
functions. Those report here, and runner.py draws the verdict from it. A *limit*, such as the use of
`mmap`, is something that cannot be scheduled, and makes the test inconclusive. An entry of
`not_checked` is a smaller gap, with which a pass still says something.

Some findings change how later schedules run. For example, sleeps are normally skipped, but that
does not move a server's clock. So once a statement such as `SETEX` or `expires < now()` was seen,
sleeps take real time, up to REAL_SECONDS in all.

The *patience* is the number of virtual seconds after which a wait counts as lasting for good.
__init__.py defines the other terms.
"""

from __future__ import annotations

import os
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cache
from types import CodeType
from typing import Any, NamedTuple

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.drivers.aio.server_time import REAL_SECONDS, ServerClock
from spectrace.drivers.result import shorten_path
from spectrace.races.events import CALL, Timeout, classify_file, find_package
from spectrace.races.schedules import SWITCHES, Event, Kind, Origin, Place
from spectrace.races.tasks import MIN_DELAY, Task, local

# Their locks and queues only pass a call from thread to thread, so no switch there shows anything.
RELAYS = {"asyncio", "anyio", "asgiref", "starlette", "fastapi", "aiosqlite", "http"}
# Below a web request, their locks guard only their own pools and caches.
BELOW_REQUESTS = {"sqlalchemy", "psycopg_pool", "flask", "werkzeug", "jinja2", "httpx", "httpx2"}
MAX_QUOTED = 60  # characters of a statement
AS_ONE_STEP = (
    "if each use is atomic, name the function that makes it in `clients`, with `switch_at`"
)


class Limit(NamedTuple):
    """Why a failure may be due to the scheduler."""

    reason: str
    remedy: str
    is_final: bool = False
    """Would further schedules be slow or useless?"""


class Findings:
    """The findings of all schedules of a test. traced: the modules in `switch_in`."""

    def __init__(self, traced: Iterable[str]) -> None:
        self._traced = {name.partition(".")[0] for name in traced}
        self.parked: list[Task] = []
        """The threads that outlive schedules, as a pool's do, and have had no work in this one."""
        self.loops: set[Any] = set()
        """The event loops that are older than the run."""
        self.limits: dict[str, str] = {}
        """Why the run is inconclusive: for each remedy, the first reason."""
        self.not_checked: dict[tuple[Unchecked, str], NotChecked] = {}
        """What was not scheduled, although a pass still says something."""
        self.written: set[object] = set()
        """The files that the code changes. To read any other is no switch (files.py)."""
        self.may_suspect_files = False
        """May `suspects_all_files` become true? Only the systematic search of `race` needs that."""
        self.suspects_all_files = False
        """Has a call changed a file, so that every read of one is a switch?

        A path does not tell which reads matter: a file can have several, and `setup` may choose a
        new folder for each schedule.
        """
        self.descriptors: dict[object, Any] = {}
        """The paths that were given to `os.open`, by device and inode."""
        self.backends: set[int] = set()
        """The processes of PostgreSQL that serve the code."""
        self.blocking: set[str] = set()
        """The actions that take several steps in one callback of the driver's event loop."""
        self.extensions: set[str] = set()
        """The native extensions that calls have used (native_code.py)."""
        self.is_profiling = False
        """Does the current schedule look for native code?"""
        self.inspected: set[CodeType] = set()
        """The functions in which the profiler has looked for native objects."""
        self.modules: set[str] = set()
        """The modules of the project of which a call has run a function."""
        self.sees_all_accesses = False
        """Are the accesses of all Python code traced?"""
        self.awaits_delayed_work = False
        """Does the work that calls leave behind have to run within `patience`, or be listed?"""
        self.longest_wait = 0.0
        """How long calls have waited for a helper's sleep, if that is beyond the patience."""
        self.timeouts: dict[Timeout, bool] = {}
        """The timeouts under which a call has waited, and whether each has ever fired."""
        self.tries_locks = False
        """Does the code ask whether a lock is held, or give up waiting for one?"""
        self.clock = ServerClock()
        self.has_omitted_parts = False
        """Was a request one step, although the server may interleave others with it?"""
        self.real_seconds = REAL_SECONDS
        """How much real sleep is left."""

    def is_relay(self, place: Place | None) -> bool:
        """Does the lock or queue at this place belong to a framework, so that it is no switch?"""
        package = place and find_package(place.file)
        if not package or package in self._traced:
            return False
        call = CALL.get(None)
        is_below_request = call and call.has_request and not self.sees_all_accesses
        return package in RELAYS or bool(is_below_request and package in BELOW_REQUESTS)

    def add_limit(self, reason: str, remedy: str) -> None:
        """Makes the test inconclusive. The reason also gets the name of the current call."""
        if call := CALL.get(None):
            own = (event for event in reversed(call.events) if event.thread == call.thread)
            begun = (x for x in own if x.kind is Kind.CALL)
            reason += next((f", in `{event.text}`" for event in begun), "")
        self.limits.setdefault(remedy, reason)

    def omit(
        self,
        kind: Unchecked,
        subject: str,
        reason: str,
        remedy: str,
        place: str | None = None,
        weight: Weight = Weight.REMARK,
    ) -> None:
        """Adds an entry to `not_checked`, with a warning, unless its subject has one."""
        entry = NotChecked(
            kind,
            subject,
            reason,
            remedy,
            weight,
            Cause.UNSUPPORTED,
            place,
            warning=f"{reason}; {remedy}",
        )
        self.not_checked.setdefault((kind, subject), entry)

    def omit_parts(self, subject: str, statement: str, remedy: str) -> None:
        """Lists a request during which the server would serve other clients."""
        reason = f"`{truncate(statement, MAX_QUOTED)}` was one step, although it may not be atomic"
        self.omit(Unchecked.SWITCH, subject, reason, remedy)
        self.has_omitted_parts = True

    def list_unfired_timeouts(self) -> list[NotChecked]:
        """Returns an entry for the project and for each library in which a timeout never fired."""
        unfired: dict[str, list[Timeout]] = {}
        for timeout in sorted(x for x, has_fired in self.timeouts.items() if not has_fired):
            package = timeout.places and find_package(timeout.places[0].file)
            unfired.setdefault(f"timeout:{package}" if package else "timeout", []).append(timeout)
        return [_describe_unfired(subject, timeouts) for subject, timeouts in unfired.items()]

    def note_statement(self, text: str, definitions: str = "") -> None:
        self.clock.note_statement(text, definitions)
        if self.clock.has_timeout:  # it has to pass really, or no wait would ever reach it
            self.clock.cause = self.clock.cause or text

    def note_wait(self, seconds: float) -> None:
        """Notes a helper's sleep, beyond the patience, that a call has waited for.

        Such a sleep is no mere timeout, so from now on it may also end while others can run.
        """
        if self.awaits_delayed_work:
            self.longest_wait = max(self.longest_wait, round(seconds + MIN_DELAY, 3))

    def spend_real_time(self, seconds: float) -> bool:
        """Should these seconds really pass, for a server's clock? If so, they are deducted."""
        if not self.clock.cause or seconds > self.real_seconds:
            return False
        self.real_seconds -= seconds
        return True

    def note_shared_memory(self) -> None:
        """Makes a call's use of `mmap` a limit, unless threads switch in plain Python code."""
        if local.task and local.task.is_under_test and not (self._traced or self.sees_all_accesses):
            remedy = "name the modules that use it in `switch_in`"
            self.add_limit("uses `mmap`, whose reads and writes are no switch", remedy)


def _describe_unfired(subject: str, timeouts: list[Timeout]) -> NotChecked:
    # Frameworks and clients have timeouts by default, which most tests would have to declare.
    is_default = all(timeout.is_default for timeout in timeouts)
    timeouts = [timeout for timeout in timeouts if timeout.is_default == is_default]
    places = {f"{shorten_path(x.file)}:{x.line}": 0 for each in timeouts for x in each.places[:1]}
    reason = f"the timeout at {' and '.join(places) or 'a call'} has fired in no schedule"
    is_long = any(timeout.is_long for timeout in timeouts)
    remedy = "raise `patience` above it" if is_long else "make it shorter than what it waits for"
    entry = NotChecked(
        Unchecked.CLOCK,
        subject,
        reason,
        remedy,
        Weight.REMARK,
        Cause.UNUSED,
        warning=f"{reason}; {remedy}",
    )
    return replace(entry, weight=Weight.NOTE, warning="") if is_default else entry


class SwitchSite(NamedTuple):
    """A kind of switch and where it was reached, for the lines "switches at …" of a result."""

    kind: Kind
    where: str
    """A package, or the name of a file."""
    is_unrelated: bool
    """Is it a lock of a framework, which says nothing about the code under test?"""


def list_sites(events: Sequence[Event]) -> set[SwitchSite]:
    """Returns the places at which threads could switch during these events."""
    return {_make_site(x.kind, x.place, x.origin[-1:]) for x in events if x.kind in SWITCHES}


@cache
def _make_site(kind: Kind, place: Place | None, innermost: Origin) -> SwitchSite:
    if place is None:
        where = os.path.basename(innermost[0].file) if innermost else "libraries"
        return SwitchSite(kind, where, False)
    is_unrelated = kind is Kind.LOCK and classify_file(place.file) == "framework"
    return SwitchSite(kind, find_package(place.file) or os.path.basename(place.file), is_unrelated)
