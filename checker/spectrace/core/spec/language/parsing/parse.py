"""The entry points of the parser, which turns the text of a spec into a syntax tree.

The text is first cleaned of tabs and of look-alike characters (pasted.py). A valid text is then
parsed in one go (tables.py); any other goes to recover.py, which finds all errors.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import lru_cache

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building import Builder
from spectrace.core.spec.language.building.children import Note
from spectrace.core.spec.language.parsing.pasted import normalize, without_tabs
from spectrace.core.spec.language.parsing.tables import CleanParse, parse_cleanly, try_parse
from spectrace.core.spec.typed.depth import READ_DEPTH, limit_call_depth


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
    ambiguities: tuple[Diagnostic, ...] = ()  # errors, except for `fmt`, which adds the brackets


def list_ambiguities(notes: list[Note], source: Source) -> tuple[Diagnostic, ...]:
    return tuple(Diagnostic("E110", text, at, source, None, hint) for text, at, hint in notes)


def parse_all(
    source: Source, attempt: Callable[[str], CleanParse | None] = parse_cleanly
) -> Parsed:
    """Parses a text, or as much of it as possible. `attempt` is the parser for valid texts."""
    cleaned, tab_errors = without_tabs(normalize(source))
    if clean := attempt(cleaned.text):
        tree, notes = clean
        return Parsed(tree, tab_errors, frozenset(), cleaned, list_ambiguities(notes, cleaned))
    from spectrace.core.spec.language.parsing.recover import recover  # only broken texts need it

    tree, problems, unparsed_names = recover(cleaned, broken=True)
    return Parsed(tree, tab_errors + problems, unparsed_names, cleaned)


_cached_parse = lru_cache(maxsize=128)(parse_cleanly)


def read_once(source: Source) -> Parsed:
    """Like `parse_all`, but cached by text, so the tree must not be changed.

    The same text is often read again: to type the expressions that relate a log to the spec, as an
    imported module or the abstract spec of a refinement, and under another file name in each record
    of a run.
    """
    return parse_all(source, _cached_parse)


def parse_expression(source: Source) -> s.Expr:
    """One expression on its own. Raises SpecErrors.

    Unlike a spec, it may have `0 < x < 9` or the field `step` of a log, whose meanings are clear.
    """
    source = normalize(source)
    builder = Builder()
    tree = try_parse(source.text, "expr", builder)
    if tree is None:
        from spectrace.core.spec.language.parsing.explain import parse_or_explain

        tree = parse_or_explain(source, "expr")
    for code, text, span, expected, hint in builder.losses:
        raise SpecErrors([Diagnostic(code, text, span, source, expected, hint)])
    assert isinstance(tree, s.Expr)
    return tree
