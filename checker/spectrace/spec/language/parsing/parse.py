"""Text to syntax tree.

A valid text is parsed in one go; any other goes to recover.py, which finds all errors.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import lru_cache

from lark.exceptions import UnexpectedInput

from spectrace.base.errors import Diagnostic, SpecErrors
from spectrace.base.source import Source, Span
from spectrace.spec.language import syntax as s
from spectrace.spec.language.parsing.lalr import run
from spectrace.spec.language.parsing.layout import BadIndent
from spectrace.spec.language.parsing.pasted import normalize, without_tabs
from spectrace.spec.typed.depth import READ_DEPTH, limit_call_depth


def parse(source: Source) -> s.File:
    """The syntax tree of a text. Raises SpecErrors."""
    with not_too_deep(source):
        parsed = parse_all(source)
    if parsed.problems:
        raise SpecErrors(parsed.problems)
    return parsed.tree


@contextmanager
def not_too_deep(source: Source, place: Callable[[], Span | None] = lambda: None) -> Iterator[None]:
    """Turns RecursionError into SpecErrors, at the span from `place` or else the longest line."""
    try:
        with limit_call_depth(READ_DEPTH):
            yield
    except RecursionError:
        number = max(range(len(source.lines)), key=lambda i: len(source.lines[i])) + 1
        at = place() or Span(number, 1, number, len(source.line(number)) + 1)
        hint = "move parts of it into definitions"
        raise SpecErrors(
            [Diagnostic("E109", "this is nested too deeply", at, source, hint=hint)]
        ) from None


@dataclass(frozen=True)
class Parsed:
    """The result of parsing with error recovery."""

    tree: s.File
    problems: list[Diagnostic]
    unparsed_names: frozenset[str]  # the names in the parts that did not parse
    source: Source  # the text as it was parsed: normalized, and with tabs expanded
    warnings: tuple[Diagnostic, ...] = ()


# a tree and its warnings (text, place, hint)
CleanParse = tuple[s.File, list[tuple[str, Span, str]]]


def _parse_cleanly(text: str) -> CleanParse | None:
    """Parses a text without error recovery; None if it has an error."""
    try:
        tree, builder = run(text if text.endswith("\n") else text + "\n")
    except (UnexpectedInput, BadIndent):
        return None
    assert isinstance(tree, s.File)
    return None if builder.problems else (tree, builder.notes)


def parse_all(
    source: Source, parse_cleanly: Callable[[str], CleanParse | None] = _parse_cleanly
) -> Parsed:
    """Reads a text, or as much of it as can be read."""
    cleaned, tab_errors = without_tabs(normalize(source))
    if clean := parse_cleanly(cleaned.text):
        warnings = tuple(
            Diagnostic("W606", text, at, cleaned, None, hint) for text, at, hint in clean[1]
        )
        return Parsed(clean[0], tab_errors, frozenset(), cleaned, warnings)
    from spectrace.spec.language.parsing.recover import recover  # only broken texts need it

    tree, problems, unparsed_names = recover(cleaned, broken=True)
    return Parsed(tree, tab_errors + problems, unparsed_names, cleaned)


_cached_parse = lru_cache(maxsize=128)(_parse_cleanly)


def read_once(source: Source) -> Parsed:
    """Like `parse_all`, but cached by text, so the tree must not be changed.

    The same text is often read again: for the expressions of a binding, as a module or an abstract
    spec, and under another file name in each record.
    """
    return parse_all(source, _cached_parse)


def parse_expression(source: Source) -> s.Expr:
    """One expression on its own. Raises SpecErrors."""
    from spectrace.spec.language.parsing.recover import diagnose_expression

    source = normalize(source)
    try:
        tree, _ = run(source.text, "expr")
    except Exception as e:
        raise SpecErrors([diagnose_expression(source, e)]) from None
    assert isinstance(tree, s.Expr)
    return tree
