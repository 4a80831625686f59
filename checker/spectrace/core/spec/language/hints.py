"""Hints that carry an automatic fix, so that fixes do not depend on the wording of a hint.

A hint is the advice that follows an error message, such as "did you mean `count`?". A `FixHint` can
be passed wherever such a string can, and also holds the replacement, here `count`. fixes.py
verifies the replacement before it is offered.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from spectrace.core.base.errors import Diagnostic


class FixHint(str):
    """The text of a hint, together with the code that should replace the diagnostic's span."""

    replacement: str
    is_guess = False


@dataclass(frozen=True)
class FixableDiagnostic(Diagnostic):
    """A diagnostic that takes over the replacement of its hint, if that has one."""

    replacement: str | None = None
    is_guess: bool = False

    def __post_init__(self) -> None:
        if isinstance(self.hint, FixHint):
            object.__setattr__(self, "replacement", self.hint.replacement)
            object.__setattr__(self, "is_guess", self.hint.is_guess)
            # The JSON encoder rejects subclasses of str.
            object.__setattr__(self, "hint", str(self.hint))


def with_fix(text: str, replacement: str) -> FixHint:
    """A hint that proposes `replacement` for the span. An empty one deletes the span."""
    hint = FixHint(text)
    hint.replacement = replacement
    return hint


def did_you_mean(name: str) -> FixHint:
    """The hint for a misspelt name."""
    hint = with_fix(f"did you mean `{name}`?", name)
    hint.is_guess = True
    return hint


def write_instead(code: str, explanation: str = "") -> FixHint:
    """The hint to write `code`. The explanation is appended as it is."""
    return with_fix(f"write `{code}`{explanation}", code)


def unwrap_hint(option: str) -> FixHint:
    """The hint for an optional expression that is used where its value is needed."""
    return with_fix(f"it may be none; `the({option})` is its value", f"the({option})")


def proposed_replacement(d: Diagnostic) -> str | None:
    """The replacement that the diagnostic proposes, if any."""
    if not isinstance(d, FixableDiagnostic) or d.span.line != d.span.end_line:
        return None
    text = d.replacement
    if not text:
        return text
    line = d.source.line(d.span.line)
    before = line[: d.span.column - 1][-1:]
    after = line[d.span.end_column - 1 :][:1]
    # Keep words apart: `!a` becomes `not a`.
    if _form_one_word(before, text[0]):
        text = " " + text
    if _form_one_word(text[-1], after):
        text += " "
    return text


def _form_one_word(a: str, b: str) -> bool:
    """Would two adjacent characters be read as parts of one word?"""
    return bool(re.fullmatch(r"\w\w", a + b))
