"""The tokens of the spec parser.

They have the same attributes as Lark's tokens, so both parsers in parsing/ can use them. Lark's
class is not used, because importing Lark takes longer than parsing a spec.
"""

from __future__ import annotations


class Token(str):
    """A word or a sign, with the name of its terminal and its location."""

    __slots__ = ("column", "end_column", "end_line", "line", "type")

    type: str
    line: int
    column: int
    end_line: int
    end_column: int
    start_pos = end_pos = 0  # Lark's parser copies them


def make_token(
    terminal: str, text: str, line: int, column: int, end_line: int, end_column: int
) -> Token:
    token = Token(text)
    token.type = terminal
    token.line = line
    token.column = column
    token.end_line = end_line
    token.end_column = end_column
    return token


def make_token_at(terminal: str, text: str, at: Token) -> Token:
    """A token with the location of another."""
    return make_token(terminal, text, at.line, at.column, at.end_line, at.end_column)
