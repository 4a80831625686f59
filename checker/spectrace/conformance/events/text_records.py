"""Cuts a text log into records: single lines, or several that belong together."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import accumulate

from spectrace.conformance.events.expressions import Fields
from spectrace.conformance.events.extract_rules import ExtractionRules, spans_lines
from spectrace.conformance.events.line_groups import COLOUR, LineGroups
from spectrace.conformance.events.regex import WATCHDOG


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

    def read(self, lines: Iterable[str]) -> Iterator[TextRecord]:
        """Raises TooCostly."""
        lines = (COLOUR.sub("", line) if "\x1b" in line else line for line in lines)
        if any(map(spans_lines, self.rules.line)):
            yield from self._matches(list(lines))
            return
        numbered: Iterable[tuple[int, str]] = enumerate(lines, 1)
        if self.rules.json and not self.rules.line:
            numbered = _join_indented_objects(iter(numbered))
        for self.number, text in numbered:
            if text and not text.isspace():
                WATCHDOG.number += 1
                yield TextRecord(self.number, text, self.groups.split(text))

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
