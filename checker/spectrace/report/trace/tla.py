"""Reads TLA+ values as TLC prints them: `(a :> 1 @@ b :> {2})`, `[n |-> <<TRUE>>]`, `1..3`.

The result is ITF.
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.base.errors import UsageError

SPACE_OR_COMMENT = re.compile(r"(?:\s+|\\\*[^\n]*|\(\*.*?\*\))*", re.S)
TOKEN = re.compile(r'-?\d+|"(?:[^"\\\n]|\\.)*"|\w+|<<|>>|\|->|:>|@@|\.\.|[{}()\[\],]')
EQUALS = re.compile(r"(?:/\\\s*)?([A-Za-z_]\w*)\s*=(?![=>])")
MAX_INTERVAL = 100_000  # numbers in an interval
ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "f": "\f"}


class TlaReader:
    """Parses TLA+ values in a text.

    name: of the file, for messages.  at: the offset of the next character to read.
    """

    def __init__(self, text: str, name: str = "", at: int = 0) -> None:
        self.text = text
        self.name = name
        self.at = at

    def mistake(self, what: str) -> UsageError:
        line = self.text.count("\n", 0, self.at) + 1
        seen = self.text[self.at : self.at + 40].split("\n")[0].strip()
        return UsageError(
            f"{self.name}:{line}: {what}: `{seen}`"
            if seen
            else f"{self.name}:{line}: the text ends within a value"
        )

    def skip(self) -> None:
        found = SPACE_OR_COMMENT.match(self.text, self.at)
        assert found
        self.at = found.end()

    def peek(self) -> str:
        """The next token, without taking it."""
        self.skip()
        found = TOKEN.match(self.text, self.at)
        return found[0] if found else ""

    def expect(self, wanted: str | None = None) -> str:
        token = self.peek()
        if not token or (wanted and token != wanted):
            raise self.mistake(f"`{wanted}` is missing" if wanted else "this is no value")
        self.at += len(token)
        return token

    def accept(self, token: str) -> bool:
        """Takes the next token if it is this one."""
        if self.peek() != token:
            return False
        self.expect()
        return True

    def assignment(self) -> str | None:
        """Takes `/\\ x =` and returns the variable; None if there is no assignment."""
        self.skip()
        found = EQUALS.match(self.text, self.at)
        if found is None:
            if self.text.startswith("/\\", self.at):
                raise self.mistake("this names no variable")
            return None
        self.at = found.end()
        return found[1]

    def value(self) -> Any:
        """A value, also a function of the form `a :> 1 @@ b :> 2`."""
        first = self.simple()
        if self.peek() != ":>":
            return first
        self.expect()
        rows = [[first, self.simple()]]
        while self.accept("@@"):
            key = self.simple()
            self.expect(":>")
            rows.append([key, self.simple()])
        return {"#map": rows}

    def items(self, end: str) -> list[Any]:
        out: list[Any] = []
        while not self.accept(end):
            if out:
                self.expect(",")
            out.append(self.value())
        return out

    def simple(self) -> Any:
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
        self.at -= len(token)
        raise self.mistake("this is no value")

    def interval(self, first: str) -> Any:
        low = int(first)
        high = self.expect()
        if not re.fullmatch(r"-?\d+", high):
            raise self.mistake("this is no interval")
        if int(high) - low >= MAX_INTERVAL:
            raise self.mistake(f"more than {MAX_INTERVAL:,} numbers in a set")
        return {"#set": [{"#bigint": str(n)} for n in range(low, int(high) + 1)]}

    def record(self) -> dict[str, Any]:
        out: dict[str, Any] = {}
        while not self.accept("]"):
            if out:
                self.expect(",")
            name = self.expect()
            self.expect("|->")
            out[name] = self.value()
        return out


def parse_tla_value(text: str) -> Any:
    """Reads a single value.  Raises UsageError."""
    reader = TlaReader(text, text)
    found = reader.value()
    reader.skip()
    if reader.at < len(text):
        raise reader.mistake("this comes after the value")
    return found
