"""Notices when code under `drive` depends on a clock that skipped time does not move.

These are the clocks of servers and subprocesses, and after `patch_time()` also those of SQLite and
files. A pass then has a gap, and a failure counts only if it repeats in real time (runner.py).
"""

from __future__ import annotations

import sys
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from functools import partial
from operator import attrgetter
from typing import Any

from spectrace.core.interface.reports import truncate
from spectrace.drivers.aio.background import find_scope
from spectrace.drivers.aio.patches import SharedContext, replacing_builtin
from spectrace.drivers.aio.server_time import StampUse, find_use_of_time

MAX_QUOTED = 60  # characters of a statement
SQLITE = "sqlite3"
# For each library, its classes and their methods that get a statement.
CLIENTS = {
    "psycopg": ("Cursor AsyncCursor ServerCursor", "execute executemany stream"),
    "psycopg2": ("extensions.cursor", "execute executemany"),
    "pymysql": ("cursors.Cursor", "execute"),
    "pg8000": ("core.CoreConnection", "execute_simple execute_unnamed prepare_statement"),
    "redis": ("client.Redis client.Pipeline", "execute_command"),
    SQLITE: ("Connection Cursor", "execute executemany executescript"),
}


@dataclass
class ClockUse:
    """What one behaviour does with clocks. The texts name a statement, a file or a program."""

    stamp: str = ""  # stores a server's time, perhaps as a default from an earlier behaviour
    is_fixed: bool = False  # by `patch_time()`
    has_skipped: bool = False
    condition: str = ""  # lets a server compare times
    file: str = ""
    child: str = ""
    stamps: StampUse = field(default_factory=StampUse)

    def note_statement(self, text: str) -> None:
        use = find_use_of_time(text)
        if use.mentions_clock:
            self.stamp = self.stamp or _quote(text)
        if use.needs_clock or (use.compares_times and self.stamp):
            self.condition = self.condition or _quote(text)
        if self.stamp:
            self.stamps.note_statement(text)

    def find_doubt(self, has_failed: bool) -> str:
        """Why the outcome may be that of clocks which disagree; empty if it cannot be.

        Even before any skip, the code's date is slightly ahead, which can only cause a failure.
        """
        is_date_off = self.stamps.has_read_date and (self.is_fixed or has_failed)
        differs = self.has_skipped or is_date_off
        stamp = self.stamp if self.stamps.matters else ""
        file = self.file if self.stamps.has_read_date else ""
        child = self.child if has_failed and (self.has_skipped or self.is_fixed) else ""
        return (self.condition or stamp or file or child) if differs else ""


def find_clock_use() -> ClockUse | None:
    """That of the behaviour for which this thread runs code."""
    scope = find_scope()
    return scope.clock_use if scope else None


def _quote(text: str) -> str:
    return f"`{truncate(' '.join(text.split()), MAX_QUOTED)}`"


def _wrap(library: str, original: Any) -> Any:
    def call(client: object, /, *args: Any, **options: Any) -> Any:
        use = find_clock_use()
        if use and (use.is_fixed or library != SQLITE):
            parts = args if library == "redis" else (*args, *options.values())[:1]
            use.note_statement(
                " ".join(x.decode("latin-1") if type(x) is bytes else str(x) for x in parts)
            )
        return original(client, *args, **options)

    return call


def _patch_client(library: str) -> ExitStack:
    classes, methods = map(str.split, CLIENTS[library])
    with ExitStack() as stack:
        for path in classes:
            # A mock or another version of the library may lack any of these.
            with suppress(AttributeError):
                kind = attrgetter(path)(sys.modules[library])
                for name in vars(kind).keys() & methods if isinstance(kind, type) else ():
                    stack.enter_context(
                        replacing_builtin(kind, name, _wrap(library, vars(kind)[name]))
                    )
        return stack.pop_all()


PATCHED_CLIENTS = {library: SharedContext(partial(_patch_client, library)) for library in CLIENTS}
