"""Finds the fields that one kind of line has under another name than the binding reads.

A line may lack an argument or a compared field, and then any value fits. That hides a bug if the
value is there, as `order_id` in place of `order`. So it is a gap if no line of a rule has a field
that the rule needs, and these lines have a stand-in: a field that nothing reads there, and that
could hold the value. A field that comes with the needed one in other lines, like a time, does not
count.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from dataclasses import replace
from difflib import get_close_matches
from typing import Any

from spectrace.core.interface.reports import Fix, NotChecked, Weight
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.validation.results import LogResult
from spectrace.logs.validation.rules import EventRule
from spectrace.logs.validation.survey import JudgedValues

Line = dict[str, Any]


class RenamedFields:
    """unread: the values that nothing reads, and that the user has not declared."""

    def __init__(self, result: LogResult, unread: list[JudgedValues]) -> None:
        self._result = result
        self._samples = [decoded for decoded, _, _ in result.survey.samples]
        self._unread = unread
        self._renamed: dict[str, list[str]] = {}  # the stand-ins that a fix gives each field

    def find(
        self,
        rule: EventRule,
        texts: list[str],
        may_be: Callable[[Any, bool], bool] = lambda *_: True,
    ) -> list[str]:
        """The stand-ins in the lines of a rule, for what any of these expressions would read.

        may_be: tests a value, and is told whether other lines have the field.
        """
        reads = [self._result.rules.reader.read_leniently(text) for text in texts]

        def read(line: Line) -> Any:
            return next((x for get in reads if (x := get(line)) is not MISSING), MISSING)

        usual = [x for x in self._samples if read(x.event.data) is not MISSING]
        if any(self._is_same(x.kind, rule) for x in usual):
            return []
        sorts = {_classify(read(x.event.data)) for x in usual} - {None}
        found = {}
        for x in (x for x in self._unread if self._is_same(x.first.kind, rule)):
            path = x.path.partition("[")[0]
            value = _look_up(x.first.event.data, path)
            is_beside = usual and all(_look_up(y.event.data, path) is not MISSING for y in usual)
            is_alike = not sorts or _classify(value) in (None, *sorts) or "many" in sorts
            if is_alike and not is_beside and may_be(value, bool(usual)):
                found[path] = _classify(value)
        if not usual:  # without lines to compare with, a time or a counter must not be taken for it
            others = [x.event.data for x in self._samples if not self._is_same(x.kind, rule)]
            numbers = [x for x in found if found[x] in ("number", "real")]
            common = {x for x in numbers if any(_look_up(y, x) is not MISSING for y in others)}
            common.add(self._result.binding.order.time)
            return find_similar(texts[0], found) or [x for x in found if x not in common]
        return find_similar(texts[0], found) or list(found)

    def _is_same(self, one: EventRule, other: EventRule) -> bool:
        """The default format has a rule for each set of fields with which an action is logged."""
        return one is other or (not self._result.binding.event and one.title == other.title)

    def mark(self, entry: NotChecked, field: str, stand_ins: list[str]) -> NotChecked:
        """Makes the entry for a missing field a gap, if it has stand-ins."""
        if not stand_ins:
            return entry
        names = " or ".join(f"`{x}`" for x in stand_ins)
        entry = replace(
            entry,
            reason=f"these lines lack `{field}`, but have {names}, which nothing reads",
            remedy="read that field, or declare it if it means something else",
            weight=Weight.GAP,
            warning="",
            declare_as=tuple(f"field {x}" for x in stand_ins),
        )
        binding = self._result.binding
        is_plain = all(x.isidentifier() for x in (field, *stand_ins[0].split(".")))
        if len(stand_ins) > 1 or not is_plain or field in binding.fields:
            return entry
        # A key may occur only once, so a further name is offered after this one has been pasted.
        (other,) = self._renamed.setdefault(field, stand_ins)
        line = f"{field} = {json.dumps(f'get({field}, {other})')}"
        if binding.fields:
            return replace(entry, fix=Fix("add to [fields] in the binding", (line,), is_guess=True))
        how = "add at the end of the binding" if binding.text else "give a --binding with"
        return replace(entry, fix=Fix(how, ("[fields]", line), is_guess=True))


def find_similar(field: str, others: Iterable[str]) -> list[str]:
    """Those of the other names that contain a name, or are nearly the same."""
    name = field.rpartition(".")[2].lower()
    return [
        x
        for x in others
        if (len(name) > 2 and name in x.lower()) or get_close_matches(name, [x.lower()], 1, 0.8)
    ]


def _look_up(value: Any, path: str) -> Any:
    if path in value:
        return value[path]
    key, _, rest = path.partition(".")
    return _look_up(value[key], rest) if isinstance(value.get(key), dict) else MISSING


def _classify(value: Any) -> str | None:
    """The sort of a logged value. A number may be logged as a text, and null may be anything."""
    if isinstance(value, list | dict):
        return "many"
    if isinstance(value, bool | float):
        return "bool" if isinstance(value, bool) else "real"
    is_number = str(value).removeprefix("-").isdecimal()
    return None if value is None else "number" if is_number else "text"
