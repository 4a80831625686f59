"""Finds the PlusCal algorithm in the comments of a TLA+ file, and splits it into tokens.

The codes of the translator's errors are here too, since each error is raised at a token.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.source import Source, Span

SYNTAX = "E103"
TOO_DEEP = "E109"
DECLARED_TWICE = "E201"
UNKNOWN_NAME = "E203"
ARITY = "E209"
ASSIGNED_TWICE = "E406"
NOT_A_VARIABLE = "E409"
LABELS = "E807"

OPENING = frozenset(["(", "[", "{", "<<", "⟨"])
CLOSING = frozenset([")", "]", "}", ">>", "⟩", "]_", ">>_", "⟩_"])
TAB_WIDTH = 8

_STRING = r'"(?:[^"\\\n]|\\.)*"'
# Expressions keep their text, so an operator is listed only if its parts would mean something else.
_SYMBOLS = r"::= := :> <: || |-> |- -| <=> <= >= => == /= << >>_ >> ]_ ⟩_ ... .. /\ \/ (.) (\X)"
TOKEN = re.compile(
    rf"{_STRING}|[WS]F_|\\[A-Za-z]+|[A-Za-z0-9_]+|"
    + "|".join(re.escape(symbol) for symbol in _SYMBOLS.split())
    + r"|\S"
)
NAME = re.compile(r"[0-9]*[A-Za-z_][A-Za-z0-9_]*")
_START = r"--(?=algorithm\b|fair\s+algorithm\b)"
_OUTSIDE_COMMENT = re.compile(rf"{_STRING}|\\\*.*|\(\*|{_START}")
_INSIDE_COMMENT = re.compile(rf"\(\*|\*\)|{_START}")
_COMMENT_MARK = re.compile(r"\(\*|\*\)")
_LAYOUT = re.compile(r"(?:\s+|\\\*.*)*")


class Token(NamedTuple):
    text: str
    """Empty at the end of the comment or the file."""
    source: Source
    line: int
    indent: int
    """The number of characters before it in its line."""

    @property
    def column(self) -> int:
        """The token's column as in SANY: from 1, with tab stops."""
        return len(self.source.line(self.line)[: self.indent].expandtabs(TAB_WIDTH)) + 1

    def diagnose(self, code: str, message: str, hint: str | None = None) -> Diagnostic:
        span = Span(self.line, self.indent + 1, self.line, self.indent + 1 + len(self.text))
        return Diagnostic(code, message, span, self.source, hint=hint)

    def error(self, code: str, message: str, hint: str | None = None) -> SpecErrors:
        return SpecErrors([self.diagnose(code, message, hint)])


def make_token(source: Source, offset: int, text: str) -> Token:
    line_start = source.text.rfind("\n", 0, offset) + 1
    return Token(text, source, source.text.count("\n", 0, offset) + 1, offset - line_start)


def find_algorithm(text: str) -> int | None:
    """The offset of `--algorithm` or `--fair algorithm`, outside strings and one-line comments."""
    offset = depth = 0
    while mark := (_INSIDE_COMMENT if depth else _OUTSIDE_COMMENT).search(text, offset):
        if mark[0] == "--":
            return mark.start()
        depth += (mark[0] == "(*") - (mark[0] == "*)")
        offset = mark.end()
    return None


def read_tokens(source: Source, offset: int) -> Iterator[Token]:
    """Yields the tokens from an offset on, and empty ones forever at the end of the comment.

    It is lazy, since any text may follow the algorithm.
    """
    text = source.text
    line, counted = 1, 0
    while True:
        offset = _skip_layout(source, offset)
        line += text.count("\n", counted, offset)
        counted = offset
        match = None if text.startswith("*)", offset) else TOKEN.match(text, offset)
        indent = offset - text.rfind("\n", 0, offset) - 1
        token = Token(match[0] if match else "", source, line, indent)
        if token.text == '"':
            raise token.error(SYNTAX, "this string is not closed in its line")
        yield token
        offset += len(token.text)


def _skip_layout(source: Source, offset: int) -> int:
    while True:
        if layout := _LAYOUT.match(source.text, offset):
            offset = layout.end()
        if not source.text.startswith("(*", offset):
            return offset
        offset = _skip_comment(source, offset)


def _skip_comment(source: Source, start: int) -> int:
    depth = 0
    for mark in _COMMENT_MARK.finditer(source.text, start):
        depth += 1 if mark[0] == "(*" else -1
        if depth == 0:
            return mark.end()
    raise make_token(source, start, "(*").error(SYNTAX, "this comment is never closed")
