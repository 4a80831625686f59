"""SQLAlchemy: switches above any database library."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from typing import Any

from spectrace.testing.aio.patches import wrapping
from spectrace.testing.concurrent.statements import switch_unless_patched


@contextmanager
def patch(sqlalchemy: Any) -> Iterator[None]:
    # Its events would be simpler, but removing a listener does not restore the class.
    wrappers: dict[str, Callable[..., Any]] = {
        "_execute_context": _execute,
        "_commit_impl": partial(_end, "COMMIT"),
        "_rollback_impl": partial(_end, "ROLLBACK"),
    }
    with ExitStack() as stack:
        for name, wrapper in wrappers.items():
            stack.enter_context(wrapping(sqlalchemy.engine.Connection, name, wrapper))
        yield


def _execute(original: Callable[..., Any], connection: Any, /, *args: Any, **kwargs: Any) -> Any:
    statement, values = args[2:4]
    switch_unless_patched(_name_library(connection), statement, values)
    return original(connection, *args, **kwargs)


def _end(statement: str, original: Callable[..., Any], connection: Any, /, *args: Any) -> Any:
    switch_unless_patched(_name_library(connection), statement)
    return original(connection, *args)


def _name_library(connection: Any) -> str:
    return getattr(connection.dialect.dbapi, "__name__", "")  # async dialects have an object there
