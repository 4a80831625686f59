"""Finds the two accesses that explain a failure of `spectrace.race`, for its line "both touch …".

    thread 1   reads stock   writes log   |                  writes log   writes stock
    thread 2                              | the whole call

The conflict that is nearest to the switch may be harmless, as `log` is. So the switch is moved
until the failure goes, here past "writes stock". Only the accesses that it has crossed last have
changed their order, so if they all concern one thing, that is a cause. Otherwise none is named.

A switch at an `await` or a wait cannot be moved by a step. It is moved out of the call, by making
the calls one after another, which crosses more.

An access is a `Touch`, with its thread (`lane`), the object (`owner`), and the
attribute or item (`key`, or `WHOLE` for all).
"""

from __future__ import annotations

import asyncio
import linecache
import math
import re
import reprlib
from bisect import bisect_left
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import chain, combinations, takewhile
from types import ModuleType

from spectrace.drivers.result import shorten_path
from spectrace.races.events import OWN_PACKAGE
from spectrace.races.judge import Stall
from spectrace.races.memory import sites
from spectrace.races.memory.accesses import ORDER, SCALARS, WHOLE
from spectrace.races.memory.conflicts import Touch
from spectrace.races.playing import Run
from spectrace.races.result import find_source, name_lane
from spectrace.races.scenarios import Scenario
from spectrace.races.schedules import Kind, Place, Point

MAX_SWITCHES = 4  # that are moved, in a schedule that was not shrunk
MAX_RIVALS = 1_000  # accesses to one object
NAMED = (sites.use_attribute, sites.use_global, sites.use_cell)
Pair = tuple[Touch, Touch]  # two accesses that conflict, in their order
Replay = Callable[[Scenario, Mapping[Point, int]], Run]  # plays and records with these switches


@dataclass(frozen=True)
class Cause:
    """What two threads have touched in a failure."""

    subject: str
    accesses: list[str]
    """The two lines that have touched it, in the order of the schedule."""


def find_cause(failure: Run, replay: Replay) -> Cause | None:
    if deadlock := _describe_deadlock(failure):
        return deadlock
    # The switches that were found since the failure give it more points.
    failure = replay(failure.scenario, failure.schedule.taken)
    if not failure.error:
        return None
    for pairs in chain(_move_switches(failure, replay), _remove_switches(failure, replay)):
        if pairs := _narrow(pairs):
            first, second = max(pairs, key=lambda pair: pair[0].writes)
            named = second if first.key is WHOLE else first
            return Cause(_name_subject(named), [_describe(first), _describe(second)])
    return None


def _describe_deadlock(failure: Run) -> Cause | None:
    last = {event.thread: event for event in failure.schedule.events}
    waits = {n: x.place for n, x in last.items() if x.is_wait and x.kind is Kind.LOCK and x.place}
    waits = {call.thread: waits[call.thread] for call in failure.waiting if call.thread in waits}
    if len(waits) < 2 or not isinstance(failure.error, Stall):
        return None
    lines = dict.fromkeys(f"`{_read_line(place)}`" for place in waits.values())
    accesses = [f"{name_lane(lane)} waits {_locate(place)}" for lane, place in waits.items()]
    return Cause(f"the locks in {' and '.join(lines)}", accesses)


def _move_switches(failure: Run, replay: Replay) -> Iterator[list[Pair]]:
    """Yields the failure's conflicts that a switch has to cross, later or earlier, for it to go."""
    preemptions = [x.point for x in failure.schedule.options if x.is_preemption]
    for point in [x for x in preemptions if x in failure.schedule.taken][:MAX_SWITCHES]:
        pairs = _list_pairs(_list_touches(failure))
        for side, crossed in _move_switch(failure, point, replay):
            known = {_identify(own) for own, _ in _narrow(crossed)}
            yield [pair for pair in pairs if _identify(pair[side]) in known]


def _move_switch(failure: Run, point: Point, replay: Replay) -> Iterator[tuple[int, list[Pair]]]:
    """Bisects to each end of the window in which a switch fails, and yields the conflicts there.

    They come with 1 if the interrupted thread's access is the second in the failure, and else 0.
    """
    others = dict(failure.schedule.taken)
    thread = others.pop(point)

    @cache
    def play(moved: Point | None) -> Run:
        return replay(failure.scenario, others | {moved: thread} if moved else others)

    options = play(None).schedule.options
    points = [x.point for x in options if x.point[0] == point[0] and thread in x.others]
    if point not in points:
        return
    start = points.index(point)
    for side, moves in (1, [*points[start:], None]), (0, [*points[start::-1]]):
        end = bisect_left(
            moves, True, 1, key=lambda x: type(play(x).error) is not type(failure.error)
        )
        if end < len(moves):
            earlier, later = moves[end - side], moves[end - 1 + side]
            yield side, _list_crossed(play(later), earlier, later)


def _list_crossed(run: Run, start: Point | None, switch: Point | None) -> list[Pair]:
    """The conflicts of a thread's accesses from `start` to its switch, with those in its pause."""
    numbers: dict[Point | None, int] = {x.point: x.number for x in run.schedule.options}
    touches = [x for x in _list_touches(run) if x.choices > numbers.get(start, math.inf)]
    end = numbers.get(switch, math.inf)
    own = list(takewhile(lambda x: x.lane == touches[0].lane and x.choices <= end, touches))
    meanwhile = takewhile(lambda x: x.lane != touches[0].lane, touches[len(own) :])
    return [pair for pair in _list_pairs([*own, *meanwhile]) if pair[0].lane == touches[0].lane]


def _remove_switches(failure: Run, replay: Replay) -> Iterator[list[Pair]]:
    """Yields the conflicts whose order differs in a passing run of one call after another."""
    pairs = _list_pairs(_list_touches(failure))
    for calls in failure.scenario.calls, failure.scenario.calls[::-1]:
        if not replay(replace(failure.scenario, calls=calls, prefix=len(calls)), {}).error:
            kept = set(combinations((thread for thread, _ in calls), 2))
            yield [pair for pair in pairs if (pair[0].lane, pair[1].lane) not in kept]


def _list_touches(run: Run) -> list[Touch]:
    # A lock orders the calls, but holds no data. Nor does a function, although a call of one of
    # Cython counts as a write.
    touches = run.recording.touches if run.recording else []
    return [x for x in touches if x.kind is not asyncio.Lock and not _is_cython(x.kind)]


def _is_cython(kind: type | None) -> bool:
    return kind is not None and "cython_function" in kind.__name__


def _list_pairs(touches: Sequence[Touch]) -> list[Pair]:
    written = {touch.owner for touch in touches if touch.writes}
    earlier: dict[object, list[Touch]] = {owner: [] for owner in written}
    pairs = []
    for touch in (x for x in touches if x.owner in written):
        rivals = reversed(earlier[touch.owner][-MAX_RIVALS:])
        pairs += [(x, touch) for x in rivals if x.lane != touch.lane and _conflict(x, touch)]
        earlier[touch.owner].append(touch)
    return pairs


def _narrow(pairs: list[Pair]) -> list[Pair]:
    """Returns the conflicts if they all concern one thing, and otherwise none."""
    # Any native call is taken to change its module, which counts only if nothing else conflicts.
    pairs = [x for x in pairs if x[0].kind is not ModuleType or x[0].key is not WHOLE] or pairs
    names = {x.key for x in chain(*pairs) if x.site and x.site.rule in NAMED}
    return pairs if len({x.owner for x, _ in pairs}) == 1 and len(names) <= 1 else []


def _identify(touch: Touch) -> object:
    """Returns what an access has in common with the same one in another run."""
    key = touch.key if type(touch.key) in SCALARS else None
    return (
        touch.lane,
        touch.place,
        touch.site or touch.owner,
        touch.kind and touch.kind.__name__,
        key,
    )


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
    return f"{name_lane(touch.lane)} {verb if touch.writes else 'reads'} it {_locate(touch.place)}"


def _locate(place: Place) -> str:
    file = find_source(place.file)
    if file.startswith(OWN_PACKAGE):
        return "in its call, which is native code"
    short = re.sub(r".*/(\w+-packages|lib/python[\d.]+)/", "", shorten_path(file))
    return f"at {short}:{place.line}  {_read_line(place)}"


def _read_line(place: Place) -> str:
    return linecache.getline(find_source(place.file), place.line).strip()
