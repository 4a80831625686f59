"""Notices when code under `drive` depends on a clock that skipped time does not move.

These are the clocks of servers and subprocesses, and after `patch_time()` also those of SQLite and
files. A pass then has a gap, and a failure counts only if it repeats in real time (runner.py).
"""

from __future__ import annotations

import sys
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import partial
from operator import attrgetter
from typing import Any

from spectrace.core.interface.reports import truncate
from spectrace.drivers.aio.background import find_scope
from spectrace.drivers.aio.patches import SharedContext, replacing_builtin
from spectrace.drivers.aio.schemas import is_asking
from spectrace.drivers.aio.server_time import ServerClock

MAX_QUOTED = 60  # characters of a statement
SQLITE = "sqlite3"
# For each library, its classes and their methods that get a statement.
CLIENTS = {
    "psycopg": ("Cursor AsyncCursor ServerCursor", "execute executemany stream copy"),
    "psycopg2": ("extensions.cursor", "execute executemany copy_expert"),
    "pymysql": ("cursors.Cursor", "execute"),
    "pg8000": ("core.CoreConnection", "execute_simple execute_unnamed prepare_statement"),
    "redis": ("client.Redis client.Pipeline", "execute_command"),
    SQLITE: ("Connection Cursor", "execute executemany executescript backup deserialize"),
}


@dataclass
class ClockUse:
    """What one behaviour does with clocks. The texts name a file or a program."""

    server: ServerClock
    is_fixed: bool = False  # by `patch_time()`
    has_skipped: bool = False
    file: str = ""
    child: str = ""

    def find_doubt(self, has_failed: bool = False, can_wait: bool = False) -> str:
        """Why the outcome may be that of clocks which disagree; empty if it cannot be.

        Even before any skip, the code's date is slightly ahead, which can only cause a failure.
        """
        has_read_date = self.server.has_read_date
        if not (self.has_skipped or (has_read_date and (self.is_fixed or has_failed))):
            return ""
        if statement := self.server.find_cause(can_wait):
            return f"`{truncate(' '.join(statement.split()), MAX_QUOTED)}`"
        file = self.file if has_read_date else ""
        return file or (self.child if has_failed and (self.has_skipped or self.is_fixed) else "")


def find_clock_use() -> ClockUse | None:
    """That of the behaviour for which this thread runs code."""
    scope = find_scope()
    return scope.clock_use if scope else None


def spell_out(part: Any, client: object) -> str:
    if hasattr(part, "as_string"):  # composed with `psycopg.sql`
        return str(part.as_string(client))
    return part.decode(errors="replace") if isinstance(part, bytes) else str(part)


def _wrap(library: str, name: str, original: Any) -> Any:
    def call(client: object, /, *args: Any, **options: Any) -> Any:
        use = find_clock_use()
        if not use or is_asking() or (library == SQLITE and not use.is_fixed):
            return original(client, *args, **options)
        if name in ("backup", "deserialize"):
            use.server.schemas.note_copy()
            return original(client, *args, **options)
        parts = args if library == "redis" else (*args, *options.values())[:1]
        text = " ".join(spell_out(part, client) for part in parts)
        is_locked = False
        try:
            return original(client, *args, **options)
        except Exception as error:
            is_busy = getattr(error, "sqlite_errorname", "") == "SQLITE_BUSY"
            is_locked = is_busy and name == "execute"  # a script may have run in part
            raise
        finally:
            if not is_locked:  # then it has run nothing, and the look-up would fail as well
                connection = getattr(client, "connection", client)
                definitions = use.server.schemas.look_up(library, connection, text)
                use.server.note_statement(text, definitions)

    return call


def _patch_client(library: str) -> ExitStack:
    classes, methods = map(str.split, CLIENTS[library])
    with ExitStack() as stack:
        for path in classes:
            # A mock or another version of the library may lack any of these.
            with suppress(AttributeError):
                kind = attrgetter(path)(sys.modules[library])
                for name in vars(kind).keys() & methods if isinstance(kind, type) else ():
                    wrapper = _wrap(library, name, vars(kind)[name])
                    stack.enter_context(replacing_builtin(kind, name, wrapper))
        return stack.pop_all()


PATCHED_CLIENTS = {library: SharedContext(partial(_patch_client, library)) for library in CLIENTS}
