"""Automatic fixes: replacement text for the span of a diagnostic.

They are taken from hints that name a replacement.  A fix is offered only if it removes the error
and causes no new one.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator

from spectrace.base.errors import Diagnostic, SpecErrors
from spectrace.base.source import Source, Span
from spectrace.language.load import read_text
from spectrace.language.parts import parse_parts

HINTS = re.compile(
    r"did you mean `([^`]+)`\?|write `([^`]+)`(?:[ :](?!.*, or ).*)?|compare it: `([^`]+)`|it may be none; `([^`]+)` is its value"
    r"|a (?:set|sequence) of it is `([^`]+)`|the numbers below it are `([^`]+)`|its (?:keys|size) (?:are|is) `([^`]+)`"
)
DELETE_HINT = "end the line here"  # this hint means: delete the span
MAX_FIXES = 20  # per text, because each fix is verified by loading the text again


def suggest_fixes(found: Iterable[Diagnostic]) -> Iterator[str | None]:
    """For each diagnostic, the replacement for its span, or None."""
    # by file
    all_ = list(found)
    tried = 0
    errors = dict[str, list[Diagnostic]]()
    tabs = any(d.code == "E101" for d in all_)  # tabs were expanded, so spans do not match the file
    for d in all_:
        text = None if tabs or tried >= MAX_FIXES else proposed_replacement(d)
        if text is not None:
            tried += 1
            before = errors.get(d.source.name) or errors.setdefault(
                d.source.name, _errors(d.source)
            )
            text = text if _removes_error(d, text, before) else None
        yield text


def proposed_replacement(d: Diagnostic) -> str | None:
    """The replacement that the hint names, if any."""
    if d.hint and d.hint.startswith(DELETE_HINT):
        return ""
    match = HINTS.fullmatch(d.hint or "")
    if match is None or d.span.line != d.span.end_line:
        return None
    text: str = next(filter(None, match.groups()))
    line = d.source.line(d.span.line)
    before = line[: d.span.column - 1][-1:]
    after = line[d.span.end_column - 1 :][:1]
    # `!a` is `not a`
    return " " * _joined(before, text[:1]) + text + " " * _joined(text[-1:], after)


def _joined(a: str, b: str) -> bool:
    """Would these two be read as one word?"""
    return bool(re.fullmatch(r"\w\w", a + b))


def _removes_error(d: Diagnostic, text: str, before: list[Diagnostic]) -> bool:
    """Does this replacement remove the error without causing a new one?"""
    after = _errors(Source(d.source.name, apply_replacement(d.source.text, d.span, text)))
    if d.code.startswith("E1"):  # a syntax error may hide other errors
        end = d.span.column + len(text)
        known = {x.message for x in before} - {d.message}
        here = [x.span for x in after if x.span.line == d.span.line and x.message not in known]
        return not any(span.column <= end and d.span.column <= span.end_column for span in here)
    return Counter(x.message for x in after) < Counter(x.message for x in before)


def _errors(source: Source) -> list[Diagnostic]:
    try:
        return read_text(source, parse=parse_parts).errors
    except SpecErrors as why:
        return why.diagnostics


def apply_replacement(text: str, span: Span, new: str) -> str:
    """The text with a single-line span replaced by `new`."""
    lines = text.split("\n")
    line = lines[span.line - 1]
    lines[span.line - 1] = line[: span.column - 1] + new + line[span.end_column - 1 :]
    return "\n".join(lines)


__all__ = ["apply_replacement", "suggest_fixes"]
