"""Limits how deeply a text is nested, before a parser that is written in C gets it.

Such a parser recurses for each bracket, so a file like `[[[[…` could overflow its stack.
"""

from __future__ import annotations

import re
from itertools import accumulate

from spectrace.core.base.exits import UsageError

MAX_NESTING = 500  # of brackets, in data and in TLA+
TOO_DEEP = f"nested too deeply: the limit is {MAX_NESTING} levels"
JSON_TOKEN = r'"(?:[^"\\\n]|\\.)*"|(?P<opening>[\[{])|(?P<closing>[\]}])'
_STEPS = bytes.maketrans(b"[{]}", b"\x01\x01\xff\xff")  # +1 and -1, as signed bytes
_OTHER_BYTES = bytes(set(range(256)).difference(b'"[]{}'))


class NestingError(RecursionError):
    """A text is nested more deeply than MAX_NESTING, in its line `line`."""

    def __init__(self, line: int = 1) -> None:
        super().__init__(TOO_DEEP)
        self.line = line

    def locate(self, name: str) -> UsageError:
        """The error for a text that is a whole file."""
        return UsageError(f"{name}:{self.line}: {TOO_DEEP}")


def limit_nesting(text: str, token: str) -> None:
    """Raises NestingError if the brackets of a text are nested too deeply.

    token: a pattern with the groups `opening` and `closing`.
    """
    depth = 0
    for match in re.finditer(token, text):
        depth += (match.lastgroup == "opening") - (match.lastgroup == "closing")
        if depth > MAX_NESTING:
            raise NestingError(text.count("\n", 0, match.start()) + 1)


def limit_json[AnyStr: (bytes, str)](text: AnyStr) -> AnyStr:
    """Returns a JSON text unchanged, or raises NestingError if it is nested too deeply.

    Whole logs go through here, so the depth is computed with operations on bytes. Python looks at
    single tokens only to locate an error.
    """
    if len(text) <= MAX_NESTING:
        return text
    data = text.encode(errors="replace") if isinstance(text, str) else text
    if data.count(b"[") + data.count(b"{") <= MAX_NESTING:
        return text
    # Drop escaped backslashes and quotes, and keep only quotes and brackets, the latter as +1 and
    # -1. Every second piece between quotes is outside the strings, and the running sum of these
    # pieces is the depth.
    marks = data.replace(b"\\\\", b"").replace(b'\\"', b"").translate(_STEPS, _OTHER_BYTES)
    outside_strings = b"".join(marks.replace(b'""', b"").split(b'"')[::2])
    if max(accumulate(memoryview(outside_strings).cast("b")), default=0) > MAX_NESTING:
        limit_nesting(data.decode(errors="replace"), JSON_TOKEN)
    return text
