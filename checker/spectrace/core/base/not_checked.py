"""What a user has supplied and a verdict does not cover.

A command enters everything that it was given in an `Account`, and marks what it has demonstrably
used. The rest is the result's `not_checked`. So code that forgets an item reports it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from enum import StrEnum
from typing import Any

from spectrace.core.base.escaping import one_line
from spectrace.core.base.fast_dataclass import asdict, dataclass, field, replace

MAX_SUBJECTS = 8  # that one line of text names; JSON has all
MAX_DECLARATIONS = 3  # that the line of `--strict` shows
# Up to a comma that is outside quotes and brackets.
DECLARATION = r"""(?:"[^"]*"|'[^']*'|\([^)]*\)|\[[^]]*]|\{[^}]*}|[^,])+"""


class Unchecked(StrEnum):
    """The kinds of what can remain unchecked. Their values are stable."""

    ACTION = "action"
    ALGORITHM = "algorithm"
    ARGUMENT = "argument"
    ASSUMPTION = "assumption"
    AUDIT = "audit"
    CLOCK = "clock"
    COMPARISON = "comparison"
    CONFIGURATION = "configuration"
    DEADLOCK = "deadlock"
    EVENT = "event"
    FIELD = "field"
    IO = "io"
    ORDER = "order"
    PROPERTY = "property"
    RESULT = "result"
    RULE = "rule"
    STATES = "states"
    SWITCH = "switch"
    VARIABLE = "variable"


@dataclass(frozen=True)
class NotChecked:
    """One thing that the user has supplied, and that the verdict does not cover."""

    kind: Unchecked
    """What sort of thing it is."""
    subject: str
    """Its name, as the user has written it."""
    reason: str
    """Why it was not checked, such as "read by no rule". It fits one subject as well as many."""
    remedy: str
    """How to have it checked."""
    place: str | None = None
    """Where it is, as `file:line` or `file`."""
    intended: bool = False
    """Has the user declared that it need not be checked?"""
    warning: str = field(default="", repr=False, compare=False)
    """Its text in the result's `warnings`, if programs look for it there."""

    @property
    def title(self) -> str:
        """Its kind and subject, as a report prints them."""
        return self.subject if self.subject == self.kind else f"{self.kind} {self.subject}"

    def matches(self, declaration: str) -> bool:
        """Does its kind, its subject, or both name it? A final `*` stands for any text."""
        names = (self.kind.value, self.subject, f"{self.kind}:{self.subject}", self.title)
        if declaration.endswith("*"):
            return any(name.startswith(declaration[:-1]) for name in names[1:])
        if self.kind is Unchecked.FIELD and declaration not in names:  # perhaps a part of it
            return any(self.matches(f"{declaration}{sign}*") for sign in ".[")
        return declaration in names

    def data(self) -> dict[str, Any]:
        """The entry as JSON."""
        data = {**asdict(self), "kind": self.kind.value}
        del data["warning"]
        return data


class Account:
    """Subtracts what was used from what was supplied. The order of the calls does not matter."""

    def __init__(self) -> None:
        self._supplied: dict[tuple[Unchecked, str], NotChecked] = {}
        self._used: set[tuple[Unchecked, str]] = set()

    def supply(self, entry: NotChecked) -> None:
        """Enters an item as it is to be reported if it is never used. The first entry counts."""
        self._supplied.setdefault((entry.kind, entry.subject), entry)

    def use(self, kind: Unchecked, *subjects: str) -> None:
        """Marks items whose values have taken part in the verdict."""
        self._used.update((kind, subject) for subject in subjects)

    def list_unused(self) -> list[NotChecked]:
        return [entry for key, entry in self._supplied.items() if key not in self._used]


def split_declarations(text: str) -> list[str]:
    return [part.strip() for part in re.findall(DECLARATION, text) if part.strip()]


def mark_intended(entries: Iterable[NotChecked], declarations: Sequence[str]) -> list[NotChecked]:
    """Applies the user's declarations, from a binding, a driver or an instance.

    A word that names an item, such as a field `event`, does not also stand for the kind `event`.
    """
    entries = list(entries)
    items = {x.subject for x in entries if x.subject != x.kind or x.kind is Unchecked.FIELD}
    names = []
    for text in declarations:
        is_one = any(entry.matches(text) for entry in entries)  # a subject may have commas
        names += [text] if is_one else split_declarations(text)

    def is_declared(entry: NotChecked) -> bool:
        return any(entry.subject == x if x in items else entry.matches(x) for x in names)

    return [replace(entry, intended=True) if is_declared(entry) else entry for entry in entries]


def format_not_checked(entries: Iterable[NotChecked], strict: bool = False) -> list[str]:
    """A line for each group of entries with the same kind and reason; none without entries.

    strict: whether these entries have changed the exit code.
    """
    groups: dict[tuple[object, ...], list[NotChecked]] = {}
    for entry in sorted(entries, key=lambda entry: entry.intended):
        key = (entry.kind, entry.reason, entry.remedy, entry.intended)
        groups.setdefault(key, []).append(entry)
    lines = [one_line(_format_group(group)) for group in groups.values()]
    if strict:
        titles = {x.title: None for group in groups.values() for x in group if not x.intended}
        shown = ", ".join(f"`{title}`" for title in list(titles)[:MAX_DECLARATIONS])
        more = " and the others" if len(titles) > MAX_DECLARATIONS else ""
        lines.append(one_line(f"--strict: exit code 20, unless you declare {shown}{more}"))
    return lines


def _format_group(group: list[NotChecked]) -> str:
    """not checked: field ts, state.count (log.ndjson:1): read by no rule; compare them in …"""
    first = group[0]
    subjects = list(dict.fromkeys(entry.subject for entry in group))
    names = ", ".join(subjects[:MAX_SUBJECTS])
    if len(subjects) > MAX_SUBJECTS:
        names += f" and {len(subjects) - MAX_SUBJECTS:,} more"
    what = names if names == first.kind else f"{first.kind} {names}"
    if first.intended:
        return f"not checked, as intended: {what}: {first.reason}"
    place = f" ({first.place})" if first.place else ""
    return f"not checked: {what}{place}: {first.reason}; {first.remedy}"
