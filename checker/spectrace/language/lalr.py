"""The LALR parser: Lark's tables for the grammar, with the rules of the Builder as its
callbacks.
"""

from __future__ import annotations

import io
import sys
import threading
from collections.abc import Callable
from functools import lru_cache
from operator import itemgetter
from pathlib import Path
from typing import Any

import lark
from lark import Lark
from lark.grammar import NonTerminal, Rule

from spectrace.base import cache
from spectrace.language import syntax as s
from spectrace.language.building import Builder
from spectrace.language.layout import IndentationLayout
from spectrace.language.lexer import Lexer

GRAMMAR = Path(__file__).with_name("grammar")
START = ("start", "expr")


class _Callbacks(threading.local):
    """Forwards the reductions of the shared parser to the Builder of this thread's current
    parse.
    """

    def __init__(self) -> None:
        self.builder = Builder()

    def of(self, rule: Rule) -> Callable[[list[Any]], Any]:
        """The callback that builds a rule's value from its children.  As in Lark's trees, the
        children of a `_rule` become those of its parent, and a `?rule` with one child is that
        child.
        """
        name = rule.alias or rule.options.template_source or rule.origin.name
        method = None if name.startswith("_") else getattr(Builder, name, None)
        inlined = [
            i
            for i, symbol in enumerate(rule.expansion)
            if not symbol.is_term and symbol.name.startswith("_")
        ][::-1]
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
    """Replaces a Rule in the tables of the parser, which looks it up at each reduction: a Rule is
    slow to hash and compare.
    """

    def __init__(self, rule: Rule) -> None:
        self.origin = NonTerminal(sys.intern(str(rule.origin.name)))
        self.expansion = rule.expansion


@lru_cache(maxsize=1)
def parser() -> Lark:
    """The shared parser."""
    made = Lark.__new__(Lark)._load(
        io.BytesIO(tables()), postlex=IndentationLayout(), _plugins={"ContextualLexer": Lexer}
    )
    conf: Any = made.parse_interactive("", START[0]).parser_state.parse_conf
    reductions = {rule: _Reduction(rule) for rule in conf.callbacks}
    conf.callbacks.clear()
    conf.callbacks.update({reduction: CALLBACKS.of(rule) for rule, reduction in reductions.items()})
    for actions in conf.states.values():
        actions.update(
            {
                name: (action, reductions[to])
                for name, (action, to) in actions.items()
                if isinstance(to, Rule)
            }
        )
    return made


def tables() -> bytes:
    """The parser as Lark saves it.

    Cached on disk, since building it takes a quarter of a second.
    """
    text = "\n".join(path.read_text(encoding="utf-8") for path in sorted(GRAMMAR.glob("*.lark")))
    name = f"grammar {lark.__version__} {sys.version_info[:2]} {text}"
    if (kept := cache.read(name)) is not None:
        return kept
    made = Lark(
        text,
        parser="lalr",
        start=list(START),
        keep_all_tokens=True,
        maybe_placeholders=False,
        postlex=IndentationLayout(),
    )
    made.save(saved := io.BytesIO(), {"postlex"})
    cache.write(name, saved.getvalue())
    return saved.getvalue()


def run(text: str, start: str = "start") -> tuple[s.File | s.Expr, Builder]:
    """Parses a whole text; the builder holds the errors that the grammar cannot detect.

    Raises UnexpectedInput, BadIndent.
    """
    CALLBACKS.builder = builder = Builder()
    return parser().parse(text, start=start), builder  # type: ignore[return-value]
