"""Finds the automatic fixes that error reports and editors offer for the errors in a spec.

A fix is replacement text for the span of a diagnostic, such as `count` for `cuont`. It comes
from a hint that carries a replacement (hints.py). A fix is offered only if it removes the error and
causes no new one, which is tested by applying it and loading the text again. The fix for a syntax
error may uncover errors elsewhere.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.language.hints import proposed_replacement
from spectrace.core.spec.language.load import read_text
from spectrace.core.spec.language.parsing.parts import parse_parts

MAX_FIXES = 20  # per text, because each fix is verified by loading the text again


def suggest_fixes(diagnostics: Iterable[Diagnostic]) -> Iterator[str | None]:
    """For each diagnostic, the replacement for its span, or None."""
    diagnostics = list(diagnostics)
    # Tabs were expanded before parsing, so the spans do not match the file.
    has_tabs = any(d.code == "E101" for d in diagnostics)
    errors_by_file: dict[str, list[Diagnostic]] = {}
    attempts = 0
    for d in diagnostics:
        replacement = proposed_replacement(d)
        if replacement is None or has_tabs or attempts >= MAX_FIXES:
            yield None
            continue
        attempts += 1
        if d.source.name not in errors_by_file:
            errors_by_file[d.source.name] = _errors(d.source)
        yield replacement if _removes_error(d, replacement, errors_by_file[d.source.name]) else None


def _removes_error(d: Diagnostic, text: str, before: list[Diagnostic]) -> bool:
    """Does this replacement remove the error without causing a new one?"""
    after = _errors(Source(d.source.name, apply_replacement(d.source.text, d.span, text)))
    # A syntax error may hide other errors, so it is enough that none is left at this place.
    if d.code.startswith("E1"):
        end = d.span.column + len(text)
        unrelated = {x.message for x in before} - {d.message}
        here = [x.span for x in after if x.span.line == d.span.line and x.message not in unrelated]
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
