"""Counts the lines of text logs: the events of each rule, and what was left out.

`spectrace extract` turns lines into events by the user's rules. If a program rewords a message, its
rule stops matching, and the remaining events may still be accepted. So each possible loss becomes a
`NotChecked` entry, which the rules can declare as intended in `not_checked`.
A rule makes events if it has a `give`, and only stores values for later lines if it has a `learn`.
"""

from __future__ import annotations

import glob
import json
import re
from collections import Counter
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.core.interface.reports import (
    Cause,
    DeclaredIn,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    mark_intended,
    narrow_title,
    truncate,
)
from spectrace.logs.events.extract_rules import ExtractionRules
from spectrace.logs.events.loss_notices import DROPPED, LossNotices
from spectrace.logs.events.tally import Tally
from spectrace.logs.files.lines import MAY_LOSE, NO_EVENTS, is_remark

REMEDIES = {
    "midnight": "log the dates",
    "autumn": "log the offsets",
    "rotated": "give that file too, even if it is empty",
    "cut": "give any missing file; if none is missing, a writer may have been killed there",
    "glued": "if a writer was killed there, end its file with a line end",
    "rejoined": "if a writer was killed there, end its file with a line end",
    "sorted": "set `sort` in the rules",
}
REMEDIES |= dict.fromkeys(("zeros", "null", "joined", "truncated", "dropped"), "correct the log")
MAX_SUSPECTS = 20  # further ones are offered for declaration once these are declared
CUT_OFF = "last lines that are cut off, and match no rule"


@dataclass
class ExtractionReport:
    """The counts of one extraction."""

    rules: ExtractionRules
    lines: int = 0  # without empty ones
    matches: Counter[int] = field(default_factory=Counter)  # by the index of the rule
    unreadable: Tally = field(default_factory=Tally)  # lines that do not have the format
    unmatched: Tally = field(default_factory=Tally)  # lines or objects to which no rule applies
    problems: dict[tuple[str, str], Tally] = field(default_factory=dict)  # by subject and text
    empty_logs: dict[str, bool] = field(default_factory=dict)  # has it lines that no rule matches?
    open_lines: Tally = field(default_factory=Tally)  # last ones without an end, which match a rule
    # The `unreadable` lines that may be events: their declaration → the first, and a rule for it.
    cut_lines: Tally = field(default_factory=Tally)  # last ones that no rule matches
    suspects: dict[str, str] = field(default_factory=dict)
    notices: LossNotices = field(default_factory=LossNotices)
    remedies: dict[str, str] = field(default_factory=dict)  # those that name files, by subject

    def clear(self) -> None:
        vars(self).update(vars(ExtractionReport(self.rules)))

    def note_open_line(self, place: str, is_used: bool) -> None:
        """Editors also leave out the last line end, so a line that matches needs no declaration."""
        if is_used:
            self.open_lines.add(place)
        else:
            self.cut_lines.add(place)

    def note_unreadable(self, place: str, text: str, lines: int) -> None:
        """Lines that differ only in their numbers are declared as one."""
        self.unreadable.add(place, lines)
        if len(self.suspects) < MAX_SUSPECTS and (rule := self.rules.find_possible_rule(text)):
            declaration = narrow_title("event unreadable", re.sub(r"\d+", "N", text.strip()))
            if declaration not in self.rules.not_checked:
                where, shown = self.rules.place_of(rule), truncate(text.strip(), 60)
                self.suspects.setdefault(
                    declaration, f"{place} `{shown}` might be an event of {where}"
                )

    def note(self, subject: str, problem: str, place: str) -> None:
        """Counts a problem. `subject` is the name by which `not_checked` can declare it."""
        self.problems.setdefault((subject, problem), Tally()).add(place)

    def advise_one_log(self, subject: str, names: list[str]) -> None:
        """The first item of `one_log` that matches a file applies, so the others can stay."""
        logs = json.dumps([[*map(glob.escape, names)], *self.rules.one_log], ensure_ascii=False)
        advice = f"if these are one log, oldest first, write `one_log = {logs}` in the rules"
        self.remedies.setdefault(subject, advice)

    def warnings(self) -> list[str]:
        return [entry.warning for entry in self.list_not_checked() if entry.warning]

    def list_not_checked(self) -> list[NotChecked]:
        """Lists what may have kept events, or parts of them, out of the result."""
        remedy = "correct the rules"
        logs = self.empty_logs.items()
        warnings = [(name, f"{name} has no events", "", is_loss) for name, is_loss in logs]
        for (x, problem), tally in self.problems.items():
            warnings.append((x, f"{problem}: {tally}", str(tally), not is_remark(x)))
        if self.cut_lines.count:
            warnings.append(("truncated", f"{CUT_OFF}: {self.cut_lines}", "", False))
        entries = [
            NotChecked(
                Unchecked.EVENT,
                x,
                text,
                (REMEDIES | self.remedies).get(DROPPED if x.startswith(DROPPED) else x, remedy),
                Weight.GAP if is_loss else Weight.REMARK,
                Cause.LOST,
                warning=text,
                seen=seen if is_loss else NO_EVENTS if x in MAY_LOSE else "",
            )
            for x, text, seen, is_loss in warnings
        ]
        for index, rule in enumerate(self.rules.events):
            place = self.rules.place_of(rule)
            if not self.matches[index]:
                reason = "no line matches this rule"
                entries.append(
                    NotChecked(
                        Unchecked.RULE,
                        rule.title,
                        reason,
                        remedy,
                        Weight.REMARK,
                        Cause.UNUSED,
                        place,
                    )
                )
            elif not (rule.give or rule.learn):
                reason = "this rule has no `give` of its own, so its lines are left out"
                entries.append(
                    NotChecked(
                        Unchecked.EVENT,
                        rule.title,
                        reason,
                        remedy,
                        Weight.REMARK,
                        Cause.UNUSED,
                        place,
                    )
                )
            else:
                reason = "a rule captures this group, and no expression reads it"
                for name in rule.unread_groups:
                    entries.append(
                        NotChecked(
                            Unchecked.FIELD,
                            name,
                            reason,
                            remedy,
                            Weight.REMARK,
                            Cause.NOT_COMPARED,
                            place,
                        )
                    )
        if self.unreadable.count:
            reason = f"not in the format of a line: {self.unreadable}"
            entry = NotChecked(
                Unchecked.EVENT,
                "unreadable",
                reason,
                remedy,
                Weight.REMARK,
                Cause.UNREADABLE,
                seen=NO_EVENTS,
            )
            if self.suspects:
                # Any one of `declare_as` would excuse the entry, so none may be declared yet.
                rest = {entry.declaration}.difference(self.rules.not_checked)
                shown = ", and ".join([*self.suspects.values()][:3])
                entry = replace(
                    entry,
                    reason=f"{reason.partition(' (')[0]}, of which {shown}",
                    remedy="add its format to `line`",
                    weight=Weight.GAP,
                    declare_as=(*self.suspects, *rest),
                    seen="",
                )
            entries.append(entry)
        if self.open_lines.count:
            reason = f"last lines without a line end, which may be cut off: {self.open_lines}"
            entries.append(
                NotChecked(Unchecked.EVENT, "line end", reason, "end it", Weight.NOTE, Cause.LOST)
            )
        if self.unmatched.count:  # to select lines is the purpose of the rules
            reason = f"no [[event]] applies: {self.unmatched}"
            entries.append(
                NotChecked(Unchecked.EVENT, "unmatched", reason, remedy, Weight.NOTE, Cause.UNUSED)
            )
        return mark_intended(entries, self.rules.not_checked, DeclaredIn.RULES)

    def counts(self) -> dict[str, Any]:
        """The counts as JSON."""
        rules = [
            {
                "line": rule.at,
                "matches": self.matches[i],
                "events": self.matches[i] if rule.give else 0,
            }
            for i, rule in enumerate(self.rules.events)
        ]
        return {
            "lines": self.lines,
            "unreadable": self.unreadable.count,
            "unmatched": self.unmatched.count,
            "rules": rules,
        }

    def summary(self) -> list[str]:
        """The counts, for people."""
        lines = [f"lines read: {self.lines:,}"]
        for index, rule in enumerate(self.rules.events):
            count = format_count(self.matches[index], "event" if rule.give else "line")
            lines.append(f"  {self.rules.place_of(rule)}: {count}")
        return lines
