"""Picks the two accesses that explain a failure of `spectrace.race`, for its line "both touch …".

    thread 1   reads stock                           writes stock
    thread 2                reads and writes stock

A shrunk schedule fails because of what has happened while a thread was interrupted. So the cause is
something that another thread has used in the meantime. Best is a thing that the interrupted thread
touches both before and after that, and then the one that is nearest to the switch.

The input is the list of the schedule's accesses in order. Each `Touch` (conflicts.py) has its
thread (`lane`), the object (`owner`), and the attribute or item (`key`, or `WHOLE` for all). A
*stretch* is a series of them by one thread, and the *rivals* of one are those that conflict with
it.
"""

from __future__ import annotations

import asyncio
import linecache
import re
import reprlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from types import ModuleType

from spectrace.drivers.result import shorten_path
from spectrace.races.events import OWN_PACKAGE, classify_file
from spectrace.races.memory import sites
from spectrace.races.memory.accesses import ORDER, WHOLE
from spectrace.races.memory.conflicts import Touch
from spectrace.races.result import find_source, name_lane

MAX_STRETCHES = 20  # that are looked at, in a schedule that was not shrunk
MAX_RIVALS = 1_000  # accesses to one object


@dataclass(frozen=True)
class Cause:
    """What two threads have touched in a failure."""

    subject: str
    accesses: list[str]
    """The two lines that have touched it, in the order of the schedule."""


def find_cause(touches: Sequence[Touch]) -> Cause | None:
    pairs = list(_list_pairs(touches))
    if not pairs:
        return None
    _, first, second = min(pairs, key=lambda pair: pair[0])
    named = second if first.key is WHOLE else first
    return Cause(_name_subject(named), [_describe(first), _describe(second)])


def _list_pairs(touches: Sequence[Touch]) -> Iterator[tuple[tuple[bool, ...], Touch, Touch]]:
    """Yields the conflicts around each interruption, as a rank and the two accesses in their order.

    The one with the lowest rank explains the most.
    """
    written = {touch.owner for touch in touches if touch.writes}
    stretches = [list(group) for _, group in groupby(touches, key=lambda touch: touch.lane)]
    for position, before in enumerate(stretches[:MAX_STRETCHES]):
        meanwhile: dict[object, list[Touch]] = {}
        after: list[Touch] = []
        for stretch in stretches[position + 1 :]:
            if stretch[0].lane == before[0].lane:
                after = stretch
                break
            for touch in stretch:
                if touch.owner in written:
                    meanwhile.setdefault(touch.owner, []).append(touch)
        on_both_sides = {x.owner for x in before if _list_rivals(x, meanwhile)}
        on_both_sides &= {x.owner for x in after}
        for distance, own in enumerate([*after, *reversed(before)]):
            if rivals := _list_rivals(own, meanwhile):
                other = max(rivals, key=lambda touch: touch.writes)
                # Frameworks always share something, which counts only if the switch is there.
                is_routine = distance and classify_file(own.place.file) == "framework"
                is_vague = own.kind is ModuleType and own.key is WHOLE
                is_lock = own.kind is asyncio.Lock  # it orders the calls, but holds no data
                is_one_sided = own.owner not in on_both_sides
                # False sorts first, so each of these is a flaw, and the worst comes first.
                rank = (is_lock, bool(is_routine), is_vague, is_one_sided, not after)
                yield (rank, other, own) if distance < len(after) else (rank, own, other)


def _list_rivals(own: Touch, others: dict[object, list[Touch]]) -> list[Touch]:
    return [other for other in others.get(own.owner, ())[:MAX_RIVALS] if _conflict(own, other)]


def _conflict(one: Touch, other: Touch) -> bool:
    overlap = one.key is WHOLE or other.key is WHOLE or one.key == other.key
    return overlap and (one.writes or other.writes)


def _name_subject(touch: Touch) -> str:
    if not (touch.site and touch.kind):
        return f"`{touch.owner}`"
    rule, kind = touch.site.rule, touch.kind.__name__
    if rule is sites.use_attribute:
        owner = "" if issubclass(touch.kind, type | ModuleType) else f"{kind}."
        return f"the attribute `{owner}{touch.site.name}`"
    if rule in (sites.use_global, sites.use_cell):
        return f"the variable `{touch.key}`"
    if touch.kind is ModuleType:
        return "the state of a native module"
    if touch.key is WHOLE or touch.key is ORDER:
        return f"the same `{kind}`"
    return f"the item {reprlib.repr(touch.key)} of the same `{kind}`"


def _describe(touch: Touch) -> str:
    # The text of a statement, such as `open`, may not tell whether it writes.
    verb = "writes" if touch.site else "uses"
    text = f"{name_lane(touch.lane)} {verb if touch.writes else 'reads'} it"
    file, line = find_source(touch.place.file), touch.place.line
    if file.startswith(OWN_PACKAGE):
        return f"{text} in its call, which is native code"
    short = re.sub(r".*/(\w+-packages|lib/python[\d.]+)/", "", shorten_path(file))
    return f"{text} at {short}:{line}  {linecache.getline(file, line).strip()}"
