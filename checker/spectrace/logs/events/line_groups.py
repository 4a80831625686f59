"""Cuts a text log into records, and splits each into named groups.

This is the first stage of `spectrace extract`, whose rules then make events from the groups. A
record is a single line, or several that belong together: the match of a pattern with line breaks,
an indented JSON object, or a row of CSV. Its groups are its columns, or come from the regular
expression `line` of the rules, and from parsing some of these as JSON or logfmt (`key=value`
pairs). With `each`, a record holds a list of objects, and yields one set of groups for each.

For example, `line` may split `12:00 term=3` into the groups `time` and `rest`. If the rules list
`rest` under `logfmt`, the group `term` is added, with the text "3". Without a pattern, the whole
text is the group `line`.

Setting `WATCHDOG.pattern` puts a match under the time limit of regex.py, and raising
`WATCHDOG.number` restarts that limit for the next record.
"""

from __future__ import annotations

import csv
import json
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import accumulate, islice
from typing import Any

import msgspec

from spectrace.logs.events.expressions import MISSING, Fields, get
from spectrace.logs.events.extract_rules import ExtractionRules, spans_lines
from spectrace.logs.events.regex import WATCHDOG
from spectrace.logs.files.encodings import UNDECODED
from spectrace.logs.files.lines import decode_line, json_text

PAIR = re.compile(r'([\w.@/-]+)=("(?:[^"\\]|\\.)*"|[^\s"]*)')
# whole cells of CSV, and then one whose closing quote is missing
OPEN_ROW = re.compile(r'(?:(?:"(?:[^"]|"")*+"|(?!")[^,]*+),)*+"(?:[^"]|"")*+')
# It begins with an escape character, which rsyslog and JSON spell out.
COLOUR = re.compile(r"(?:\x1b|#033|\\{1,2}u001b)(?:\[[0-9;:]*[mK]|\(B)")
# the field with a program's line, and another by which Docker's or the journal's JSON is known
WRAPPERS = ("log", "stream"), ("MESSAGE", "__REALTIME_TIMESTAMP")
# A byte order mark begins a joined file, unless it begins the line inside that JSON.
JOINING_MARK = re.compile(r'(?<!"log":")(?<!"MESSAGE":")(?<!"MESSAGE": ")(?<!"log": ")\ufeff')
ANY_LETTER = "é"  # stands for a byte that is no text, to see whether a rule would use its line
MAX_INNER_OBJECTS = 16  # that are looked for in one line
DOCKER_PART_BYTES = 16_384
# Kubernetes writes the time, the stream, and whether a part of a line is the last (F) or not (P).
CONTAINER_LINE = re.compile(r"(\d{4}-\S+ (stdout|stderr) )([FP])(?: |$)(.*)", re.S)


class PlainLine(dict[str, Any]):
    """The groups of a line that is not JSON, for rules that read the whole line."""


class LineGroups:
    """Reads the named groups of lines."""

    def __init__(self, rules: ExtractionRules) -> None:
        self.rules = rules
        self.line_patterns = [(p.match, p.pattern) for p in rules.line]
        self.reads_text = any(rule.reads_text for rule in rules.events)
        self.encoding: str | None = None  # of the file, for the journal's bytes
        # These four describe the line that was parsed last.
        self.has_undecoded = False  # in the journal's bytes
        self.has_broken_json = False
        self.loss: tuple[str, str] | None = None  # by Docker or the journal: subject and problem
        # A logfmt key that has two different values, as when two writers share a line.
        self.repeated_name = ""
        self._has_line_ends = False  # Docker's lines so far

    def all(self, text: str, known: Fields) -> Iterator[Fields]:
        """The groups of each object in a line, added to `known`. Empty if it does not match."""
        if (groups := self.split(text)) is not None:
            yield from self.objects({**known, **groups}) or ()

    def split(self, text: str) -> Fields | None:
        """The groups of `line` in a text; None if no pattern matches and it is no row of `csv`."""
        if not self.line_patterns and not self.rules.csv:
            return {"line": text}
        for match, pattern in self.line_patterns:
            WATCHDOG.pattern = pattern
            if (matched := match(text)) is not None:
                WATCHDOG.pattern = ""
                return matched.groupdict()
        WATCHDOG.pattern = ""
        return _split_row(text, self.rules.csv) if self.rules.csv else None

    def objects(self, groups: Fields) -> list[Fields] | None:
        """Returns the groups of a line once for each object in it, with that object's fields.

        Returns None if the line is in another format than the rules expect. But a line without JSON
        or logfmt gives one `PlainLine` if some rule reads whole lines. `groups` is changed in
        place.
        """
        if not self._add_fields(groups):
            return [PlainLine(groups)] if self.reads_text else None
        if self.rules.each is None:
            return [groups]
        items = self.rules.each(groups)
        if not isinstance(items, list):
            return None
        return [{**groups, **x} if isinstance(x, dict) else {**groups, "item": x} for x in items]

    def _add_fields(self, groups: Fields) -> bool:
        """Parses the groups that hold JSON or logfmt and adds their fields.

        Returns False if the rules ask for such fields, the line has none, and there is no pattern
        `line` that could have given it other groups.
        """
        added = not self.rules.json and not self.rules.logfmt
        self.has_broken_json = self.has_undecoded = False
        self.loss = None
        self.repeated_name = ""
        for name in self.rules.json:
            fields = _object(lookup(groups, name))
            if fields is None:
                self.has_broken_json = True
                continue
            groups.update(fields)
            self._clean_inner_line(fields, groups)
            added |= bool(fields)
        for name in self.rules.logfmt:
            found = PAIR.findall(as_text(lookup(groups, name)))
            pairs = {k: _value(v) for k, v in found}
            if len(pairs) < len(found):
                self.repeated_name = next((k for k, v in found if _value(v) != pairs[k]), "")
            groups.update(pairs)
            added |= bool(pairs)
        return added or bool(self.line_patterns or self.rules.csv)

    def _clean_inner_line(self, fields: Fields, groups: Fields) -> None:
        """Treats the line that Docker or the journal has wrapped like one of a file."""
        for name in (name for name, mark in WRAPPERS if name in fields and mark in fields):
            text = fields[name]
            if text is None:
                self.loss = "null", "lines whose text is null, as without `journalctl --all`"
            elif fields.get("_LINE_BREAK") == "line-max":
                self.loss = "truncated", "long lines that the journal has split"
            elif name == "log" and as_text(text).endswith("\n"):
                self._has_line_ends = True
            elif name == "log" and self._has_line_ends:
                self.loss = "truncated", "lines that Docker has got without a line end"
            if isinstance(text, list):  # the journal's bytes of a text with control characters
                with suppress(TypeError, ValueError):
                    text = bytes(text).decode(self.encoding or "utf-8", "surrogateescape")
                    text, count = UNDECODED.subn(ANY_LETTER, text)
                    self.has_undecoded = count > 0
            if isinstance(text, str):
                text = COLOUR.sub("", text).replace("\0", "")
                groups[name] = text.removeprefix("\ufeff").rstrip("\r\n")

    def list_inner_objects(self, groups: Fields) -> Iterator[Fields]:
        """The groups with each JSON object that follows other text in a wrapped line."""
        names = (name for name, mark in WRAPPERS if mark in groups and name in self.rules.json)
        for text in (as_text(groups.get(name)) for name in names):
            starts = () if text.lstrip().startswith("{") else re.finditer(r'\{\s*"', text)
            for start in islice(starts, MAX_INNER_OBJECTS):
                with suppress(ValueError, RecursionError):
                    yield groups | json.JSONDecoder().raw_decode(text, start.start())[0]


def _split_row(text: str, names: list[str]) -> Fields | None:
    """Names the first cells of a row. None if it has too few, or its quotes are broken."""
    csv.field_size_limit(max(len(text), csv.field_size_limit()))
    try:
        cells = next(csv.reader([text], strict=True), [])
    except csv.Error:
        return None
    return dict(zip(names, cells)) if len(cells) >= len(names) else None


def lookup(groups: Fields, name: str) -> Any:
    """A group by its name, or a part of one: `attr.term`."""
    if name in groups or "." not in name:
        return groups.get(name)
    value: Any = groups
    for part in name.split("."):
        value = get(value, part)
    return value


def as_text(x: Any) -> str:
    """A value as a string for a regular expression to match."""
    if isinstance(x, str):
        return x
    if x is None or x is MISSING:
        return ""
    return json_text(x)


def _object(x: Any) -> Fields | None:
    """Returns the fields of a JSON object: {} for any other text, and None for broken JSON."""
    if isinstance(x, dict):
        return x
    text = x.strip() if isinstance(x, str) else ""
    if not text.startswith("{"):
        return {}
    try:
        return dict(decode_line(text.encode()))
    except msgspec.DecodeError, RecursionError, UnicodeError:
        return None


def _value(text: str) -> str:
    """Removes the quotes and escapes from a value of logfmt."""
    if not text.startswith('"'):
        return text
    try:
        return str(msgspec.json.decode(text))
    except msgspec.DecodeError:
        return text[1:-1]


@dataclass(slots=True)
class TextRecord:
    """One or more lines that belong together."""

    number: int  # of its first line
    text: str
    groups: Fields | None  # those of `line`; None if no pattern matches

    @property
    def lines(self) -> int:
        return self.text.count("\n") + 1


class TextRecords:
    """The records of one log. `number`: the line that is being matched."""

    def __init__(self, rules: ExtractionRules) -> None:
        self.rules = rules
        self.groups = LineGroups(rules)
        self.number = 0
        self.unfinished: list[int] = []  # the first parts of split lines that lack their last
        self.last_part = 0  # the latest line that was joined to an earlier one

    def read(self, lines: Iterable[str]) -> Iterator[TextRecord]:
        """Yields the records in the lines of a text log. Raises TooCostly."""
        lines = (
            lines if self.rules.csv else self._join_container_parts(x.rstrip("\n") for x in lines)
        )
        lines = (
            COLOUR.sub("", x) if "\x1b" in x or "#033" in x or "u001b" in x else x for x in lines
        )
        if any(map(spans_lines, self.rules.line)):
            yield from self._matches(list(lines))
            return
        numbered: Iterable[tuple[int, str]] = enumerate(lines, 1)
        if self.rules.csv:
            numbered = _join_quoted_breaks(numbered, self.groups)
        elif self.rules.json and not self.rules.line:
            numbered = _join_indented_objects(iter(numbered))
            numbered = _join_docker_parts(numbered)
        for number, text in numbered:
            self.number = number
            if text and not text.isspace():
                WATCHDOG.number += 1
                yield TextRecord(self.number, text, self.groups.split(text))

    def _join_container_parts(self, lines: Iterable[str]) -> Iterator[str]:
        """Moves the parts of a split line to the first one, and leaves the others empty."""
        held: list[list[str]] = []  # the pieces of each line since the first that is open
        begun: dict[str, tuple[int, list[str]]] = {}  # by the stream
        for number, text in enumerate(lines, 1):
            if not begun and " P" not in text:
                yield text
                continue
            match = CONTAINER_LINE.match(text)
            if match and match[2] in begun:
                _, pieces = begun.pop(match[2]) if match[3] == "F" else begun[match[2]]
                pieces.append(match[4])
                held.append([])
                self.last_part = number
            elif match and match[3] == "P":
                held.append([match[1], "F ", match[4]])
                begun[match[2]] = number, held[-1]
            else:
                held.append([text])
            if not begun:
                yield from map(join_bytes, held)
                held = []
        self.unfinished = [number for number, _ in begun.values()]
        yield from map(join_bytes, held)

    def _matches(self, lines: list[str]) -> Iterator[TextRecord]:
        """The records if a pattern spans lines. A record ends with the last line of its match."""
        text = "\n".join(lines) + "\n"
        starts = [0, *accumulate(len(line) + 1 for line in lines)]
        patterns = [(p, spans_lines(p)) for p in self.rules.line]
        index = 0
        while index < len(lines):
            self.number = index + 1
            WATCHDOG.number += 1
            record = TextRecord(self.number, lines[index], None)
            if not record.text.strip():
                index += 1
                continue
            for pattern, is_long in patterns:
                WATCHDOG.pattern = pattern.pattern
                match = (
                    pattern.match(text, starts[index]) if is_long else pattern.match(record.text)
                )
                if match:
                    count = match[0].removesuffix("\n").count("\n") + 1
                    record.text = "\n".join(lines[index : index + count])
                    record.groups = match.groupdict()
                    break
            WATCHDOG.pattern = ""
            yield record
            index += record.lines


def join_bytes(pieces: list[str]) -> str:
    """A line may have been split within a character."""
    return "".join(pieces).encode(errors="surrogateescape").decode(errors="surrogateescape")


def is_closed_object(text: str) -> bool:
    """Does a line end a JSON object, so that nothing can be missing?"""
    return text.rstrip() == "}" or bool(_object(text))


def join_document(lines: list[str]) -> list[str]:
    """Joins all lines of a file if they are one JSON object, however it is laid out."""
    text = "".join(lines)
    return [text] if lines[1:] and _object(text) else lines


def _join_quoted_breaks(
    lines: Iterable[tuple[int, str]], groups: LineGroups
) -> Iterator[tuple[int, str]]:
    """Joins the lines, with their ends, of each row. A row goes on while a quoted cell is open."""
    pending: list[tuple[int, str]] = []
    for number, text in lines:
        goes_on = OPEN_ROW.fullmatch(f'"{text}' if pending else text)
        is_plain = goes_on and not pending and groups.split(text.rstrip("\r\n")) is not None
        pending.append((number, text))
        if is_plain or not goes_on:
            yield pending[0][0], "".join(x for _, x in pending).rstrip("\r\n")
            pending = []
    yield from ((number, x.rstrip("\r\n")) for number, x in pending)  # the row was cut off


def _join_docker_parts(lines: Iterable[tuple[int, str]]) -> Iterator[tuple[int, str]]:
    """Docker splits a line after each 16 KiB. Only the last part has a line end."""
    begun: dict[str, tuple[int, Fields]] = {}  # by the stream
    for number, text in lines:
        is_part = text.startswith('{"log":') and (begun or len(text) > DOCKER_PART_BYTES // 4)
        fields = (is_part and _object(text)) or {}
        part, stream = fields.get("log"), str(fields.get("stream"))
        if not isinstance(part, str):
            yield number, text
            continue
        if stream in begun:
            number, earlier = begun.pop(stream)
            fields = earlier | {"log": earlier["log"] + part}
        if len(part.encode(errors="replace")) >= DOCKER_PART_BYTES and not part.endswith("\n"):
            begun[stream] = number, fields
        else:
            yield number, json_text(fields)
    for number, fields in begun.values():
        yield number, json_text(fields)


def _join_indented_objects(lines: Iterator[tuple[int, str]]) -> Iterator[tuple[int, str]]:
    """Joins the lines from a `{` to the `}` below it, as pretty-printers write JSON."""
    pending: list[tuple[int, str]] = []
    indent = ""
    for number, text in lines:
        if pending and text.rstrip().removesuffix(",") == indent + "}":
            yield pending[0][0], "\n".join([*(x for _, x in pending), "}"])
            pending = []
        elif pending and (text.startswith((indent + " ", indent + "\t")) or not text.strip()):
            pending.append((number, text))
        else:
            yield from pending  # the object was cut off
            pending = []
            if text.strip() == "{":
                pending = [(number, text)]
                indent = text[: text.index("{")]
            else:
                yield number, text
    yield from pending
