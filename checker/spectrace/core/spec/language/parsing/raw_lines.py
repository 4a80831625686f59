"""Line-based helpers for texts that do not parse."""

from __future__ import annotations

import re

from spectrace.core.base.source import Source, Span


def code(line: str) -> str:
    """A line without its comment; texts in quotes are blanked."""
    without = re.sub(r'"[^"]*"', lambda m: '"' + " " * (len(m.group(0)) - 2) + '"', line)
    return without.split("#", 1)[0].rstrip()


def line_span(source: Source, line: int) -> Span:
    """The span from the first word of a line to its last."""
    text = code(source.line(line))
    return Span(line, len(text) - len(text.lstrip()) + 1, line, len(text) + 1)


def open_before(source: Source, line: int) -> bool:
    """Is a bracket from an earlier line of the same declaration still open at this line?"""
    depth = 0
    for number in range(1, line):
        text = source.line(number)
        if text and text[0] not in " #)]}":
            depth = 0
        depth += sum((c in "([{") - (c in ")]}") for c in code(text))
    return depth > 0
