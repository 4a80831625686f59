"""Explains why rules for text logs match no line: the closest line, and the part of the regular
expression where the match ends.

A regular expression is cut after each of its parts, and the longest prefix that matches is found by
bisection.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from spectrace.base.errors import UsageError
from spectrace.conformance.events.expressions import Fields
from spectrace.conformance.events.extract_rules import ExtractionRules, Pattern, spans_lines
from spectrace.conformance.events.line_groups import LineGroups, as_text, lookup
from spectrace.conformance.events.regex import TooCostly, search, shorten

MAX_LINES = 8  # lines that are compared with every rule
MAX_SHOWN = 50  # characters of a pattern or line in a message
GROUP_START = re.compile(
    r"\((?:\?(?P<kind>P<\w+>|:|=|!|<=|<!|>|[aiLmsux]+\)|[aiLmsux-]+:|P=\w+\)|#[^)]*\)|\(\w+\)))?"
)
QUANTIFIER = re.compile(r"(?:[*+?]|\{\d*,?\d*\})[?+]?")

Sample = list[tuple[int, str]]  # lines with their numbers


@dataclass
class _Group:
    """An open group: the number of cuts before it, and whether it can only be matched as a
    whole.
    """

    cuts: int
    whole: bool = False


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
    """The positions where a regular expression can be cut, with the number of groups open there.

    A prefix up to a cut matches whatever the whole pattern matches.
    """
    positions: list[tuple[int, int]] = []
    open_: list[_Group] = []
    i = 0
    while i < len(pattern):
        c = pattern[i]
        if c == "(" and (head := GROUP_START.match(pattern, i)):
            i = head.end()
            kind = head["kind"] or ""
            if not kind.endswith(")"):
                open_.append(
                    _Group(
                        len(positions), kind in ("=", "!", "<=", "<!", ">") or kind.startswith("(")
                    )
                )
            continue
        if c == "|":
            if not open_:
                return []
            open_[-1].whole = True
            i += 1
            continue
        if c == "[":
            end = pattern.find("]", i + (3 if pattern[i + 1 : i + 2] == "^" else 2))
            i = end + 1 if end > 0 else len(pattern)
            while end > 0 and pattern[end - 1] == "\\" and pattern[end - 2] != "\\":
                end = pattern.find("]", end + 1)
                i = end + 1
        else:
            i += 2 if c == "\\" else 1
        times = QUANTIFIER.match(pattern, i)
        i = times.end() if times else i
        if c == ")" and open_:
            group = open_.pop()
            if group.whole or times:
                del positions[group.cuts :]
        positions.append((i, len(open_)))
    return positions


def match_partially(pattern: Pattern, text: str, anchored: bool) -> PartialMatch:
    """How far a pattern matches. `anchored`: it must match at the beginning of the text."""
    if search(pattern, text, anchored):
        return PartialMatch(len(pattern.pattern), pattern.pattern, "", "")
    places = cut_positions(pattern.pattern)
    low = 0
    best = None
    high = len(places)
    while low < high:
        mid = (low + high) // 2
        end, open_ = places[mid]
        try:
            part = re.compile(pattern.pattern[:end] + ")" * open_, pattern.flags)
            matched = search(part, text, anchored)
        except (re.error, TooCostly, OverflowError, RecursionError):
            matched = None
        if matched:
            low = mid + 1
            best = matched
        else:
            high = mid
    end = places[low - 1][0] if best else 0
    return PartialMatch(
        end, pattern.pattern[:end], pattern.pattern[end:], text[best.end() :] if best else text
    )


def _start(text: str) -> str:
    text = text.replace("\n", "\\n")
    return text if len(text) <= MAX_SHOWN else text[: MAX_SHOWN - 2] + " …"


def _end(text: str) -> str:
    return text if len(text) <= MAX_SHOWN else "… " + text[2 - MAX_SHOWN :]


class NoLineMatches:
    """No line of some logs is an event. `logs`: their names and first lines."""

    def __init__(self, rules: ExtractionRules, logs: list[tuple[str, Sample]]) -> None:
        self.rules = rules
        self.lines = [
            (f"{name}:{number}", text) for name, sample in logs for number, text in sample
        ]

    def error(self) -> UsageError:
        groups = LineGroups(self.rules)
        matched = [(at, text, m) for at, text in self.lines for m in groups.all(text, {})]
        if not matched and (
            not self.rules.line
            or any(p.match(text) for p in self.rules.line for _, text in self.lines)
        ):
            at, text = self.lines[0]
            where = "" if not self.rules.each else ", or `each` finds none in it"
            hint = f"it is `{shorten(text)}`; `line` says how a line of text looks"
            return UsageError(
                f"{at}: no line has fields in {'logfmt' if self.rules.logfmt else 'JSON'}{where}",
                hint,
            )
        if not matched:
            fits = [
                (
                    match_partially(p, self._text_from(index) if spans_lines(p) else text, True),
                    p,
                    at,
                    text,
                )
                for index, (at, text) in enumerate(self.lines[:MAX_LINES])
                for p in self.rules.line
            ]
            best, pattern, at, text = max(fits, key=lambda x: x[0])  # the first one wins a tie
            place = self.rules.source.error("", pattern.pattern).text.rstrip(": ")
            return UsageError(
                f"{at}: no line matches `line` ({place}). This one comes closest: "
                f"{best.describe()}",
                f"it is `{shorten(text)}`",
            )
        tries = [x for at, text, m in matched[:MAX_LINES] for x in self._rule_fits(at, text, m)]
        _, _, described, at, text = max(tries, key=lambda x: x[:2])
        return UsageError(
            f"{at}: no line is an event. This one comes closest: {described}",
            f"it is `{shorten(text)}`",
        )

    def _text_from(self, index: int) -> str:
        """A line and those after it."""
        return "\n".join(text for _, text in self.lines[index : index + MAX_LINES])

    def _rule_fits(
        self, at: str, text: str, groups: Fields
    ) -> Iterator[tuple[int, int, str, str, str]]:
        """For each rule: how many parts of a line match, how far the first failing part matches, an
        explanation, and the line.
        """
        for rule in self.rules.events:
            which = f"the [[event]] at {self.rules.name}:{rule.at}"
            fits = [
                (match_partially(p, as_text(lookup(groups, part)), False), part)
                for part, p in rule.match
            ]
            if bad := [x for x in fits if x[0].pattern_left]:
                closest, part = bad[0]
                yield (
                    len(fits) - len(bad),
                    closest.length,
                    f"for `{part}` of {which}, {closest.describe()}",
                    at,
                    text,
                )
            else:
                yield (
                    len(fits) + 1,
                    0,
                    f"{which} matches, but "
                    + ("its `when` is false" if rule.give else "gives no fields"),
                    at,
                    text,
                )
