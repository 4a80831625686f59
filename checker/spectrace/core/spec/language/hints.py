"""Hints that carry an automatic fix, so that fixes do not depend on the wording of a hint.

A hint is the advice that follows an error message, such as "did you mean `count`?". A `FixHint` can
be passed wherever such a string can, and also holds the replacement, here `count`. fixes.py
verifies the replacement before it is offered.
"""

from __future__ import annotations

from dataclasses import dataclass

from spectrace.core.base.errors import Diagnostic


class FixHint(str):
    """The text of a hint, together with the code that should replace the diagnostic's span."""

    replacement: str


@dataclass(frozen=True)
class FixableDiagnostic(Diagnostic):
    """A diagnostic that takes over the replacement of its hint, if that has one."""

    replacement: str | None = None

    def __post_init__(self) -> None:
        if isinstance(self.hint, FixHint):
            object.__setattr__(self, "replacement", self.hint.replacement)
            # The JSON encoder rejects subclasses of str.
            object.__setattr__(self, "hint", str(self.hint))


def with_fix(text: str, replacement: str) -> FixHint:
    """A hint that proposes `replacement` for the span. An empty one deletes the span."""
    hint = FixHint(text)
    hint.replacement = replacement
    return hint


def did_you_mean(name: str) -> FixHint:
    """The hint for a misspelt name."""
    return with_fix(f"did you mean `{name}`?", name)


def write_instead(code: str) -> FixHint:
    return with_fix(f"write `{code}`", code)


def proposed_replacement(d: Diagnostic) -> str | None:
    """The replacement that the diagnostic proposes, if any."""
    if not isinstance(d, FixableDiagnostic) or d.span.line != d.span.end_line:
        return None
    return d.replacement
