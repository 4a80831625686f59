"""Lark's LALR parser for specs, with the methods of Builder, which make the tree, as callbacks.

Valid texts are read by tables.py, which starts faster. This parser reads the texts that tables.py
has rejected, since its errors say what was expected.
"""

from __future__ import annotations

import io
import sys
import threading
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Any

import lark
from lark import Lark, Tree
from lark.lark import PostLex

from spectrace.core.base import cache
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building import Builder
from spectrace.core.spec.language.parsing.layout import apply_layout
from spectrace.core.spec.language.parsing.tables import GRAMMAR
from spectrace.core.spec.language.syntax.tokens import make_token_at

START = ("start", "expr")


class IndentationLayout(PostLex):
    """Runs layout.py between Lark's lexer and its parser, to turn indentation into tokens."""

    always_accept = ("_NL",)

    def process(self, stream: Iterator[Any]) -> Iterator[Any]:
        return apply_layout(make_token_at(token.type, token, token) for token in stream)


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
    # The saved parser refers to classes of this package by name, hence one of them in the key.
    key = f"parser {IndentationLayout} {lark.__version__} {sys.version_info[:2]} {grammar}"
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
