"""Django: switches above any database library, and the closing of each thread's connection."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from spectrace.testing.aio.patches import wrapping
from spectrace.testing.concurrent.scheduler import MAIN, local, on_exit
from spectrace.testing.concurrent.statements import switch_unless_patched


@contextmanager
def patch(base: Any) -> Iterator[None]:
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
    return original(connection)


def _end(statement: str, original: Callable[..., Any], connection: Any) -> Any:
    switch_unless_patched(connection.Database.__name__, statement)
    return original(connection)


def _execute(original: Callable[..., Any], cursor: Any, sql: str, values: Any, *rest: Any) -> Any:
    switch_unless_patched(cursor.db.Database.__name__, sql, values)
    return original(cursor, sql, values, *rest)
