"""Text to syntax tree.  A valid text is parsed in one go; any other goes to recover.py, which finds all errors."""

from __future__ import annotations

import io
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any

import lark
from lark import Lark
from lark.exceptions import UnexpectedInput

from spectrace.checker.caching import cache
from spectrace.checker.core.depth import READ, at_most
from spectrace.checker.errors import Diagnostic, SpecErrors
from spectrace.checker.language import syntax as s
from spectrace.checker.language.building import Builder
from spectrace.checker.language.layout import BadIndent, Layout
from spectrace.checker.language.pasted import tidy, without_tabs
from spectrace.checker.source import Source, Span

GRAMMAR = Path(__file__).with_name("grammar")
START = ("start", "expr")


class _Callbacks:
    """Forwards the callbacks of the shared parser to the Builder of the current parse."""

    def __init__(self) -> None:
        self.builder = Builder()

    def __getattr__(self, rule: str) -> object:
        method = getattr(Builder, rule)  # AttributeError here is a bug: a grammar rule has no method
        return lambda c: method(self.builder, c)


CALLBACKS = _Callbacks()


@lru_cache(maxsize=1)
def parser() -> Lark:
    """The shared parser.  Its tables are cached on disk, since building them takes a quarter of a second."""
    text = "\n".join(path.read_text(encoding="utf-8") for path in sorted(GRAMMAR.glob("*.lark")))
    name = f"grammar {lark.__version__} {sys.version_info[:2]} {text}"
    given: dict[str, Any] = {"postlex": Layout(), "transformer": CALLBACKS}
    if (kept := cache.read(name)) is not None:
        return Lark.__new__(Lark)._load(io.BytesIO(kept), **given)
    made = Lark(text, parser="lalr", start=list(START), keep_all_tokens=True, maybe_placeholders=False, **given)
    made.save(tables := io.BytesIO(), set(given))
    cache.write(name, tables.getvalue())
    return made


def run(text: str, start: str = "start") -> tuple[s.File | s.Expr, Builder]:
    """Parses a whole text; the builder holds the errors found outside the grammar.  Raises UnexpectedInput, BadIndent."""
    CALLBACKS.builder = builder = Builder()
    return parser().parse(text, start=start), builder  # type: ignore[return-value]


def parse(source: Source) -> s.File:
    """The syntax tree of a text.  Raises SpecErrors."""
    with not_too_deep(source):
        read = parse_all(source)
    if read.problems:
        raise SpecErrors(read.problems)
    return read.tree


@contextmanager
def not_too_deep(source: Source, place: Callable[[], Span | None] = lambda: None) -> Iterator[None]:
    """Turns RecursionError into SpecErrors.  `place` gives the span being processed; the default is the longest line."""
    try:
        with at_most(READ):
            yield
    except RecursionError:
        number = max(range(len(source.lines)), key=lambda i: len(source.lines[i])) + 1
        at = place() or Span(number, 1, number, len(source.line(number)) + 1)
        hint = "name parts of it by definitions"
        raise SpecErrors([Diagnostic("E109", "this is nested too deeply", at, source, hint=hint)]) from None


@dataclass(frozen=True)
class Parsed:
    """The result of parsing with error recovery.  `torn`: the names in the parts that did not parse.  `source`: the text with
    tabs expanded."""

    tree: s.File
    problems: list[Diagnostic]
    torn: frozenset[str]
    source: Source
    warnings: tuple[Diagnostic, ...] = ()


def parse_all(source: Source) -> Parsed:
    """Reads a text, or as much of it as can be read."""
    typed, tabs = without_tabs(tidy(source))
    try:
        tree, builder = run(typed.text if typed.text.endswith("\n") else typed.text + "\n")
    except (UnexpectedInput, BadIndent):
        builder = None
    if builder is not None and not builder.problems:
        assert isinstance(tree, s.File)
        warnings = tuple(Diagnostic("W606", text, at, typed, None, hint) for text, at, hint in builder.notes)
        return Parsed(tree, tabs, frozenset(), typed, warnings)
    from spectrace.checker.language.recover import recover  # only broken texts need it

    tree, problems, torn = recover(typed)
    return Parsed(tree, tabs + problems, torn, typed)


def parse_expression(source: Source) -> s.Expr:
    """One expression on its own.  Raises SpecErrors."""
    from spectrace.checker.language.recover import diagnose_expression

    source = tidy(source)
    try:
        tree, _ = run(source.text, "expr")
    except Exception as e:
        raise SpecErrors([diagnose_expression(source, e)]) from None
    assert isinstance(tree, s.Expr)
    return tree
