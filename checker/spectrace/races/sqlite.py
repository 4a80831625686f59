"""Lets a race test switch threads around each statement of `sqlite3`, and while one awaits a lock.

The scheduler (scheduler.py) runs one thread at a time. A wrapper here gets the `Task` of the
current thread, the original method, and then that method's arguments.

SQLite would sleep until a lock is free. Here its timeout is 0 during a statement, and the statement
is tried again whenever another thread has moved.

For example, A has begun to write, and B's UPDATE finds the database locked. A real sleep would
never end, since A cannot run meanwhile. So B waits in the scheduler, A commits, and B's second try
succeeds. B's own timeout is counted in virtual time.

Invariant: a statement waits or fails where it would without the scheduler. The special cases are
the calls that cannot simply be repeated: a script, an `executemany` that commits each row, and a
write with RETURNING, which commits only when its last row is read. A script is split into its
statements, and the other two wait for the lock before they begin.

From the scheduler, `task.switch(None)` lets other threads run without noting a step in the trace,
and `task.switch_around` does so before and after an operation that it notes. In `uncontrolled()`,
no switch happens and the patches have no effect. `as_known` keeps a wrapper's writes to the
database file from being reported as I/O that the test cannot see (native_writes.py).
"""

from __future__ import annotations

import re
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from typing import Any

from spectrace.drivers.aio.patches import SharedContext, replacing_builtin
from spectrace.races.native_writes import as_known, begin_counting
from spectrace.races.patching import wrapping_builtin
from spectrace.races.statements import describe, switch_at_rows
from spectrace.races.tasks import Task, local, uncontrolled
from spectrace.races.transactions import note_statement

ENDS_TRANSACTION = re.compile(r"\s*(commit|end|release)\b", re.IGNORECASE)
RETURNS_ROWS = re.compile(r"(?!\s*select).*\breturning\b", re.IGNORECASE | re.DOTALL)
PRIMARY_CODE = 0xFF  # the bits of an extended error code that give its kind
COMMITTING_VALUES = {"isolation_level": None, "autocommit": True}  # to assign them commits

_execute = sqlite3.Cursor.execute
_commit = sqlite3.Connection.commit
_rollback = sqlite3.Connection.rollback


def _ask(connection: sqlite3.Connection, sql: str) -> Any:
    """Runs a statement past the patches and the factories, and returns its first row."""
    return next(_execute(sqlite3.Cursor(connection), sql), None)


def _read_timeout(connection: sqlite3.Connection) -> int:
    return int(_ask(connection, "pragma busy_timeout")[0])


def _run(
    task: Task, connection: sqlite3.Connection, text: str, statement: Callable[[], Any]
) -> Any:
    """Runs `statement` as one step of the trace, described by `text`, with retries if locked."""
    note_statement(connection, text)  # tracks the transactions that `setup` leaves open
    return task.switch_around(partial(_retry, task, connection, text, statement), text)


def _retry(
    task: Task, connection: sqlite3.Connection, text: str, statement: Callable[[], Any]
) -> Any:
    """Runs a statement, and again after each move of another thread while it is locked out."""
    scheduler = task.scheduler
    milliseconds = _read_timeout(connection)
    deadline = scheduler.now + milliseconds / 1000
    is_first = True
    while True:
        try:
            with uncontrolled():
                return _run_without_waiting(connection, statement, milliseconds)
        except sqlite3.OperationalError as error:
            if scheduler.now >= deadline or not _would_wait(connection, text, error):
                raise
        finally:
            _track_transaction(task, connection)
        # `moves` counts the progress of all threads. Only the first failure counts as a move, or
        # two waiting threads would keep waking each other.
        if is_first:
            scheduler.moves += 1
            task.note("the database is locked", is_wait=True)
            is_first = False
        task.wait(partial(task.has_moved, scheduler.moves), deadline - scheduler.now)


def _run_without_waiting(
    connection: sqlite3.Connection, statement: Callable[[], Any], milliseconds: int
) -> Any:
    _ask(connection, "pragma busy_timeout = 0")
    try:
        return statement()
    finally:
        _ask(connection, f"pragma busy_timeout = {milliseconds}")


def _would_wait(connection: sqlite3.Connection, text: str, error: sqlite3.Error) -> bool:
    """Would SQLite have waited for the lock, rather than raised this error at once?

    It does not wait if a reader wants to write, since that could be a deadlock.
    """
    if getattr(error, "sqlite_errorcode", 0) & PRIMARY_CODE != sqlite3.SQLITE_BUSY:
        return False
    if ENDS_TRANSACTION.match(text):
        return True
    milliseconds = _read_timeout(connection)
    # SQLite refuses a checkpoint with SQLITE_LOCKED exactly if this connection holds a lock.
    try:
        checkpoint = partial(_ask, connection, "pragma wal_checkpoint(passive)")
        _run_without_waiting(connection, checkpoint, milliseconds)
    except sqlite3.OperationalError as refusal:
        return refusal.sqlite_errorcode & PRIMARY_CODE != sqlite3.SQLITE_LOCKED
    return True


def _track_transaction(task: Task, connection: sqlite3.Connection) -> None:
    """Arranges the rollback of a transaction left open, which would lock out the next schedule."""
    # `is_settling` is true while the main thread lets the others run, and so false in `setup`.
    if connection.in_transaction and task.scheduler.is_settling:
        task.cleanups[id(connection)] = partial(_abandon_transaction, connection)
    else:
        task.cleanups.pop(id(connection), None)


def _abandon_transaction(connection: sqlite3.Connection) -> None:
    if connection.autocommit is not True:
        _rollback(connection)
    elif connection.in_transaction:  # `rollback()` does nothing in this mode
        _ask(connection, "rollback")


def _is_legacy(connection: sqlite3.Connection) -> bool:
    """Does `isolation_level` control the transactions?"""
    return connection.autocommit == sqlite3.LEGACY_TRANSACTION_CONTROL


def _find_implicit_level(connection: sqlite3.Connection) -> Any:
    """Returns the kind of transaction that a write begins by itself; None if it begins none."""
    return connection.isolation_level if _is_legacy(connection) else None


def _find_connection(owner: Any) -> sqlite3.Connection:
    return owner.connection if isinstance(owner, sqlite3.Cursor) else owner


def _run_statement(
    task: Task, original: Callable[..., Any], owner: Any, sql: Any, *rest: Any
) -> Any:
    """Replaces `execute` and `executemany`. `owner` is a connection or a cursor.

    `rest` has the parameters, or their rows. An `executemany` that commits each row waits before
    each row; any other statement is retried as a whole.
    """
    connection = _find_connection(owner)
    text = describe(sql)
    # `_run_without_waiting` would hide the timeout from this statement, or undo its change.
    if text.lower().startswith("pragma busy_timeout"):
        with uncontrolled():
            return original(owner, sql, *rest)
    if rest and original.__name__ == "executemany":
        if _commits_each_row(connection):
            return original(owner, sql, _list_rows(task, connection, text, rest[0]), *rest[1:])
        rest = (list(rest[0]), *rest[1:])  # an iterator cannot be tried again
    text = describe(text, *rest[:1])
    statement = partial(original, owner, sql, *rest)
    commits_late = RETURNS_ROWS.match(str(sql)) and _commits_each_row(connection)
    if commits_late:
        statement = partial(_run_exclusively, connection, statement)
    cursor = _run(task, connection, text, partial(_look_up_after, statement, task, connection, sql))
    if commits_late:
        _book_late_commit(cursor)
    _switch_after_first_row(cursor)
    return cursor


def _look_up_after(
    statement: Callable[[], Any], task: Task, connection: sqlite3.Connection, sql: str
) -> Any:
    """Also notes the defaults, triggers and views behind `sql`, which may use SQLite's clock."""
    cursor = statement()
    findings = task.scheduler.findings
    if definitions := findings.clock.schemas.look_up("sqlite3", connection, sql):
        findings.note_statement(describe(sql), definitions)
    return cursor


def _switch_after_first_row(cursor: sqlite3.Cursor) -> None:
    """Adds a switch when the first row of a query is read, by way of the row factory.

    Iteration cannot be patched. If there is only one row, the lock is released by then.
    """
    factory = cursor.row_factory

    def make_row(cursor: sqlite3.Cursor, row: Any) -> Any:
        cursor.row_factory = factory
        if local.task:
            local.task.switch(None)
        return factory(cursor, row) if factory else row

    # A cursor that is used again may still have this wrapper, and must not get a second one.
    if cursor.description and getattr(factory, "__code__", None) is not make_row.__code__:
        cursor.row_factory = make_row


def _book_late_commit(cursor: sqlite3.Cursor) -> None:
    """Keeps the commit at the last row of RETURNING from counting as a write of native code."""
    factory = cursor.row_factory

    def book_row(cursor: sqlite3.Cursor, row: Any) -> Any:
        if local.task and local.task.writes is not None:
            begin_counting(local.task)
        return factory(cursor, row) if factory else row

    if getattr(factory, "__code__", None) is not book_row.__code__:
        cursor.row_factory = book_row


def _run_exclusively(connection: sqlite3.Connection, statement: Callable[[], Any]) -> Any:
    """Locks readers out and runs a write with RETURNING, whose late commit cannot be retried.

    SQLite keeps the lock of the exclusive mode until the next statement has ended.
    """
    modes = [_ask(connection, f"pragma {name}_mode")[0] for name in ("journal", "locking")]
    # In WAL mode readers do not block a commit, and in exclusive mode the lock is kept anyway.
    if modes[0] != "wal" and modes[1] == "normal":
        for sql in ("begin exclusive", "pragma locking_mode = exclusive", "commit"):
            _ask(connection, sql)
        _ask(connection, "pragma locking_mode = normal")
    try:
        return statement()
    finally:
        _ask(connection, "pragma schema_version")  # ends the lock if the statement has not begun


def _commits_each_row(connection: sqlite3.Connection) -> bool:
    """Is the connection outside a transaction, and would a write not begin one?"""
    return _find_implicit_level(connection) is None and not connection.in_transaction


def _list_rows(task: Task, connection: sqlite3.Connection, text: str, rows: Any) -> Iterator[Any]:
    """Yields each row of `executemany` once the database is free, since none can be tried again."""

    def probe() -> None:
        if not connection.in_transaction:
            _look_up_after(partial(_ask, connection, "begin exclusive"), task, connection, text)
            _ask(connection, "commit")

    for row in switch_at_rows(text, rows):
        _retry(task, connection, text, probe)
        yield row
    task.switch(None)


def _finish(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Makes a call that may release a lock, such as fetching the last row, and then switches."""
    with uncontrolled():
        result = original(*args, **kwargs)
    task.switch(None)
    return result


def _run_script(task: Task, original: Callable[..., Any], owner: Any, script: str) -> Any:
    connection = _find_connection(owner)
    if _is_legacy(connection):
        _end_transaction(task, _commit, connection)
    level = _find_implicit_level(connection)
    with uncontrolled():
        cursor = original(owner, "")  # an empty script, for the cursor that has to be returned
        if level is not None:
            connection.isolation_level = None  # a script begins no transaction by itself
    try:
        for sql in _split_script(script):
            _run_statement(task, _execute, sqlite3.Cursor(connection), sql).fetchall()
    finally:
        if level is not None:
            connection.isolation_level = level
    return cursor


def _split_script(script: str) -> Iterator[str]:
    start = 0
    for semicolon in re.finditer(";", script):
        if sqlite3.complete_statement(script[start : semicolon.end()]):
            yield script[start : semicolon.end()]
            start = semicolon.end()
    if script[start:].strip():
        yield script[start:]


def _end_transaction(task: Task, original: Callable[..., Any], connection: Any) -> Any:
    if not connection.in_transaction:
        return original(connection)
    return _run(task, connection, original.__name__, partial(original, connection))


def _leave(task: Task, original: Callable[..., Any], connection: Any, *exception: Any) -> Any:
    """Replaces the end of `with connection`, so that its commit or rollback is a switch."""
    if exception[0] is not None:
        _end_transaction(task, _rollback, connection)
        return False
    try:
        _end_transaction(task, _commit, connection)
    except BaseException:
        _rollback(connection)
        raise
    return False


def _assign(attribute: Any, connection: sqlite3.Connection, value: object) -> None:
    """Sets `isolation_level` or `autocommit`, as a commit step if the assignment commits."""
    assign = partial(attribute.__set__, connection, value)
    if local.task and value is COMMITTING_VALUES[attribute.__name__] and connection.in_transaction:
        as_known(_run)(local.task, connection, "commit", assign)
    else:
        assign()


def _open_blob(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    return _run(task, args[0], describe("blobopen", args[1:]), partial(original, *args, **kwargs))


def _copy(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Runs `backup` or `serialize` after a query, since they do not report a locked database."""

    def copy() -> Any:
        _ask(args[0], "pragma schema_version")
        return _note_copy(task, original, *args, **kwargs)

    return _run(task, args[0], original.__name__, copy)


def _note_copy(task: Task, original: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    task.scheduler.findings.clock.schemas.note_copy()
    return original(*args, **kwargs)


def _patch() -> ExitStack:
    both = (sqlite3.Connection, sqlite3.Cursor)  # [:1] is only the connection, [1:] only the cursor
    wrappers: list[tuple[tuple[type, ...], str, Callable[..., Any]]] = [
        (both, "execute", _run_statement),
        (both, "executemany", _run_statement),
        (both, "executescript", _run_script),
        (both[:1], "commit", _end_transaction),
        (both[:1], "rollback", _end_transaction),
        (both[:1], "__exit__", _leave),
        (both[:1], "blobopen", _open_blob),
        (both[:1], "backup", _copy),
        (both[:1], "serialize", _copy),
        (both[:1], "deserialize", _note_copy),
        (both, "close", _finish),
        *(((sqlite3.Blob,), name, _finish) for name in ("read", "write", "close", "__exit__")),
        *((both[1:], name, _finish) for name in ("fetchone", "fetchmany", "fetchall")),
    ]
    stack = ExitStack()
    for kinds, name, wrapper in wrappers:
        for kind in kinds:
            if hasattr(kind, name):  # SQLite can be built without `serialize`
                stack.enter_context(wrapping_builtin(kind, name, as_known(wrapper)))
    for name in COMMITTING_VALUES:
        attribute = getattr(sqlite3.Connection, name)
        patched = property(attribute.__get__, partial(_assign, attribute))
        stack.enter_context(replacing_builtin(sqlite3.Connection, name, patched))
    return stack


SQLITE = SharedContext(_patch)
