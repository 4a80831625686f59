"""The ways in which `drive` goes wrong: the code differs from the spec, or the driver is mistaken.

The *driver* is the user's class that takes the steps of the spec in the code.
"""

from __future__ import annotations

import traceback
from collections.abc import Iterable

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import Property
from spectrace.core.interface.reports import printable

WRONG_LOOP = ("Task got bad yield", "must be called from async context")


class Mismatch(AssertionError):
    """The code does something that the spec does not allow. The behaviour is shrunk and reported.

    `expected` and `actual` are what the spec and the code have, as they are printed.
    """

    def __init__(self, text: str, expected: str | None = None, actual: str | None = None) -> None:
        super().__init__(text)
        self.text = text
        self.expected = expected
        self.actual = actual


class Malfunction(Mismatch):
    """The code hangs or breaks down. Unlike a difference, that is wrong whatever the spec says."""


class NothingWaits(Mismatch):
    """The code has no such call, task or timer as the driver wants to release, cancel or fire."""


class WrongStep(Mismatch):
    """The code sends other messages or takes other steps than the spec, which may be harmless."""


class PropertyViolation(Mismatch):
    """An observed state violates a property, or gives it the evaluation error `fault`."""

    def __init__(self, prop: Property, fault: str | None = None) -> None:
        super().__init__(f"{prop.name} has no value: {fault}" if fault else f"{prop.name} is false")
        self.property = prop
        self.fault = fault


class WrongHistory(Mismatch):
    """Together, the replies contradict the settings' `object`."""


class WrongTimeout(Mismatch):
    """A timer of the code causes a reply or a change that no action of its node explains."""


class DriveWarning(UserWarning):
    """In pytest: the code agrees with the spec, but the test may have missed something."""


class DriverError(UsageError):
    """The driver does not fit its spec: a missing method, a wrong name, a value's wrong shape."""

    def __str__(self) -> str:
        return printable(f"{self.text}\nhint: {self.hint}" if self.hint else self.text)


class ReturnsResult(DriverError):
    """A program has returned the `result` that it was given, so the test begins again without."""


def refuse_trio(error: BaseException) -> None:
    """Raises DriverError if an exception says that code for trio has run on an asyncio loop."""
    if isinstance(error, RuntimeError) and str(error).startswith(WRONG_LOOP):
        frames = traceback.walk_tb(error.__traceback__)
        if any(str(frame.f_globals.get("__name__")).startswith("trio.") for frame, _ in frames):
            raise DriverError("trio is not supported", "use asyncio, or anyio on top of it")


def describe_exception(error: BaseException) -> str:
    """The class and the first line of the message."""
    return traceback.format_exception_only(error)[0].strip().partition("\n")[0]


def suggest(name: object, known: Iterable[str]) -> str:
    """The hint for an unknown name: a similar one, or else all of them."""
    names = list(dict.fromkeys(known))
    return suggest_name(str(name), names) or f"it has {', '.join(names) or 'none'}"
