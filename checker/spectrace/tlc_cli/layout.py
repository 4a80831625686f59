"""Breaks the text of a value into lines where TLC does, so that `spectrace tlc` prints the same.

A part that fits stays on its line. A set, tuple, record or function that does not gets a line for
each item, and a value that does not fit beside its key goes below it. With a width of 30,
`[id |-> 1, log |-> <<"put", "get", "cas">>]` becomes

    [ id |-> 1,
      log |->
          << "put",
             "get",
             "cas" >> ]

It works on text, since the output of `Print` arrives as that. A regular expression splits a
bracket's content into its items.
"""

from __future__ import annotations

import re
from functools import cache, lru_cache

from spectrace.core.base.lazy import compile_on_use

CLOSING = {"{": "}", "<<": ">>", "[": "]", "(": ")"}
ARROWS = {"[": "|->", "(": ":>"}
OPEN = r"(?:<<|[{\[(])"
CLOSE = r"(?:>>|[}\])])"
ATOM = r'"(?:[^"\\]|\\[^"])*"|[0-9]+\.\.[0-9]+|-?[A-Za-z0-9]++'
SEPARATOR = r", | @@ | :> | \|-> "
# A line that has only values, and no operators. Any other is left as it is.
PLAIN = compile_on_use(rf"(?>{OPEN}*(?:{ATOM})?{CLOSE}*(?:{SEPARATOR}|  |$))*")
MAX_DEPTH = 40  # a value that is nested more deeply stays on one line
VALUE_INDENT = 4  # of a value below its key


def wrap_values(line: str, width: int) -> str:
    """Wraps a value, or the two that `Print` shows.

    As in TLC, it stays on one line if it has a name with `_` or a string with a quotation mark.
    """
    return line if len(line) <= width else _wrap_long_line(line, width)


@lru_cache(1 << 12)
def _wrap_long_line(line: str, width: int) -> str:
    values = _compile_value().findall(line) if PLAIN.fullmatch(line) else []
    if "  ".join(values) != line:
        return line
    return "  ".join("\n".join(_lay_out(value, width, 0)) for value in values)


@cache
def _compile_value() -> re.Pattern[str]:
    """Returns a pattern for one value. It skips the parts that fit far faster than a parser would.

    `re` has no recursion, so the pattern is nested in itself `MAX_DEPTH` times.
    """
    value = ATOM
    for _ in range(MAX_DEPTH):
        value = rf"{OPEN}(?>[\w ,.@-]++|:>|\|->|{value})*{CLOSE}|{ATOM}"
    return re.compile(value)


@lru_cache(1 << 12)  # the same parts recur in many states
def _lay_out(text: str, width: int, following: int) -> list[str]:
    """Returns the lines of one value.

    following: the number of characters that come after it on its last line.
    """
    bracket = "<<" if text.startswith("<<") else text[0]
    fits = bracket not in CLOSING or len(text) + following <= width
    items = [] if fits else _compile_value().findall(text, len(bracket))  # with keys, if any
    if not items:
        return [text]
    opening = f"{bracket} "
    closing = f" {CLOSING[bracket]}"
    separator = " @@" if bracket == "(" else ","
    arrow = ARROWS.get(bracket)
    width -= len(opening)
    lines: list[str] = []
    # In a record or a function, keys and values alternate.
    values = range(1, len(items), 2) if arrow else range(len(items))
    for index in values:
        value = items[index]
        is_last = index == values[-1]
        room = following + len(closing) if is_last else len(separator)
        if arrow is None:
            lines += _lay_out(value, width, room)
        else:
            key = items[index - 1]
            head = f"{key} {arrow}"
            if len(head) + 1 + len(value) + room <= width:
                lines.append(f"{head} {value}")
            else:
                after_key = following + len(closing) + len(arrow) + 1
                lines += [key] if len(head) <= width else _lay_out(key, width, after_key)
                lines[-1] += f" {arrow}"
                below = _lay_out(value, width - VALUE_INDENT, room)
                lines += [" " * VALUE_INDENT + line for line in below]
        lines[-1] += closing if is_last else separator
    return [opening + lines[0], *(" " * len(opening) + line for line in lines[1:])]
