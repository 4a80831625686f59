"""Layout: which line breaks are tokens, and where blocks begin and end.

An indented line opens a block if the previous line starts with one of BLOCK_HEADS, or is a `def`
without `=`; otherwise it is a continuation line. Line breaks inside brackets are ignored. Tokens
are passed on without lookahead, because the lexer depends on the parser's state.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.source import Span
from spectrace.core.spec.language.syntax import DECLARATIONS, MEMBERS, MODALS
from spectrace.core.spec.language.syntax.tokens import Token, make_token_at

STATEMENT_HEADS = frozenset(
    ["DEF", "ACTION", "ON", "IF", "ELIF", "ELSE", "FOR", "JOINTLY", "STRONGLY", "FAIR"]
)
SCENARIO_HEADS = frozenset(["SCENARIO", "IMPOSSIBLE"])
# between the actions of `steps`
CONTROL_HEADS = frozenset(["IF", "ELIF", "ELSE", "WHILE", "EITHER", "OR"])
OTHER_HEADS = frozenset(["PROTOCOL", "IMPORT", "STEPS", "PROCESS", "SINGLE", "REFINES", "INSTANCE"])
BLOCK_HEADS = CONTROL_HEADS | (STATEMENT_HEADS - {"DEF"}) | SCENARIO_HEADS | OTHER_HEADS
# in their blocks, a keyword of DECLARATION_WORDS starts a line as a plain name
NAMING_HEADS = STATEMENT_HEADS | SCENARIO_HEADS
BEFORE_NAME = frozenset(["LIVENESS", "FIELD", "FORALL", "EXISTS", "FOR", "ENABLED", "SENT"])
BRACKETS = {"(": 1, "[": 1, "{": 1, ")": -1, "]": -1, "}": -1}
DECLARATION_WORDS = frozenset(
    w.upper() for w in (*DECLARATIONS, *MEMBERS, "await", "break", "continue", "either", "while")
)


class BadIndent(Exception):
    """A line whose indentation matches no open block."""

    def __init__(self, span: Span, wanted: list[int]) -> None:
        super().__init__(span)
        self.span = span
        self.wanted = wanted


def apply_layout(stream: Iterator[Token]) -> Iterator[Token]:
    """Turns the line breaks of one text into _NL, _INDENT and _DEDENT. Raises BadIndent."""
    levels = [0]
    heads = [""]
    depth = 0
    first = ""
    valued = False
    previous = ""
    for token in stream:
        if token.type != "_NL":
            if not first and token.type in DECLARATION_WORDS and heads[-1] in NAMING_HEADS:
                token.type = "NAME"  # a variable may be called `step`
            if first == "LIVENESS" and token in MODALS and previous not in BEFORE_NAME:
                token.type = token.upper()  # elsewhere these words are names
            previous = token.type
            first = first or token.type
            first = "STEPS" if token.type == "STEPS" else first
            valued = valued or token == "="
            depth += BRACKETS.get(token, 0)
            yield token
        elif depth <= 0:
            indent = len(token) - token.rindex("\n") - 1
            opens = first in BLOCK_HEADS or (first == "DEF" and not valued)
            if indent <= levels[-1] or opens or not first:
                inner = "STEPS" if heads[-1] == "STEPS" and first in CONTROL_HEADS else first
                yield from _line_end(token, indent, levels)
                heads[len(levels) :] = []
                heads += [inner] * (len(levels) - len(heads))
                first = ""
                valued = False


def _line_end(token: Token, indent: int, levels: list[int]) -> Iterator[Token]:
    """Yields the end of a logical line, then _INDENT or _DEDENT tokens for the next line.

    Raises BadIndent.
    """
    yield token
    if indent > levels[-1]:
        levels.append(indent)
        yield make_token_at("_INDENT", "", token)
    if indent not in levels:
        line = token.end_line
        raise BadIndent(Span(line, 1, line, indent + 1), levels)
    while indent < levels[-1]:
        levels.pop()
        yield make_token_at("_DEDENT", "", token)
