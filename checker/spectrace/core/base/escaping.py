"""Makes text from a file safe for terminals and for generated files.

Reports quote specs and logs, which may come from anyone. Their control characters could move the
cursor or reorder the displayed text, and a single line could fill the screen.
"""

from __future__ import annotations

import re
import sys

from spectrace.core.base.lazy import compile_on_use

# U+2028 and U+2029 end a line. U+202A to U+202E and U+2066 to U+2069 reorder the text.
UNPRINTABLE = compile_on_use(
    "[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff]"
)
MAX_QUOTED_LINE = 240  # characters
MAX_MESSAGE_LINE = 2000


def printable(text: str) -> str:
    """The text with control characters and lone surrogates escaped; newlines and tabs stay."""
    if text.replace("\n", "").isprintable():
        return str(text)
    return UNPRINTABLE.sub(lambda c: c[0].encode("unicode_escape").decode("ascii"), text)


def escape_controls(text: str) -> str:
    """Like `printable`, for a generated file: the escapes are those of JSON, and CRLF stays."""

    def escape(match: re.Match[str]) -> str:
        is_line_end = text.startswith("\r\n", match.start())
        return match[0] if is_line_end else f"\\u{ord(match[0]):04x}"

    return UNPRINTABLE.sub(escape, text)


def shorten_lines(text: str) -> str:
    """The text without the middle of each very long line."""
    half = MAX_MESSAGE_LINE // 2
    return "\n".join(
        line if len(line) <= MAX_MESSAGE_LINE else f"{line[:half]} … {line[-half:]}"
        for line in text.split("\n")
    )


def quote_line(line: str, start: int, end: int) -> tuple[str, str]:
    """A line of a file, or an excerpt of a long one, and the carets below `line[start:end]`."""
    first = 0 if len(line) <= MAX_QUOTED_LINE else max(0, start - MAX_QUOTED_LINE // 4)
    last = first + MAX_QUOTED_LINE
    before = "… " * (first > 0) + printable(line[first:start])
    marked = printable(line[start : min(end, last)])
    after = printable(line[max(start, end) : last]) + " …" * (last < len(line))
    margin = " " * (len(before) + max(0, start - len(line)))
    return before + marked + after, margin + "^" * max(1, len(marked))


def one_line(text: str) -> str:
    """Like `printable`, but also escapes newlines."""
    return printable(text).replace("\n", "\\n")


def write_stderr(text: str) -> None:
    """Writes text to stderr, without control characters, and flushes it."""
    sys.stderr.write(printable(text))
    sys.stderr.flush()
