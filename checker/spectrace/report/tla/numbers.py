"""TLC has 32-bit numbers.

Larger constants are refused, and arithmetic that may overflow gets a warning.
"""

from __future__ import annotations

from spectrace.base.errors import UsageError
from spectrace.base.source import Source, Span
from spectrace.core.typed.ir import Apply, Expr, Fold
from spectrace.core.typed.types import Int

MAX_INT = 2**31 - 1


class ExportError(UsageError):
    """The instance cannot be exported; the message says why."""


class NumberChecker:
    """Checks the numbers of one export."""

    def __init__(self, source: Source) -> None:
        self.source = source
        self.at: Span | None = None  # span of the innermost expression being translated
        self.warnings: list[str] = []

    def written(self, n: int) -> str:
        """A number.  Raises ExportError."""
        if abs(n) > MAX_INT:
            said = f"{n:,}" if abs(n) < 10**30 else "a number of more than 30 digits"
            raise ExportError(
                f"{self.place}TLC has no numbers beyond {MAX_INT:,}, and here is {said}"
            )
        return str(n) if n >= 0 else f"(-{-n})"

    @property
    def place(self) -> str:
        if self.at is None:
            return f"{self.source.name}: "
        source, at = self.source.place(self.at)
        return f"{source.name}:{at.line}:{at.column}: "

    def warn_of_overflow(self, e: Expr) -> None:
        """Warns of an operation that may overflow, unless an operand has that warning already."""
        if (
            _computes(e)
            and _may_overflow(e)
            and not any(
                _computes(x) and _may_overflow(x) for x in (e.args if isinstance(e, Apply) else ())
            )
        ):
            assert isinstance(e.type, Int)
            most = max(
                (b for b in (e.type.hi, e.type.lo) if isinstance(b, int)), key=abs, default=None
            )
            how = f"up to {most:,}" if most is not None and abs(most) < 10**30 else "more"
            what = f"`{self.source.snippet(self.at)}`" if self.at else "this"
            warning = (
                f"{self.place}TLC stops where a number goes beyond {MAX_INT:,}, "
                f"and {what} may be {how}"
            )
            if warning not in self.warnings:
                self.warnings.append(warning)


def _computes(e: Expr) -> bool:
    """Is it arithmetic that can increase the magnitude?"""
    return (isinstance(e, Apply) and e.op in ("add", "sub", "mul", "neg")) or (
        isinstance(e, Fold) and e.kind == "sum"
    )


def _may_overflow(e: Expr) -> bool:
    t = e.type
    return isinstance(t, Int) and not (
        isinstance(t.lo, int) and isinstance(t.hi, int) and t.lo >= -MAX_INT and t.hi <= MAX_INT
    )
