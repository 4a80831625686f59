"""Finds the errors of a spec that other errors hide, and for each line a hint that corrects it all.

A line that does not parse hides its other mistakes, and a declaration those in its uses. So the
known corrections are applied to a copy of the text, which is read again until none is left. They
are the rewrites of habits.py, and the fixes that hints carry (hints.py), except guesses. The user
sees the last form of each changed line, and the errors that remain in the copy.

If the changes of a line leave a syntax error, or cause another error, all is tried again with that
line *frozen* as the user wrote it.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Protocol

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.source import Source
from spectrace.core.spec.language.habits import HEAD, PLACE, STEP, Line, rewrite_line
from spectrace.core.spec.language.hints import (
    FixableDiagnostic,
    proposed_replacement,
    with_fix,
    write_instead,
)
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.parsing.raw_lines import code, line_span

Errors = dict[int, list[Diagnostic]]  # by the index of their line
Lines = list[tuple[int, str]]  # of the copy, each with the index of its line in the source
MAX_ROUNDS = 30
MAX_WORK = 5000  # lines that an attempt reads again, so that a long text has fewer rounds
MAX_WIDTH = 400  # of a line that is corrected


class Reading(Protocol):
    """What load.py returns for a text."""

    source: Source
    names: Names
    errors: list[Diagnostic]


def explain_errors(reading: Reading, read: Callable[[Source], Reading]) -> list[Diagnostic]:
    """The errors of a reading, with all that their correction uncovers."""
    if not reading.errors or any(d.code == "E101" for d in reading.errors):  # tabs shift columns
        return reading.errors
    source, original = reading.source, _group_errors(reading)
    frozen: set[int] = set()
    while True:
        lines, first, last = _correct(reading, read, frozen)
        left = [_move_back(d, source, lines) if _is_in(d, source) else d for d in last.errors]
        failed = {
            n
            for d, raw in zip(left, last.errors, strict=True)
            if _is_in(d, source)
            and (n := d.span.line - 1) in first
            and not (raw in last.names.report.errors and _is_no_worse(d, first[n]))
        }
        if failed <= frozen:
            break
        frozen |= failed
    found = (
        [_find_same(d, original[d.span.line - 1]) or d for d in left] if first else reading.errors
    )
    for n, errors in first.items():
        new = "\n".join(text for origin, text in lines if origin == n)
        if new == _apply_fixes(source.lines[n], original[n]):  # its own hints have said it all
            found += [d for d in original[n] if d not in found]
        else:
            found.append(_suggest(source, n + 1, new, errors[0]))
    return sorted(found, key=lambda d: d.span.line)


def _correct(
    reading: Reading, read: Callable[[Source], Reading], frozen: set[int]
) -> tuple[Lines, Errors, Reading]:
    """Returns the corrected copy, the errors of each line at its first change, and its reading."""
    lines = list(enumerate(reading.source.lines))
    first: Errors = {}
    for _ in range(min(MAX_ROUNDS, MAX_WORK // len(lines))):
        old = [text for _, text in lines]
        errors = {i: x for i, x in _group_errors(reading).items() if lines[i][0] not in frozen}
        # A fix is right only for the types that it has seen, so habits are rewritten first.
        changed = _rename(old, errors) or _rewrite_habits(old, errors, reading.names)
        for i in () if changed else errors:
            exact = [d for d in errors[i] if isinstance(d, FixableDiagnostic) and not d.is_guess]
            if (new := _apply_fixes(old[i], exact)) != old[i]:
                changed[i] = new
        if not changed:
            break
        first = {lines[i][0]: errors[i] for i in changed} | first
        lines = [
            (n, x) for i, (n, text) in enumerate(lines) for x in changed.get(i, text).split("\n")
        ]
        reading = read(replace(reading.source, text="\n".join(text for _, text in lines)))
    return lines, first, reading


def _is_no_worse(d: Diagnostic, before: list[Diagnostic]) -> bool:
    """Was this error of names or types there before the line was changed, perhaps hidden?"""
    return bool(_find_same(d, before)) or any(x.code.startswith("E1") for x in before)


def _find_same(d: Diagnostic, others: list[Diagnostic]) -> Diagnostic | None:
    same = [x for x in others if (x.source.name, x.message) == (d.source.name, d.message)]
    return next((x for x in same if x.span == d.span), same[0]) if same else None


def _is_in(d: Diagnostic, source: Source) -> bool:
    return d.source.name == source.name


def _group_errors(reading: Reading) -> Errors:
    errors: Errors = defaultdict(list)
    for d in sorted(reading.errors, key=lambda d: d.code):
        if _is_in(d, reading.source) and 0 < len(d.source.line(d.span.line)) < MAX_WIDTH:
            errors[d.span.line - 1].append(d)
    return errors


def _indent(text: str) -> int:
    return len(text) - len(text.lstrip())


def _list_below(texts: list[str], i: int, indent: int) -> list[int]:
    """The indices of the lines with code after the index i, while they are indented this far."""
    rest = (j for j in range(i + 1, len(texts)) if code(texts[j]))
    return list(takewhile(lambda j: _indent(texts[j]) >= indent, rest))


def _rename(texts: list[str], errors: Errors) -> dict[int, str]:
    """Changes a name that cannot be used, and adds its error to `errors` for each line with it."""
    for d in [d for group in errors.values() for d in group]:
        i, name = d.span.line - 1, d.source.snippet(d.span)
        if d.code == "E107" and name == "sent":  # as a keyword, it is followed by a message
            use, block = r"\bsent\b(?! +[A-Z])", list(range(len(texts)))
        elif re.search(r"hides \w+ variable", d.message) and re.match(HEAD, texts[i].lstrip()):
            # `self.x` and the target of an assignment mean the variable, and not the parameter.
            use = rf"(?<![\w.]){name}\b(?!(?:{STEP})* *[-+:]?=[^=])"
            block = [i, *_list_below(texts, i, _indent(texts[i]) + 1)]
        else:
            continue
        block = [j for j in block if re.search(use, code(texts[j]))]
        errors.update({j: [d, *errors.get(j, [])] for j in block})
        return {j: re.sub(use, f"{name}_", texts[j]) for j in block}
    return {}


def _rewrite_habits(texts: list[str], errors: Errors, names: Names) -> dict[int, str]:
    """Rewrites one habit in each line. Returns the changed lines by their indices."""
    texts, changed = list(texts), {}
    for i in sorted(errors):
        indent = depth = _indent(texts[i])
        old = texts[i][indent : len(code(texts[i]))]
        below = [code(texts[j])[indent:] for j in _list_below(texts, i, indent)]
        above = []
        for text in filter(None, map(code, reversed(texts[:i]))):
            if depth and _indent(text) <= depth:
                above.append(text.lstrip())
                depth = _indent(text)
        new = rewrite_line(Line(old, errors[i], above, below, "\n".join(texts), names))
        if new != old:
            changed[i] = texts[i] = texts[i].replace(old, new.replace("\n", "\n" + " " * indent), 1)
    return changed


def _apply_fixes(text: str, errors: Sequence[Diagnostic]) -> str:
    """Applies the fixes of a line from the right, and skips those that overlap."""
    limit = len(text) + 2
    for d in sorted(errors, key=lambda d: -d.span.column):
        at, new = d.span, proposed_replacement(d)
        if new is not None and at.end_column <= limit:
            text, limit = text[: at.column - 1] + new + text[at.end_column - 1 :], at.column
    return text


def _suggest(source: Source, n: int, new: str, d: Diagnostic) -> Diagnostic:
    """The one error for the line with the number n, whose hint is its last form."""
    new = new.removesuffix(source.lines[n - 1][len(code(source.line(n))) :])  # its comment
    new = re.sub(rf"\bnot ({PLACE}) != (?=none\b|\[\]|\{{\}})", r"\1 == ", new)
    hint = write_instead(new.lstrip())
    if "\n" in new:
        hint = with_fix(f"write these lines in its place:\n{new}", new.lstrip())
    return FixableDiagnostic(d.code, d.message, line_span(source, n), source, None, hint)


def _move_back(d: Diagnostic, source: Source, lines: Lines) -> Diagnostic:
    """An error of the copy as one of the source."""

    def renumber(line: int) -> int:
        return lines[min(line, len(lines)) - 1][0] + 1

    number = renumber(d.span.line)
    message = re.sub(r"(?<=\bline )\d+", lambda x: str(renumber(int(x[0]))), d.message)
    at = replace(d.span, line=number, end_line=renumber(d.span.end_line))
    if d.source.line(d.span.line) == source.line(number):
        return replace(d, message=message, span=at, source=source)
    return Diagnostic(d.code, message, line_span(source, number), source, d.expected, d.hint)
