"""Parses TLA+ values as TLC prints them, and returns them as ITF.

Examples are `(a :> 1 @@ b :> {2})`, `[n |-> <<TRUE>>]` and `1..3`.

tlc.py uses it to read TLC's counterexamples. ITF is the JSON format for traces of Apalache, in
which `{2}` is `{"#set": [{"#bigint": "2"}]}`. Only literal values are accepted, not expressions.
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.core.base.errors import UsageError

SPACE_OR_COMMENT = re.compile(r"(?:\s+|\\\*[^\n]*|\(\*.*?\*\))*", re.S)
TOKEN = re.compile(r'-?\d+|"(?:[^"\\\n]|\\.)*"|\w+|<<|>>|\|->|:>|@@|\.\.|[{}()\[\],]')
EQUALS = re.compile(r"(?:/\\\s*)?([A-Za-z_]\w*)\s*=(?![=>])")
EMPTY_FUNCTION = re.compile(r"\s*\w+\s*\\in\s*\{\s*\}\s*\|->\s*\w+\s*\]")  # after its `[`
MAX_INTERVAL = 100_000  # numbers in an interval
ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "f": "\f"}


class TlaReader:
    """A recursive-descent parser that starts at `offset` in the text of the file `name`."""

    def __init__(self, text: str, name: str = "", offset: int = 0) -> None:
        self.text = text
        self.name = name
        self.offset = offset

    def error(self, problem: str) -> UsageError:
        """An error that quotes the text at the current offset."""
        line = self.text.count("\n", 0, self.offset) + 1
        quote = self.text[self.offset : self.offset + 40].split("\n")[0].strip()
        message = f"{problem}: `{quote}`" if quote else "the text ends within a value"
        return UsageError(f"{self.name}:{line}: {message}")

    def skip(self) -> None:
        """Skips white space and comments."""
        match = SPACE_OR_COMMENT.match(self.text, self.offset)
        assert match
        self.offset = match.end()

    def peek(self) -> str:
        """Returns the next token without consuming it; empty if there is none."""
        self.skip()
        match = TOKEN.match(self.text, self.offset)
        return match[0] if match else ""

    def expect(self, wanted: str | None = None) -> str:
        """Consumes and returns the next token, which must be `wanted` if that is given."""
        token = self.peek()
        if not token or (wanted and token != wanted):
            raise self.error(f"`{wanted}` is missing" if wanted else "expected a value")
        self.offset += len(token)
        return token

    def accept(self, token: str) -> bool:
        """Consumes the next token if it is this one."""
        if self.peek() != token:
            return False
        self.expect()
        return True

    def assignment(self) -> str | None:
        """Consumes `/\\ x =` and returns the variable; None if there is no assignment."""
        self.skip()
        match = EQUALS.match(self.text, self.offset)
        if match is None:
            if self.text.startswith("/\\", self.offset):
                raise self.error("expected a variable")
            return None
        self.offset = match.end()
        return match[1]

    def value(self) -> Any:
        """Parses a value, which may be a function of the form `a :> 1 @@ b :> 2`."""
        first = self.operand()
        if self.peek() != ":>":
            return first
        self.expect()
        entries = [[first, self.operand()]]
        while self.accept("@@"):
            key = self.operand()
            self.expect(":>")
            entries.append([key, self.operand()])
        return {"#map": entries}

    def items(self, end: str) -> list[Any]:
        """Parses values between commas, up to and including the token `end`."""
        values: list[Any] = []
        while not self.accept(end):
            if values:
                self.expect(",")
            values.append(self.value())
        return values

    def operand(self) -> Any:
        token = self.expect()
        match token:
            case "<<":
                return {"#tup": self.items(">>")}
            case "{":
                return {"#set": self.items("}")}
            case "(":
                inner = self.value()
                self.expect(")")
                return inner
            case "[":
                return self.record()
            case "TRUE" | "FALSE":
                return token == "TRUE"
        if token[0] == '"':
            return re.sub(r"\\(.)", lambda m: ESCAPES.get(m[1], m[1]), token[1:-1])
        if re.fullmatch(r"-?\d+", token):
            return self.interval(token) if self.accept("..") else {"#bigint": str(int(token))}
        if re.fullmatch(r"\w+", token):
            return token  # a model value of TLC
        self.offset -= len(token)
        raise self.error("expected a value")

    def interval(self, first: str) -> Any:
        low = int(first)
        high = self.expect()
        if not re.fullmatch(r"-?\d+", high):
            raise self.error("expected the end of an interval")
        if int(high) - low >= MAX_INTERVAL:
            raise self.error(f"more than {MAX_INTERVAL:,} numbers in a set")
        return {"#set": [{"#bigint": str(n)} for n in range(low, int(high) + 1)]}

    def record(self) -> dict[str, Any]:
        if empty := EMPTY_FUNCTION.match(self.text, self.offset):
            self.offset = empty.end()
            return {"#tup": []}
        fields: dict[str, Any] = {}
        while not self.accept("]"):
            if fields:
                self.expect(",")
            name = self.expect()
            self.expect("|->")
            fields[name] = self.value()
        return fields


def parse_tla_value(text: str) -> Any:
    """Parses a single value. Raises UsageError."""
    reader = TlaReader(text, text)
    value = reader.value()
    reader.skip()
    if reader.offset < len(text):
        raise reader.error("unexpected text after the value")
    return value
