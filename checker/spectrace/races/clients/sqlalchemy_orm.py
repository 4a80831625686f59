"""Adapts SQLAlchemy to race tests, in which several threads use the database at once.

Threads may switch before each statement, commit and rollback, even if the database library has no
adapter of its own. It also notices when overlapping web requests share one `Session` or
`Connection`, as test fixtures often arrange. A failure is then blamed on the test
(../transactions.py), since in production they would not.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from importlib import import_module
from typing import Any

from spectrace.drivers.aio.patches import wrapping
from spectrace.races.events import CALL
from spectrace.races.patching import describe_unknown_version
from spectrace.races.statements import switch_unless_patched
from spectrace.races.transactions import TRANSACTIONS, note_sharing


@contextmanager
def patch(sqlalchemy: Any) -> Iterator[None]:
    parameters = list(inspect.signature(sqlalchemy.engine.Connection._execute_context).parameters)
    if parameters[3:5] != ["statement", "parameters"]:
        raise describe_unknown_version("SQLAlchemy's `_execute_context` has other parameters")
    # Its events would be simpler, but removing a listener does not restore the class.
    wrappers: dict[str, Callable[..., Any]] = {
        "_execute_context": _execute,
        "_commit_impl": partial(_end, "COMMIT"),
        "_rollback_impl": partial(_end, "ROLLBACK"),
    }
    with ExitStack() as stack:
        for name, wrapper in wrappers.items():
            stack.enter_context(wrapping(sqlalchemy.engine.Connection, name, wrapper))
        session = import_module("sqlalchemy.orm").Session
        stack.enter_context(wrapping(session, "_connection_for_bind", _use_session))
        yield


def _use_session(original: Any, session: Any, bind: Any, *args: Any, **kwargs: Any) -> Any:
    """Notes who uses a session when it gets a connection, and reports one that requests share."""
    call, transactions = CALL.get(None), TRANSACTIONS.get(None)
    if transactions:
        transactions.sessions[session] = not call and transactions.sessions.get(session, True)
    if call and call.has_request and transactions:
        if type(bind.engine.pool).__name__ == "StaticPool":
            text = "the requests share the one connection of a `StaticPool`"
            note_sharing(text, "give the engine a file or a server, and no `poolclass`")
        for name, used in (("Connection", bind), ("Session", session)):
            if used is bind.engine:  # an engine is meant to be shared
                continue
            if transactions.users.get(used, call) is not call and used.in_transaction():
                text = f"overlapping requests share one `{name}` of SQLAlchemy"
                note_sharing(text, "open one for each request, also in `dependency_overrides`")
            transactions.users[used] = call
            call.open_stack().callback(transactions.users.pop, used, None)
    return original(session, bind, *args, **kwargs)


def _execute(original: Callable[..., Any], connection: Any, /, *args: Any, **kwargs: Any) -> Any:
    statement, values = args[2:4]
    _switch(connection, statement, values)
    return original(connection, *args, **kwargs)


def _end(statement: str, original: Callable[..., Any], connection: Any, /, *args: Any) -> Any:
    _switch(connection, statement)
    return original(connection, *args)


def _switch(connection: Any, statement: object, values: object = None) -> None:
    if not connection.dialect.is_async:  # an async library switches where it awaits the answer
        switch_unless_patched(getattr(connection.dialect.dbapi, "__name__", ""), statement, values)
