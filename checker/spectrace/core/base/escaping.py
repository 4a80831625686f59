"""Makes text from a file safe for terminals and for generated files."""

from __future__ import annotations

import re

UNPRINTABLE = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")


def printable(text: str) -> str:
    """The text with control characters and lone surrogates escaped; newlines and tabs stay."""
    return UNPRINTABLE.sub(lambda c: c[0].encode("unicode_escape").decode("ascii"), text)


def one_line(text: str) -> str:
    """Like `printable`, but also escapes newlines."""
    return printable(text).replace("\n", "\\n")
