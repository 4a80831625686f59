r"""Explains why the rules of `spectrace extract` match no line of a text log.

The error shows the closest line, and where the match ends. For that, a regular expression is cut
after each of its parts, and the longest prefix that matches is found by bisection. For the pattern
`(?P<t>\d+) INFO (?P<m>.*)` and the line `17 WARN up`, it says:

    it matches up to `(?P<t>\d+) `, but then `INFO (?P<m>.*)` is not in `WARN up`

A line can fail at three stages: the pattern `line` does not split it, it has none of the expected
JSON or logfmt fields, or no `[[event]]` matches its parts. The error is about the last stage that
any line has reached.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.reports import truncate
from spectrace.logs.events.expressions import Fields
from spectrace.logs.events.extract_rules import ExtractionRules, Pattern, spans_lines
from spectrace.logs.events.line_groups import LineGroups, as_text, lookup
from spectrace.logs.events.regex import TooCostly, search, shorten

MAX_LINES = 8  # lines that are compared with every rule
MAX_SHOWN = 50  # characters of a pattern or line in a message
# An opening parenthesis, with its kind. A kind that ends in `)`, such as `(?i)`, opens no group.
GROUP_START = re.compile(
    r"\((?:\?(?P<kind>P<\w+>|:|=|!|<=|<!|>|[aiLmsux]+\)|[aiLmsux-]+:|P=\w+\)|#[^)]*\)|\(\w+\)))?"
)
QUANTIFIER = re.compile(r"(?:[*+?]|\{\d*,?\d*\})[?+]?")
SEPARATORS = {";": "semicolons", "\t": "tabs", "|": "vertical bars"}

Sample = list[tuple[int, str]]  # lines with their numbers


@dataclass
class _Group:
    """A group of the pattern that is not closed yet."""

    cuts: int  # the number of cuts before it
    whole: bool = False  # it can only be matched as a whole


@dataclass(order=True)
class PartialMatch:
    """How far a regular expression matches a text.

    `head`: the longest prefix of the pattern that matches, of `length` characters.
    `pattern_left`, `text_left`: what remains of the pattern and of the text.
    """

    length: int
    head: str = field(compare=False)
    pattern_left: str = field(compare=False)
    text_left: str = field(compare=False)

    def describe(self) -> str:
        if not self.head:
            return f"not even its beginning matches, `{_start(self.pattern_left)}`"
        where = f"in `{_start(self.text_left)}`" if self.text_left else "after that"
        return (
            f"it matches up to `{_end(self.head)}`, but then `{_start(self.pattern_left)}` is not "
            f"{where}"
        )


def cut_positions(pattern: str) -> list[tuple[int, int]]:
    """Returns where a regular expression can be cut, each with the number of open groups there.

    A prefix up to a cut, with its groups closed, matches whatever the whole pattern matches. So
    there is no cut inside a group that has alternatives, has a quantifier, or is a lookaround.
    """
    positions: list[tuple[int, int]] = []
    open_groups: list[_Group] = []
    i = 0
    while i < len(pattern):
        char = pattern[i]
        if char == "(" and (head := GROUP_START.match(pattern, i)):
            i = head.end()
            kind = head["kind"] or ""
            if not kind.endswith(")"):
                is_atomic = kind in ("=", "!", "<=", "<!", ">") or kind.startswith("(")
                open_groups.append(_Group(len(positions), is_atomic))
            continue
        if char == "|":
            if not open_groups:
                return []
            open_groups[-1].whole = True
            i += 1
            continue
        if char == "[":  # skip the class; a `]` that is first or escaped does not end it
            end = pattern.find("]", i + (3 if pattern[i + 1 : i + 2] == "^" else 2))
            i = end + 1 if end > 0 else len(pattern)
            while end > 0 and pattern[end - 1] == "\\" and pattern[end - 2] != "\\":
                end = pattern.find("]", end + 1)
                i = end + 1
        else:
            i += 2 if char == "\\" else 1
        quantifier = QUANTIFIER.match(pattern, i)
        i = quantifier.end() if quantifier else i
        if char == ")" and open_groups:
            group = open_groups.pop()
            if group.whole or quantifier:
                del positions[group.cuts :]
        positions.append((i, len(open_groups)))
    return positions


def match_partially(pattern: Pattern, text: str, anchored: bool) -> PartialMatch:
    """How far a pattern matches. `anchored`: it must match at the beginning of the text."""
    if search(pattern, text, anchored):
        return PartialMatch(len(pattern.pattern), pattern.pattern, "", "")
    cuts = cut_positions(pattern.pattern)
    low = 0
    best = None
    high = len(cuts)
    while low < high:
        mid = (low + high) // 2
        end, open_ = cuts[mid]
        try:
            part = re.compile(pattern.pattern[:end] + ")" * open_, pattern.flags)
            matched = search(part, text, anchored)
        except re.error, TooCostly, OverflowError, RecursionError:
            matched = None
        if matched:
            low = mid + 1
            best = matched
        else:
            high = mid
    end = cuts[low - 1][0] if best else 0
    return PartialMatch(
        end, pattern.pattern[:end], pattern.pattern[end:], text[best.end() :] if best else text
    )


def _start(text: str) -> str:
    return truncate(text.replace("\n", "\\n"), MAX_SHOWN)


def _end(text: str) -> str:
    return text if len(text) <= MAX_SHOWN else "… " + text[2 - MAX_SHOWN :]


class NoLineMatches:
    """Makes the error for logs without any event. `logs`: their names and first lines."""

    def __init__(self, rules: ExtractionRules, logs: list[tuple[str, Sample]]) -> None:
        self.rules = rules
        self.lines = [
            (f"{name}:{number}", text) for name, sample in logs for number, text in sample
        ]

    def error(self) -> UsageError:
        groups = LineGroups(self.rules)
        matched = [(at, text, m) for at, text in self.lines for m in groups.all(text, {})]
        if matched:
            return self._no_event_error(matched)
        patterns = self.rules.line
        if self.rules.csv and not patterns and not self.rules.each:
            return self._no_row_error()
        if not patterns or any(p.match(text) for p in patterns for _, text in self.lines):
            return self._no_fields_error()
        return self._no_match_error()

    def _no_row_error(self) -> UsageError:
        location, text = self.lines[0]
        problem = f"{location}: no line has the {len(self.rules.csv)} columns of `csv`"
        hint = f"it is `{shorten(text)}`"
        if text.count(separator := max(SEPARATORS, key=text.count)) > text.count(","):
            problem += f", as it needs commas and this one has {SEPARATORS[separator]}"
            written = repr(separator).strip("'")
            pattern = f"[{written}]".join(f"(?P<{x}>[^{written}]*)" for x in self.rules.csv)
            hint = f"if no cell is quoted, write `line = '{pattern}'` instead"
        return UsageError(problem, hint)

    def _no_fields_error(self) -> UsageError:
        location, text = self.lines[0]
        notation = "logfmt" if self.rules.logfmt else "JSON"
        problem = f"{location}: no line has fields in {notation}"
        if self.rules.each:
            problem += ", or `each` finds none in it"
        hint = f"it is `{shorten(text)}`; for plain text, give a pattern in `line`"
        return UsageError(problem, hint)

    def _no_match_error(self) -> UsageError:
        attempts = []
        for index, (location, text) in enumerate(self.lines[:MAX_LINES]):
            for pattern in self.rules.line:
                subject = self._text_from(index) if spans_lines(pattern) else text
                attempts.append((match_partially(pattern, subject, True), pattern, location, text))
        best, pattern, location, text = max(attempts, key=lambda x: x[0])  # the first wins a tie
        rule_location = self.rules.source.error("", pattern.pattern).text.rstrip(": ")
        return UsageError(
            f"{location}: no line matches `line` ({rule_location}). This one comes closest: "
            f"{best.describe()}",
            f"it is `{shorten(text)}`",
        )

    def _no_event_error(self, matched: list[tuple[str, str, Fields]]) -> UsageError:
        attempts = [
            (score, explanation, location, text)
            for location, text, groups in matched[:MAX_LINES]
            for score, explanation in self._score_rules(groups)
        ]
        _, explanation, location, text = max(attempts, key=lambda x: x[0])
        return UsageError(
            f"{location}: no line is an event. This one comes closest: {explanation}",
            f"it is `{shorten(text)}`",
        )

    def _text_from(self, index: int) -> str:
        """A line and those after it."""
        return "\n".join(text for _, text in self.lines[index : index + MAX_LINES])

    def _score_rules(self, groups: Fields) -> Iterator[tuple[tuple[int, int], str]]:
        """For each rule, how close a line comes to it, and an explanation.

        The score is the number of matching patterns, and how far the first failing one matches.
        """
        for rule in self.rules.events:
            title = f"the [[event]] at {self.rules.name}:{rule.at}"
            matches = [
                (match_partially(pattern, as_text(lookup(groups, part)), False), part)
                for part, pattern in rule.match
            ]
            failures = [(match, part) for match, part in matches if match.pattern_left]
            if failures:
                match, part = failures[0]
                score = len(matches) - len(failures), match.length
                yield score, f"for `{part}` of {title}, {match.describe()}"
            else:
                problem = "its `when` is false" if rule.give else "gives no fields"
                yield (len(matches) + 1, 0), f"{title} matches, but {problem}"
