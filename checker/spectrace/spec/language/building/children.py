"""Helpers for all rules: identifiers, and the spans of a rule's children."""

from __future__ import annotations

from typing import Any

from lark import Token

from spectrace.base.source import Span
from spectrace.spec.language import syntax as s

Problem = tuple[str, str, Span, str | None, str | None]  # code, message, span, expected, hint


def span_of(x: Any) -> Span:
    """The span of a token or a node."""
    if isinstance(x, Token):
        return Span(x.line, x.column, x.end_line, x.end_column)  # type: ignore[arg-type]
    return x.span  # type: ignore[no-any-return]


def span_over(c: list[Any]) -> Span:
    """The span from the first child to the last."""
    start: Any = c[0] if isinstance(c[0], Token) else c[0].span
    end: Any = c[-1] if isinstance(c[-1], Token) else c[-1].span
    return Span(start.line, start.column, end.end_line, end.end_column)


def head_span(c: list[Any]) -> Span:
    """The span of a declaration or statement, without its line end and block."""
    for last in reversed(c):
        if not (last.type.startswith("_") if isinstance(last, Token) else isinstance(last, list)):
            break
    return span_over([c[0], last])


def nodes(c: list[Any]) -> list[Any]:
    return [x for x in c if not isinstance(x, Token)]


def after(c: list[Any], word: str) -> Any:
    """The child after the token `word`, or None."""
    return next(
        (
            c[i + 1]
            for i, x in enumerate(c)
            if isinstance(x, Token) and x == word and x.type != "NAME"
        ),
        None,
    )


def all_after(c: list[Any], word: str) -> list[Any]:
    """All children after the token `word`; empty if it is absent."""
    return next(
        (
            c[i + 1 :]
            for i, x in enumerate(c)
            if isinstance(x, Token) and x == word and x.type != "NAME"
        ),
        [],
    )


def start_of(x: Any) -> tuple[int, int]:
    p: Any = x if isinstance(x, Token) else x.span
    return p.line, p.column


def end_of(x: Any) -> tuple[int, int]:
    p = span_of(x[2] if isinstance(x, tuple) else x)
    return p.end_line, p.end_column


class Children:
    """Base of the callbacks."""

    def __init__(self) -> None:
        self.problems: list[Problem] = []
        # warnings about precedence: message, span, hint
        self.notes: list[tuple[str, Span, str]] = []

    def ident(self, t: Token) -> s.Ident:
        if t in s.RESERVED:
            self.problems.append(
                (
                    "E107",
                    f"`{t}` is a reserved word",
                    span_of(t),
                    "a name",
                    f"write `{t}_`, for example",
                )
            )
        return s.Ident(span_of(t), str(t))

    def idents(self, c: list[Any]) -> list[s.Ident]:
        return [self.ident(t) for t in c if isinstance(t, Token) and t.type == "NAME"]

    def ident_of_any_word(self, t: Token) -> s.Ident:
        return s.Ident(span_of(t), str(t))

    def generator_outside_call(self, g: s.Generator) -> None:
        self.problems.append(
            ("E103", "`for` is not allowed here", g.span, "the fields of a message", None)
        )
