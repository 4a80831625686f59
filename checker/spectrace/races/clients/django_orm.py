"""Adapts Django's ORM to race tests, in which several threads use the database at once.

Threads may switch before each statement, commit and rollback, even if the database library has no
adapter of its own. Each thread's connection is closed when the thread ends. Two setups in which
calls cannot overlap properly are reported as mistakes of the test: a `TestCase` that runs in one
transaction, and an SQLite database in memory.
"""

from __future__ import annotations

import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from spectrace.drivers.aio.patches import wrapping
from spectrace.drivers.errors import DriverError
from spectrace.drivers.result import shorten_path
from spectrace.races.events import CALL, HIDDEN, CallContext
from spectrace.races.patching import require_members
from spectrace.races.statements import switch_unless_patched
from spectrace.races.tasks import MAIN, local, on_exit
from spectrace.races.transactions import note_sharing


@contextmanager
def patch(base: Any) -> Iterator[None]:
    require_members(sys.modules["django.db.transaction"].atomic(), "_from_testcase")
    database, cursor = base.BaseDatabaseWrapper, base.utils.CursorWrapper
    with (
        wrapping(database, "connect", _connect),
        wrapping(database, "commit", partial(_end, "COMMIT")),
        wrapping(database, "rollback", partial(_end, "ROLLBACK")),
        wrapping(cursor, "_execute", _execute),
        wrapping(cursor, "_executemany", _execute),
    ):
        yield


def _connect(original: Callable[..., Any], connection: Any) -> Any:
    if local.task and local.task.number != MAIN:  # Django closes it only at the end of a request
        on_exit(("django", id(connection)), connection.close)
    if not CALL.get(None):
        return original(connection)
    token = CALL.set(CallContext([], HIDDEN))  # the statements that configure a connection
    try:
        return original(connection)
    finally:
        CALL.reset(token)


def _end(statement: str, original: Callable[..., Any], connection: Any) -> Any:
    switch_unless_patched(connection.Database.__name__, statement)
    return original(connection)


def _execute(original: Callable[..., Any], cursor: Any, sql: str, values: Any, *rest: Any) -> Any:
    if any(getattr(block, "_from_testcase", False) for block in cursor.db.atomic_blocks):
        raise DriverError(
            f"{_locate_test()}Django runs this test in one transaction, which callers cannot share",
            "mark it `@pytest.mark.django_db(transaction=True)`, or use `TransactionTestCase`",
        )
    switch_unless_patched(cursor.db.Database.__name__, sql, values)
    try:
        return original(cursor, sql, values, *rest)
    except Exception as error:
        if getattr(error.__cause__, "sqlite_errorname", "") == "SQLITE_LOCKED_SHAREDCACHE":
            text = "Django's test database is in memory, where SQLite cannot wait for a lock"
            note_sharing(text, 'add `"TEST": {"NAME": "test.db"}` to the setting `DATABASES`')
        raise


def _locate_test() -> str:
    """Returns "file:line: " for the test function that the main thread is in, if there is one."""
    for frame, _ in traceback.walk_stack(sys._current_frames()[threading.main_thread().ident or 0]):
        if frame.f_code.co_name.startswith("test"):
            return f"{shorten_path(frame.f_code.co_filename)}:{frame.f_code.co_firstlineno}: "
    return ""
