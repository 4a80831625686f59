"""The base class and helpers of the parser's callbacks, which build the syntax tree of a spec.

When the parser has matched a grammar rule, it calls the method of that name with the list `c` of
the rule's children: the tokens, keywords and punctuation included, and the values that the
callbacks of inner rules have returned. For `param n: int = 3`, these are `param`, `n`, `:`, a type
node, `=`, a number node and the line end. The helpers pick children out of such a list, and compute
spans: the lines and columns of the text that a node covers.

An argument list is the one child that is a tuple: (the arguments, the generators or None, the
closing bracket).
"""

from __future__ import annotations

from typing import Any, NamedTuple

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.syntax.tokens import Token

Note = tuple[str, Span, str]  # an ambiguity: its text, its place and its hint


class Problem(NamedTuple):
    """A syntax error, which becomes a Diagnostic once its source is known."""

    code: str
    message: str
    span: Span
    expected: str | None = None
    hint: str | None = None


def span_of(x: Any) -> Span:
    """The span of a token or a node."""
    if hasattr(x, "span"):
        return x.span  # type: ignore[no-any-return]
    return Span(x.line, x.column, x.end_line, x.end_column)  # errors hold Lark's own tokens


def span_over(c: list[Any]) -> Span:
    """The span from the first child to the last."""
    start: Any = c[0] if isinstance(c[0], Token) else c[0].span
    end: Any = c[-1] if isinstance(c[-1], Token) else c[-1].span
    return Span(start.line, start.column, end.end_line, end.end_column)


def head_span(c: list[Any]) -> Span:
    """The span of a declaration or statement, without its line end and block."""
    # The tokens of layout have names that begin with `_`, and a block is a list.
    for last in reversed(c):
        if not (last.type.startswith("_") if isinstance(last, Token) else isinstance(last, list)):
            break
    return span_over([c[0], last])


def nodes(c: list[Any]) -> list[Any]:
    """Returns the children that are not tokens."""
    return [x for x in c if not isinstance(x, Token)]


def after(c: list[Any], word: str) -> Any:
    """The child after the token `word`, or None."""
    return next(iter(all_after(c, word)), None)


def all_after(c: list[Any], word: str) -> list[Any]:
    """All children after the token `word`; empty if it is absent."""
    for i, x in enumerate(c):
        if isinstance(x, Token) and x == word and x.type != "NAME":
            return c[i + 1 :]
    return []


def start_of(x: Any) -> tuple[int, int]:
    """Returns the line and column at which a token or node begins."""
    p: Any = x if isinstance(x, Token) else x.span
    return p.line, p.column


def end_of(x: Any) -> tuple[int, int]:
    """Returns the line and column at which a token, node or argument list ends."""
    p = span_of(x[2] if isinstance(x, tuple) else x)
    return p.end_line, p.end_column


class Children:
    """The base of the callbacks. It collects errors (`problems`) and ambiguities (`notes`)."""

    def __init__(self) -> None:
        self.problems: list[Problem] = []
        self.losses: list[Problem] = []  # the problems for which a part of the text was dropped
        self.notes: list[Note] = []

    def ident(self, t: Token) -> s.Ident:
        """Returns the identifier of a token, and records an error if it is a reserved word."""
        if t in s.RESERVED:
            hint = f"write `{t}_`, for example"
            self.problems.append(
                Problem("E107", f"`{t}` is a reserved word", span_of(t), "a name", hint)
            )
        return s.Ident(span_of(t), str(t))

    def idents(self, c: list[Any]) -> list[s.Ident]:
        return [self.ident(t) for t in c if isinstance(t, Token) and t.type == "NAME"]

    def ident_of_any_word(self, t: Token) -> s.Ident:
        return s.Ident(span_of(t), str(t))

    def reject(
        self, message: str, span: Span, expected: str | None, hint: str | None = None
    ) -> None:
        """Records a syntax error that the grammar lets pass."""
        self.problems.append(Problem("E103", message, span, expected, hint))

    def drop(self, message: str, span: Span, expected: str | None, hint: str | None = None) -> None:
        """Rejects a text whose node will not mean what the text says."""
        self.reject(message, span, expected, hint)
        self.losses.append(self.problems[-1])

    def message_fields(self, c: list[Any]) -> list[s.Expr] | None:
        """The bracketed arguments among the children, which must not be a generator."""
        for child in c:
            if isinstance(child, tuple):
                args: list[s.Expr] = child[0]
                if generator := child[1]:
                    self.drop(
                        "`for` is not allowed here", generator.span, "the fields of a message"
                    )
                return args
        return None
