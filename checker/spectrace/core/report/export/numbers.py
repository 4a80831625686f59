"""Checks the numbers of a spec that is exported to TLA+, since TLC's integers have 32 bits.

A larger constant is rejected. An operation whose type, a range, allows a larger result gets a
warning in the module's header.
"""

from __future__ import annotations

from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.typed.ir import Apply, Expr, Fold
from spectrace.core.spec.typed.types import Int

MAX_INT = 2**31 - 1
MAX_PRINTED = 10**30  # larger numbers are not written out in messages


class ExportError(UsageError):
    """The instance cannot be exported; the message says why."""


class NumberChecker:
    """Checks the numbers of one export, and knows the location that is being translated."""

    def __init__(self, source: Source) -> None:
        self.source = source
        self.span: Span | None = None  # of the innermost expression or statement
        self.warnings: list[str] = []

    @property
    def place(self) -> str:
        """The current location as the prefix of a message."""
        if self.span is None:
            return f"{self.source.name}: "
        source, span = self.source.place(self.span)
        return f"{source.name}:{span.line}:{span.column}: "

    def literal(self, n: int) -> str:
        """Translates a number. Raises ExportError."""
        if abs(n) > MAX_INT:
            number = f"{n:,}" if abs(n) < MAX_PRINTED else "a number of more than 30 digits"
            problem = f"TLC has no numbers beyond {MAX_INT:,}, but this needs {number}"
            raise ExportError(self.place + problem)
        return str(n) if n >= 0 else f"({n})"

    def warn_of_overflow(self, e: Expr) -> None:
        """Warns of an operation that may overflow, unless an operand has that warning already."""
        if not _may_overflow(e) or (isinstance(e, Apply) and any(map(_may_overflow, e.args))):
            return
        assert isinstance(e.type, Int)
        bounds = [bound for bound in (e.type.hi, e.type.lo) if isinstance(bound, int)]
        extreme = max(bounds, key=abs, default=MAX_PRINTED)
        extent = f"up to {extreme:,}" if abs(extreme) < MAX_PRINTED else "more"
        subject = f"`{self.source.snippet(self.span)}`" if self.span else "this"
        warning = (
            f"{self.place}TLC stops at numbers beyond {MAX_INT:,}, and {subject} may be {extent}"
        )
        if warning not in self.warnings:
            self.warnings.append(warning)


def _is_arithmetic(e: Expr) -> bool:
    """Whether an operation can increase the magnitude of its operands."""
    if isinstance(e, Apply):
        return e.op in ("add", "sub", "mul", "neg")
    return isinstance(e, Fold) and e.kind == "sum"


def _may_overflow(e: Expr) -> bool:
    t = e.type
    if not _is_arithmetic(e) or not isinstance(t, Int):
        return False
    if not isinstance(t.lo, int) or not isinstance(t.hi, int):
        return True
    return t.lo < -MAX_INT or t.hi > MAX_INT
