"""Splits a text into lines of tokens, each with its indented block."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field

# `.f` is one token, unlike the dot of a quantifier, which a space follows.
TOKEN = re.compile(r'"[^"]*"|#.*|\w+|\.\.\.?|\.[A-Za-z_]\w*|[:+\-=!<>]=|->|//|\S')
HEADERS = re.compile(
    "protocol|import|process|single|action|on|fair|strongly|jointly|if|elif|else|for|while|either"
    "|or|refines|instance|scenario|impossible"
)


@dataclass
class Line:
    """The tokens of a line and of those that continue it, and a position among them."""

    tokens: list[str]
    indent: int
    block: list[Line] = field(default_factory=list)
    position: int = 0

    def opens_block(self) -> bool:
        first, second, *_ = [*self.tokens[self.tokens[0] == "durable" :], "", ""]
        if first == "def":
            return "=" not in self.tokens
        if first == "steps":
            return second.isidentifier()
        return bool(HEADERS.fullmatch(first))

    def peek(self, ahead: int = 0) -> str:
        position = self.position + ahead
        return self.tokens[position] if position < len(self.tokens) else ""

    def next(self) -> str:
        self.position += 1
        return self.tokens[self.position - 1]

    def accept(self, *tokens: str) -> str | None:
        return self.next() if self.peek() in tokens else None

    def expect(self, token: str) -> None:
        if not self.accept(token):
            raise SyntaxError(f"`{token}` expected at `{self.peek()}` in {' '.join(self.tokens)}")

    def after(self, token: str, read: Callable):
        """What follows the token, or None if the token is not next."""
        return read(self) if self.accept(token) else None

    def read_list(self, read: Callable, closing: str = "") -> list:
        """Items with commas between them."""
        items = []
        while self.peek() != closing:
            items.append(read(self))
            if not self.accept(","):
                break
        if closing:
            self.expect(closing)
        return items


def split_lines(text: str) -> list[Line]:
    """The lines that are not indented."""
    stack = [Line([], -1)]
    open_brackets = 0
    lets: list[int] = []  # the indentation of each `let` line that still lacks its dot
    for raw in text.splitlines():
        tokens = [token for token in TOKEN.findall(raw) if token[0] != "#"]
        if not tokens:
            continue
        line = Line(tokens, len(raw) - len(raw.lstrip()))
        if open_brackets or _continues(line, stack[-1]):
            if lets and line.indent <= lets[-1]:
                stack[-1].tokens.append(".")
                lets.pop()
            binders = sum(map(tokens.count, ("let", "forall", "exists")))
            if tokens[0] == "let" and tokens.count(".") < binders:
                lets.append(line.indent)
            stack[-1].tokens += tokens
        else:
            while stack[-1].indent >= line.indent:
                stack.pop()
            stack[-1].block.append(line)
            stack.append(line)
        open_brackets += sum(map(tokens.count, "([{")) - sum(map(tokens.count, ")]}"))
    return stack[0].block


def _continues(line: Line, above: Line) -> bool:
    if not above.tokens or line.indent <= above.indent:
        return False
    return line.tokens[0] == "=" or not above.opens_block()
