"""Turns the indentation of a spec into tokens, between the lexer and the parser.

Blocks are indented as in Python, but the colon is optional. So an indented line opens a block if
the previous line starts with one of BLOCK_HEADS, or is a `def` without `=`; otherwise it is a
continuation line. Line breaks inside brackets are ignored.

    action Send             _NL _INDENT follow, as `action` is a block head
        require a           nothing follows: the next line continues this one
            and b           _NL follows
        x := 1              _NL _DEDENT follow, if the next line is not indented

A `let` that begins a continuation line gets its dot from the next line that is not indented
further.

This pass also decides whether some words are keywords or names, by the line and block that they are
in. Tokens are passed on without lookahead, because the lexer depends on the parser's state.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.source import Span
from spectrace.core.spec.language.syntax import DECLARATIONS, MEMBERS, MODALS
from spectrace.core.spec.language.syntax.tokens import Token, make_token_at

# The sets hold names of terminals; that of a keyword is the keyword in capitals. A head is the
# first token of a line that opens a block.
STATEMENT_HEADS = frozenset(
    ["DEF", "ACTION", "ON", "IF", "ELIF", "ELSE", "FOR", "WHILE", "JOINTLY", "STRONGLY", "FAIR"]
)
SCENARIO_HEADS = frozenset(["SCENARIO", "IMPOSSIBLE"])
# between the actions of `steps`
CONTROL_HEADS = frozenset(["IF", "ELIF", "ELSE", "WHILE", "EITHER", "OR"])
OTHER_HEADS = frozenset(["PROTOCOL", "IMPORT", "STEPS", "PROCESS", "SINGLE", "REFINES", "INSTANCE"])
BLOCK_HEADS = CONTROL_HEADS | (STATEMENT_HEADS - {"DEF"}) | SCENARIO_HEADS | OTHER_HEADS
# in their blocks, a keyword of DECLARATION_WORDS starts a line as a plain name
NAMING_HEADS = STATEMENT_HEADS | SCENARIO_HEADS
# after these tokens, `always` and `eventually` are names even in a `liveness` declaration
BEFORE_NAME = frozenset(["LIVENESS", "FIELD", "FORALL", "EXISTS", "FOR", "ENABLED", "SENT"])
BRACKETS = {"(": 1, "[": 1, "{": 1, ")": -1, "]": -1, "}": -1}
DECLARATION_WORDS = frozenset(w.upper() for w in (*DECLARATIONS, *MEMBERS, "await", "either"))


class BadIndent(Exception):
    """A line whose indentation matches no open block."""

    def __init__(self, span: Span, wanted: list[int]) -> None:
        super().__init__(span)
        self.span = span
        self.wanted = wanted


class _OpenLets:
    """Supplies the dots between the `let` lines of an expression."""

    def __init__(self) -> None:
        # For each `let` or quantifier without its dot yet: the number of brackets around it, and
        # its indentation if it is a `let` that begins a line, or else -1.
        self.open: list[tuple[int, int]] = []
        self.begins_line = False

    def advance(self, token: Token, depth: int, is_inside: bool) -> Iterator[Token]:
        """Yields the dot that precedes a token, if any. `is_inside`: of a logical line."""
        if not is_inside:
            self.open.clear()
        elif token.type in ("LET", "FORALL", "EXISTS"):
            has_line = self.begins_line and token.type == "LET"
            self.open.append((depth, token.column - 1 if has_line else -1))
        elif token.type == "DOT":
            del self.open[-1:]
        elif token.type == "_NL" and self.open:
            brackets, indent = self.open[-1]
            if depth == brackets and _next_indent(token) <= indent:
                self.open.pop()
                yield make_token_at("DOT", ".", token)
        self.begins_line = token.type == "_NL"


def _next_indent(line_break: Token) -> int:
    """The token of a line break includes the spaces that begin the next line."""
    return len(line_break) - line_break.rindex("\n") - 1


def apply_layout(stream: Iterator[Token]) -> Iterator[Token]:
    """Turns the line breaks of one text into _NL, _INDENT and _DEDENT. Raises BadIndent."""
    levels = [0]  # the indentation of each open block
    heads = [""]  # the token that opened each; STEPS also for `if` and `while` inside `steps`
    depth = 0  # the number of open brackets
    first = ""  # the type of the first token of this logical line
    valued = False  # whether this line has had a `=` outside brackets
    previous = ""  # the type of the preceding token
    lets = _OpenLets()
    for token in stream:
        yield from lets.advance(token, depth, is_inside=bool(first))
        if token.type != "_NL":
            if not first and token.type in DECLARATION_WORDS and heads[-1] in NAMING_HEADS:
                token.type = "NAME"  # a variable may be called `step`
            if first == "LIVENESS" and token in MODALS and previous not in BEFORE_NAME:
                token.type = token.upper()  # elsewhere these words are names
            previous = token.type
            first = first or token.type
            # `steps` may come after `fair` or `durable`, and still is the head.
            first = "STEPS" if token.type == "STEPS" else first
            valued = valued or (token == "=" and not depth)
            depth += BRACKETS.get(token, 0)
            yield token
        elif depth <= 0:
            indent = _next_indent(token)
            opens = first in BLOCK_HEADS or (first == "DEF" and not valued)
            # Any other line break is dropped, as the next line continues this one.
            if indent <= levels[-1] or opens or not first:
                inner = "STEPS" if heads[-1] == "STEPS" and first in CONTROL_HEADS else first
                yield from _line_end(token, indent, levels)
                # `_line_end` has opened or closed blocks in `levels`; make `heads` match.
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
