"""Splits a line into named groups, as the rules specify: by a regular expression, and by parsing JSON or logfmt."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.checker.conformance.events.expressions import MISSING, Fields, get
from spectrace.checker.conformance.events.extract_rules import Rules
from spectrace.checker.conformance.events.regex import WATCHDOG

PAIR = re.compile(r'([\w.@/-]+)=("(?:[^"\\]|\\.)*"|[^\s"]*)')
COLOUR = re.compile(r"\x1b\[[0-9;]*m")


class LineGroups:
    """Reads the named groups of lines."""

    def __init__(self, rules: Rules) -> None:
        self.rules = rules
        self.line_patterns = [(p.match, p.pattern) for p in rules.line]

    def all(self, text: str, known: Fields) -> Iterator[Fields]:
        """The groups of each object in a line, merged over `known`; nothing if the line does not match."""
        if "\x1b" in text:
            text = COLOUR.sub("", text)
        for match, pattern in self.line_patterns:
            WATCHDOG.pattern = pattern
            if (found := match(text)) is not None:
                groups = {**known, **found.groupdict()}
                break
        else:
            if self.line_patterns:
                return
            groups = {**known, "line": text}
        if not self._add_fields(groups):
            return
        if self.rules.each is None:
            yield groups
            return
        found = self.rules.each(groups)
        for x in found if isinstance(found, list) else []:
            yield {**groups, **x} if isinstance(x, dict) else {**groups, "item": x}

    def _add_fields(self, groups: Fields) -> bool:
        """Parses the groups that hold JSON or logfmt and adds their fields.  False if the line needs such fields and has none."""
        added = not self.rules.json and not self.rules.logfmt
        for name in self.rules.json:
            fields = _object(lookup(groups, name))
            groups.update(fields)
            added |= bool(fields)
        for name in self.rules.logfmt:
            pairs = {k: _value(v) for k, v in PAIR.findall(as_text(lookup(groups, name)))}
            groups.update(pairs)
            added |= bool(pairs)
        return added or bool(self.line_patterns)


def lookup(groups: Fields, name: str) -> Any:
    """A group by its name, or a part of one: `attr.term`."""
    if name in groups or "." not in name:
        return groups.get(name)
    found: Any = groups
    for part in name.split("."):
        found = get(found, part)
    return found


def as_text(x: Any) -> str:
    """A value as a string for a regular expression to match."""
    return x if isinstance(x, str) else "" if x is None or x is MISSING else msgspec.json.encode(x).decode()


def _object(x: Any) -> Fields:
    if isinstance(x, dict):
        return x
    text = x.strip() if isinstance(x, str) else ""
    if not text.startswith("{"):
        return {}
    try:
        return msgspec.json.decode(text, type=dict[str, Any])
    except (msgspec.DecodeError, RecursionError):
        return {}


def _value(text: str) -> str:
    if not text.startswith('"'):
        return text
    try:
        return str(msgspec.json.decode(text))
    except msgspec.DecodeError:
        return text[1:-1]
