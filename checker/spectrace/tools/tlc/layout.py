"""Breaks the text of a value into lines where TLC does."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|<<|>>|\|->|:>|@@|[\w.-]+|\S')
CLOSING = {"{": "}", "<<": ">>", "[": "]", "(": ")"}
ARROWS = {"[": "|->", "(": ":>"}
ATOM = re.compile(r'"(?:[^"\\]|\\[^"])*"|-?[A-Za-z0-9]+|[0-9]+\.\.[0-9]+')
VALUE_INDENT = 4  # of a value below its key


class Node(NamedTuple):
    text: str
    bracket: str = ""
    items: tuple[Node, ...] = ()
    """In a function or a record, keys and values in turn."""


def wrap_values(line: str, width: int) -> str:
    """Wraps a value, or the two that `Print` shows.

    As in TLC, it stays on one line if it has a name with `_` or a string with a quotation mark.
    """
    if len(line) <= width:
        return line
    tokens = TOKEN.finditer(line)
    try:
        nodes = [_parse(first, tokens) for first in tokens]
    except (ValueError, StopIteration):
        return line
    if "  ".join(node.text for node in nodes) != line:  # it has an operator
        return line
    return "  ".join("\n".join(_lay_out(node, width, 0)) for node in nodes)


def _parse(first: re.Match[str], tokens: Iterator[re.Match[str]]) -> Node:
    bracket = first[0]
    if bracket not in CLOSING:
        if not ATOM.fullmatch(first[0]):
            raise ValueError(first[0])
        return Node(first[0])
    items = []
    while (token := next(tokens))[0] != CLOSING[bracket]:
        if token[0] not in (",", "@@", ARROWS.get(bracket)):
            items.append(_parse(token, tokens))
    if bracket in ARROWS and len(items) % 2:
        raise ValueError(bracket)
    return Node(first.string[first.start() : token.end()], bracket, tuple(items))


def _lay_out(node: Node, width: int, following: int) -> list[str]:
    """following: the number of characters that come after it on its last line."""
    if not node.items or len(node.text) + following <= width:
        return [node.text]
    opening = f"{node.bracket} "
    closing = f" {CLOSING[node.bracket]}"
    separator = " @@" if node.bracket == "(" else ","
    arrow = ARROWS.get(node.bracket)
    width -= len(opening)
    lines: list[str] = []
    values = range(1, len(node.items), 2) if arrow else range(len(node.items))
    for index in values:
        value = node.items[index]
        is_last = index == values[-1]
        room = following + len(closing) if is_last else len(separator)
        if arrow is None:
            lines += _lay_out(value, width, room)
        else:
            key = node.items[index - 1]
            head = f"{key.text} {arrow}"
            if len(head) + 1 + len(value.text) + room <= width:
                lines.append(f"{head} {value.text}")
            else:
                after_key = following + len(closing) + len(arrow) + 1
                lines += [key.text] if len(head) <= width else _lay_out(key, width, after_key)
                lines[-1] += f" {arrow}"
                below = _lay_out(value, width - VALUE_INDENT, room)
                lines += [" " * VALUE_INDENT + line for line in below]
        lines[-1] += closing if is_last else separator
    return [opening + lines[0], *(" " * len(opening) + line for line in lines[1:])]
