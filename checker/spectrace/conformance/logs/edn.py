"""Parses Jepsen histories: the EDN maps of history.edn, and the columns of history.txt.

EDN becomes JSON: keywords and symbols become strings without the colon; lists, vectors and sets
become lists; tags are dropped. The members of a set are sorted. Each form comes with its line
number.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator
from typing import Any

from spectrace.models.plain.floats import parse_float

TOKEN = re.compile(
    r"""(?P<space>[\s,]+|;[^\n]*) | (?P<discard>\#_) | (?P<open>\#\{|[\[({]) """
    r"""| (?P<close>[\])}]) | (?P<text>"(?:[^"\\]|\\.)*") """
    r"""| (?P<special>\#\#-?\w+) | (?P<tag>\#[^\s"(\[{}\])]*) """
    r"""| (?P<char>\\\S\w*) | (?P<atom>[^\s,;"()\[\]{}\\]+)""",
    re.VERBOSE,
)
NUMBER = re.compile(r"[-+]?\d+[NM]?$|[-+]?\d+/\d+$|[-+]?\d*\.?\d+(?:[eE][-+]?\d+)?M?$")
WORDS = {"nil": None, "true": True, "false": False}
COLUMNS = re.compile(r"(?:^|.*?\s)(\S+)\s+:(invoke|ok|fail|info)\s+:(\S+)(?:\s+(.*))?$")
# a line with an unknown type, which is passed on so that it can be reported
OTHER_TYPE = re.compile(r"(?:^|.*?\s)(\d+)\s+:(\S+)\s+:(\S+)(?:\s+(.*))?$")


MAX_DIGITS = 4300  # digits; `int` refuses more


class NotEdn(Exception):
    """The text is not valid EDN at the line `line`."""

    def __init__(self, line: int, what: str) -> None:
        super().__init__(what)
        self.line = line


def parse_forms(text: str) -> Iterator[tuple[int, Any]]:
    """The forms of a text with their line numbers; if the text is a single vector, its items.

    Raises NotEdn.
    """
    top_level = list(_items(_tokens(text), None))
    if len(top_level) == 1 and isinstance(top_level[0][1], _List):
        yield from top_level[0][1].items
    else:
        yield from top_level


def parse_columns(text: str) -> Iterator[tuple[int, Any]]:
    """Parses lines of the form `process  :type  :f  value`, ignoring any logger prefix."""
    for n, line in enumerate(text.split("\n"), 1):
        matched = COLUMNS.match(line) or OTHER_TYPE.match(line)
        if matched:
            try:
                rest = [x for _, x in _items(_tokens(matched[4] or ""), None)]
            except NotEdn as why:
                raise NotEdn(n, str(why)) from None
            value = to_json(rest[0]) if rest else None
            yield (
                n,
                {"process": _atom(matched[1]), "type": matched[2], "f": matched[3], "value": value},
            )


class _List:
    """A list whose items still have their line numbers."""

    def __init__(self, items: list[tuple[int, Any]]) -> None:
        self.items = items


def to_json(x: Any) -> Any:
    """A form as JSON."""
    if isinstance(x, _List):
        return [to_json(y) for _, y in x.items]
    if isinstance(x, dict):
        return {k: to_json(v) for k, v in x.items()}
    return x


def _tokens(text: str) -> Iterator[tuple[int, str, str]]:
    at = 0
    line = 1
    while at < len(text):
        matched = TOKEN.match(text, at)
        if matched is None:
            raise NotEdn(line, f"`{text[at : at + 20]}`")
        kind = str(matched.lastgroup)
        if kind not in ("space", "tag"):
            yield line, kind, matched[0]
        line += matched[0].count("\n")
        at = matched.end()


def _items(tokens: Iterator[tuple[int, str, str]], close: str | None) -> Iterator[tuple[int, Any]]:
    """The forms up to a closing bracket or the end, without those that `#_` discards."""
    line = 1
    to_discard = 0
    for line, kind, text in tokens:
        if kind == "discard":
            to_discard += 1
            continue
        if kind == "close":
            if text != close:
                raise NotEdn(line, f"unmatched `{text}`")
            if to_discard:
                raise NotEdn(line, "`#_` is not followed by a form")
            return
        form = _form(line, kind, text, tokens)
        if to_discard:
            to_discard -= 1
        else:
            yield line, form
    if close:
        raise NotEdn(line, f"`{close}` is missing")


def _form(line: int, kind: str, text: str, tokens: Iterator[tuple[int, str, str]]) -> Any:
    match kind:
        case "text":
            try:
                return json.loads(text, strict=False)
            except ValueError:
                return text[1:-1]
        case "char":
            return text[1:]
        case "atom":
            return _atom(text)
        case "special":  # ##NaN, ##Inf
            return text[2:]
    items = list(_items(tokens, {"{": "}", "#{": "}", "[": "]", "(": ")"}[text]))
    if text == "#{":
        items.sort(key=lambda item: _sort_key(to_json(item[1])))
    if text != "{":
        return _List(items)
    if len(items) % 2:
        raise NotEdn(line, "a map has a key without a value")
    pairs = {str(to_json(k)): v for (_, k), (_, v) in zip(items[::2], items[1::2], strict=True)}
    if 2 * len(pairs) < len(items):
        raise NotEdn(line, "two keys of a map have the same name")
    return pairs


def _sort_key(member: Any) -> tuple[str, str]:
    return json.dumps(member, sort_keys=True), repr(member)  # JSON rounds long decimals


def _atom(text: str) -> Any:
    if text in WORDS:
        return WORDS[text]
    if NUMBER.match(text) and len(text) < MAX_DIGITS:
        digits = text.rstrip("NM")
        if re.fullmatch(r"[-+]?\d+", digits):
            return int(digits)
        if "/" in digits or not math.isfinite(float(digits)):
            return digits
        return parse_float(digits)
    return text.lstrip(":")
