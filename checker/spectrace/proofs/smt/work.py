"""Counts the work of a proof, so that a search for lemmas ends at the same point on every machine.

The unit is about a microsecond. Counting never raises: the search calls `check_work` where it can
stop.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from math import inf

from spectrace.core.interface.runtime import TimeLimitExceeded

# The costs, which are fitted to the processor time of long searches.
RESOURCE = 0.5  # in the units of Z3's `rlimit`
TERM = 30  # of a Boolean encoding
QUERY = 10_000  # encoding one for any size
TRY = 3  # of an action, in a sample
COLUMN = 17  # of a table
CELL = 0.01
CALL = 19  # of an operator in Python
BRANCH = 22  # in the search for a clause


class OutOfWork(TimeLimitExceeded):
    """The work that a search for lemmas may do is used up."""


@dataclass
class WorkAccount:
    limit: float
    spent: float = 0.0


_ACCOUNT: ContextVar[WorkAccount | None] = ContextVar("account", default=None)


@contextmanager
def charging(account: WorkAccount | None) -> Iterator[None]:
    """Adds the work of the block to an account."""
    token = _ACCOUNT.set(account)
    try:
        yield
    finally:
        _ACCOUNT.reset(token)


def is_charged() -> bool:
    return _ACCOUNT.get() is not None


def add_work(units: float) -> None:
    if account := _ACCOUNT.get():
        account.spent += units


def measure_work[T](run: Callable[[], T]) -> tuple[T, float]:
    """Also returns the work, which a child process has to tell its parent."""
    account = _ACCOUNT.get() or WorkAccount(inf)
    before = account.spent
    return run(), account.spent - before


def check_work() -> None:
    """Raises OutOfWork if the limit is exceeded."""
    if (account := _ACCOUNT.get()) and account.spent > account.limit:
        raise OutOfWork
