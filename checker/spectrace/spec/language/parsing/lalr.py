"""The LALR parser: Lark's tables for the grammar, with the methods of Builder as callbacks."""

from __future__ import annotations

import io
import sys
import threading
from collections.abc import Callable
from functools import lru_cache
from pathlib import Path
from typing import Any

import lark
from lark import Lark, Tree
from lark.exceptions import UnexpectedInput

from spectrace.base import cache
from spectrace.spec.language import syntax as s
from spectrace.spec.language.building import Builder
from spectrace.spec.language.building.children import Note
from spectrace.spec.language.parsing.layout import BadIndent, IndentationLayout

GRAMMAR = Path(__file__).with_name("grammar")
START = ("start", "expr")

CleanParse = tuple[s.File, list[Note]]  # a tree and its warnings


class _CurrentParse(threading.local):
    """The Builder of this thread's latest parse. All threads share one parser."""

    def __init__(self) -> None:
        self.builder = Builder()


CURRENT = _CurrentParse()


class _Transformer:
    """Forwards each reduction to the method of the current Builder that is named like the rule."""

    def __getattr__(self, rule: str) -> Callable[[list[Any]], Any]:
        if rule.startswith("_"):
            raise AttributeError(rule)
        method = getattr(Builder, rule)
        return lambda children: method(CURRENT.builder, children)

    def __default__(self, rule: str, children: list[Any], _meta: object) -> Any:
        """A rule without a method yields its children. Lark inlines the Tree of a `_rule`."""
        return Tree(rule, children) if rule.startswith("_") else children


@lru_cache(maxsize=1)
def parser() -> Lark:
    """The shared parser. It is cached on disk, since building it takes most of a second."""
    grammar = read_grammar()
    # The saved parser refers to classes of this package by name, hence the module in the key.
    key = f"parser {__name__} {lark.__version__} {sys.version_info[:2]} {grammar}"
    saved = cache.read(key)
    if saved is None:
        buffer = io.BytesIO()
        build_parser(grammar, _Transformer()).save(buffer)
        saved = buffer.getvalue()
        cache.write(key, saved)
    return Lark.load(io.BytesIO(saved))


def read_grammar() -> str:
    """The text of all grammar files."""
    return "\n".join(path.read_text(encoding="utf-8") for path in sorted(GRAMMAR.glob("*.lark")))


def build_parser(grammar: str, transformer: object) -> Lark:
    """Builds a parser that calls the methods of `transformer` as it reduces."""
    return Lark(
        grammar,
        parser="lalr",
        start=list(START),
        keep_all_tokens=True,
        maybe_placeholders=False,
        postlex=IndentationLayout(),
        transformer=transformer,
    )


def run(text: str, start: str = "start") -> tuple[s.File | s.Expr, Builder]:
    """Parses a whole text; the builder holds the errors that the grammar cannot detect.

    Raises UnexpectedInput or BadIndent.
    """
    builder = Builder()
    CURRENT.builder = builder
    return parser().parse(text, start=start), builder  # type: ignore[return-value]


def parse_cleanly(text: str, first_line: int = 1) -> CleanParse | None:
    """Parses declarations that begin at this line, without recovery; None if there is an error."""
    try:
        tree, builder = run("\n" * (first_line - 1) + text.removesuffix("\n") + "\n")
    except (UnexpectedInput, BadIndent):
        return None
    assert isinstance(tree, s.File)
    return None if builder.problems else (tree, builder.notes)
