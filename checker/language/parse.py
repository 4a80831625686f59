"""Text to syntax tree.  A valid text is parsed in one go; any other goes to recover.py, which finds all errors."""

from __future__ import annotations

import io
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import lru_cache
from operator import itemgetter
from pathlib import Path
from typing import Any

import lark
from lark import Lark
from lark.exceptions import UnexpectedInput
from lark.grammar import NonTerminal, Rule

from spectrace.checker.caching import cache
from spectrace.checker.core.depth import READ_DEPTH, at_most
from spectrace.checker.errors import Diagnostic, SpecErrors
from spectrace.checker.language import syntax as s
from spectrace.checker.language.building import Builder
from spectrace.checker.language.layout import BadIndent, Layout
from spectrace.checker.language.lexer import Lexer
from spectrace.checker.language.pasted import tidy, without_tabs
from spectrace.checker.source import Source, Span

GRAMMAR = Path(__file__).with_name("grammar")
START = ("start", "expr")


class _Callbacks:
    """Forwards the reductions of the shared parser to the Builder of the current parse."""

    def __init__(self) -> None:
        self.builder = Builder()

    def of(self, rule: Rule) -> Callable[[list[Any]], Any]:
        """What makes the value of a rule from those of its symbols.  As in Lark's trees, the children of a `_rule` become those
        of its parent, and a `?rule` with one child is that child."""
        name = rule.alias or rule.options.template_source or rule.origin.name
        method = None if name.startswith("_") else getattr(Builder, name, None)
        inlined = [i for i, symbol in enumerate(rule.expansion) if not symbol.is_term and symbol.name.startswith("_")][::-1]
        optional = rule.options.expand1 and not rule.alias
        if not inlined and optional and len(rule.expansion) == 1:
            return itemgetter(0)
        if not inlined and name.startswith("_"):
            return list

        def reduce(c: list[Any]) -> Any:
            for i in inlined:
                if i:
                    c[i : i + 1] = c[i]
                else:  # a repetition grows in place, or a long one would take quadratic time
                    c[0] += c[1:]
                    c = c[0]
            if optional and len(c) == 1:
                return c[0]
            return method(self.builder, c) if method else c

        return reduce


CALLBACKS = _Callbacks()


class _Reduction:
    """Replaces a Rule in the tables of the parser, which looks it up at each reduction: a Rule is slow to hash and compare."""

    def __init__(self, rule: Rule) -> None:
        self.origin, self.expansion = NonTerminal(sys.intern(str(rule.origin.name))), rule.expansion


@lru_cache(maxsize=1)
def parser() -> Lark:
    """The shared parser."""
    made = Lark.__new__(Lark)._load(io.BytesIO(tables()), postlex=Layout(), _plugins={"ContextualLexer": Lexer})
    conf: Any = made.parse_interactive("", START[0]).parser_state.parse_conf
    reductions = {rule: _Reduction(rule) for rule in conf.callbacks}
    conf.callbacks.clear()
    conf.callbacks.update({reduction: CALLBACKS.of(rule) for rule, reduction in reductions.items()})
    for actions in conf.states.values():
        actions.update({name: (action, reductions[to]) for name, (action, to) in actions.items() if isinstance(to, Rule)})
    return made


def tables() -> bytes:
    """The parser as Lark saves it.  Cached on disk, since building it takes a quarter of a second."""
    text = "\n".join(path.read_text(encoding="utf-8") for path in sorted(GRAMMAR.glob("*.lark")))
    name = f"grammar {lark.__version__} {sys.version_info[:2]} {text}"
    if (kept := cache.read(name)) is not None:
        return kept
    made = Lark(text, parser="lalr", start=list(START), keep_all_tokens=True, maybe_placeholders=False, postlex=Layout())
    made.save(saved := io.BytesIO(), {"postlex"})
    cache.write(name, saved.getvalue())
    return saved.getvalue()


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
        with at_most(READ_DEPTH):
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


Sound = tuple[s.File, list[tuple[str, Span, str]]]  # a tree and the notes of its Builder


def _sound(text: str) -> Sound | None:
    """None if the text has an error."""
    try:
        tree, builder = run(text if text.endswith("\n") else text + "\n")
    except (UnexpectedInput, BadIndent):
        return None
    assert isinstance(tree, s.File)
    return None if builder.problems else (tree, builder.notes)


def parse_all(source: Source, sound: Callable[[str], Sound | None] = _sound) -> Parsed:
    """Reads a text, or as much of it as can be read."""
    typed, tabs = without_tabs(tidy(source))
    if found := sound(typed.text):
        warnings = tuple(Diagnostic("W606", text, at, typed, None, hint) for text, at, hint in found[1])
        return Parsed(found[0], tabs, frozenset(), typed, warnings)
    from spectrace.checker.language.recover import recover  # only broken texts need it

    tree, problems, torn = recover(typed, broken=True)
    return Parsed(tree, tabs + problems, torn, typed)


_kept = lru_cache(maxsize=128)(_sound)


def read_once(source: Source) -> Parsed:
    """Like `parse_all`, but trees are shared and must not be changed.  A text is needed again for the expressions of a binding,
    as a module or an abstract spec, and under another name in each record."""
    return parse_all(source, _kept)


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
