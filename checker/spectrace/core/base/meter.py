"""Counts the work of the reference interpreter, so that it can be stopped reproducibly.

The reference interpreter is the slow Python code that defines what a spec means. Optional work,
such as a hint or the audit of a verdict, has to give up if it takes too long. With a time limit,
its result would depend on the machine. So it is limited in units of work instead. A unit is one
operator, one statement, or one element that is enumerated.

    with suppress(WorkLimitExceeded), Meter(50_000).running():
        ...  # the interpreter charges its work to `active_meter()`
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar


class WorkLimitExceeded(Exception):
    """The limit of a meter was reached."""


class Meter:
    """The work done so far, and the amount at which `WorkLimitExceeded` is raised."""

    __slots__ = ("limit", "spent")

    def __init__(self, limit: float) -> None:
        self.limit = limit
        self.spent = 0

    def spend(self, units: int) -> None:
        self.spent += units
        if self.spent > self.limit:
            raise WorkLimitExceeded

    @contextmanager
    def running(self) -> Iterator[None]:
        """Counts the work that this thread does in the block."""
        token = _ACTIVE.set(self)
        try:
            yield
        finally:
            _ACTIVE.reset(token)


_ACTIVE: ContextVar[Meter | None] = ContextVar("meter", default=None)
active_meter = _ACTIVE.get
