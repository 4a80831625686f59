"""Notices a database transaction in which a race test's `setup` writes, and which nobody ends.

Many fixtures wrap a test in a transaction, to roll it back afterwards. The test's concurrent calls
then miss the rows of `setup` if they use other connections, and share its locks if they use the
same one. Either way, what goes wrong is no fault of the code.

The database adapters report each statement here, and those of ORMs also a session or connection
that requests share. harness.py then blames a failure on the test instead of reporting a race.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any
from weakref import WeakKeyDictionary

from spectrace.drivers.result import shorten_path
from spectrace.races.events import CALL, CallContext, find_origin

# `FOR UPDATE` and `FOR NO KEY UPDATE` only lock rows, and `ROLLBACK TO` ends no transaction.
WRITES = re.compile(r"(?<!for )(?<!key )\b(insert|update|delete|truncate|create|copy|merge) ", re.I)
ENDS = re.compile(r"(commit|end|rollback(?!.* to ))\b", re.I)
ROLLS_BACK = re.compile(r"rollback\b", re.I)


@dataclass
class OpenTransactions:
    """What one schedule has shown about open transactions and shared sessions."""

    places: dict[Any, str] = field(default_factory=dict)
    """For each connection, where `setup` has first written to it."""
    is_shared: bool = False
    """Has a call used one of these connections?"""
    is_setting_up: bool = True
    users: dict[object, CallContext] = field(default_factory=dict)
    """The running call that has last used each session or connection of SQLAlchemy."""
    sessions: WeakKeyDictionary[Any, bool] = field(default_factory=WeakKeyDictionary)
    """For each session of SQLAlchemy, whether it was used only outside the calls."""
    problem: tuple[str, str] | None = None
    """What the adapter of an ORM has noticed, and the remedy."""

    def end_setup(self) -> None:
        self.is_setting_up = False
        self.places = {each: place for each, place in self.places.items() if _is_open(each)}

    @contextmanager
    def hiding_loaded_objects(self) -> Iterator[bool]:
        """Makes the driver's own sessions load their objects anew. Yields whether they have any."""
        maps = {each: each.identity_map for each, is_own in self.sessions.items() if is_own}
        for session, objects in maps.items():
            session.identity_map = type(objects)()
        try:
            yield any(maps.values())
        finally:
            for session, objects in maps.items():
                session.identity_map = objects

    def describe(self) -> tuple[str, str] | None:
        """Returns the problem and its remedy, or None if there is none."""
        for place in self.places.values():
            effect = "the callers share it" if self.is_shared else "the callers cannot see the rows"
            text = f"`setup` writes{place} in a transaction that stays open, so {effect}"
            return text, "commit there, and use no fixture that wraps the test in one transaction"
        return self.problem


TRANSACTIONS: ContextVar[OpenTransactions] = ContextVar("transactions")


def note_statement(connection: Any, text: str) -> None:
    """Tracks the open transactions of `setup`. Adapters call it before each statement."""
    transactions = TRANSACTIONS.get(None)
    if transactions is None:
        return
    places = transactions.places
    if ENDS.match(text):
        places.pop(connection, None)
    elif transactions.is_setting_up and WRITES.search(text):
        place = ""
        for frame in find_origin(sys._getframe())[:1]:
            place = f" at {shorten_path(frame.file)}:{frame.line}"
        places.setdefault(connection, place)
    elif connection in places and CALL.get(None) is not None:
        if hasattr(connection, "in_transaction"):  # programs do share a connection of SQLite
            del places[connection]
        else:
            transactions.is_shared = True


def note_sharing(text: str, hint: str) -> None:
    """Notes that the calls share something that they would not share in production."""
    if transactions := TRANSACTIONS.get(None):
        transactions.is_shared = True
        transactions.problem = (text, hint)


def _is_open(connection: Any) -> bool:
    with suppress(Exception):  # it is closed
        if hasattr(connection, "info"):  # psycopg and psycopg2
            return not connection.closed and bool(connection.info.transaction_status)
        if hasattr(connection, "is_in_transaction"):  # asyncpg
            return not connection.is_closed() and connection.is_in_transaction()
        return bool(connection.in_transaction)
    return False
