"""Finds the fields of a log whose values take no part in its validation.

While the log is read, each line is kept that has a field that is new for lines of its kind.
Afterwards such a field is given other values. It counts as read if that changes one of the event's
*uses*: its rule, an argument, a compared value, a message, or its place in the order.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import partial
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import ModelError, UnreadableValue
from spectrace.core.interface.runtime import replace
from spectrace.logs.events.event import LogEvent, merge_lines
from spectrace.logs.events.expressions import Fields, Getter
from spectrace.logs.validation.rules import DecodedEvent

MAX_KEYS = 200  # of one object; one with more is a map, whose further keys are like the others
MAX_NAMED = 16  # a larger object of which nothing is read is named as a whole
POSITIONS = 4  # of a list, that are told apart; a longer one is a sequence of like items
ITEM = "[]"  # in a path, for the items of a list
OTHER = "\N{REPLACEMENT CHARACTER}"  # a value, and a key, that no binding expects


class Anything(str):
    """Equal to every text, so that it changes a condition such as `level == 'debug'`."""

    def __eq__(self, other: object) -> bool:
        return True

    def __ne__(self, other: object) -> bool:
        return False

    __hash__ = str.__hash__


PROBES = (OTHER, Anything(OTHER), "")


class Shape:
    """The fields that were seen at one place in the lines of one kind."""

    def __init__(self) -> None:
        self.keys: set[Any] = set()  # of a list, its positions
        self.inner: dict[str, Shape] = defaultdict(Shape)  # of the parts that may have parts

    def covers(self, value: Any) -> bool:
        """Has the value no new field? This runs for every line."""
        if type(value) is dict:
            if not self.keys.issuperset(value) and len(self.keys) < MAX_KEYS:
                return False
            for key, shape in self.inner.items():
                part = value.get(key)
                if not part or (
                    not shape.inner and type(part) is dict and shape.keys.issuperset(part)
                ):
                    continue
                if not shape.covers(part):
                    return False
        elif type(value) is list and value:
            if len(value) > len(self.keys) < POSITIONS:
                return False
            for item in value if ITEM in self.inner else ():
                if not self.inner[ITEM].covers(item):
                    return False
        return True

    def extend(self, value: Any) -> None:
        for key, label, part in _list_parts(value):
            position = min(key, POSITIONS - 1) if type(value) is list else key
            if len(self.keys) < MAX_KEYS:
                self.keys.add(position)
            if position in self.keys and (type(part) in (dict, list) or part is None):
                self.inner[label].extend(part)


class Progress:
    """How far the fields at one place have been given other values."""

    def __init__(self) -> None:
        self.judged: set[Any] = set()  # keys, or positions
        self.parts: dict[str, Progress] = defaultdict(Progress)
        self.is_map: bool | None = None  # it is read with all its keys, so its values are alike


class FieldSurvey:
    """The fields of one pass through the logs. `list_uses` gives functions of an event's data."""

    def __init__(self, list_uses: Callable[[DecodedEvent], Iterable[Getter]]) -> None:
        self.list_uses = list_uses
        self._shapes: dict[Hashable, Shape] = defaultdict(Shape)
        self.samples: list[tuple[DecodedEvent, int, Shape]] = []  # with the index of the line

    def add(self, decoded: DecodedEvent, event: LogEvent) -> Shape:
        """Notes an event, and returns the shape of its first line."""
        received = decoded.received and decoded.received.patterns[0].message.name
        kind = id(decoded.kind), len(decoded.before), len(decoded.after), received, *decoded.env
        lines = event.lines
        shape = self._shapes[kind, len(lines[0].data)]
        if not (shape.keys and shape.covers(lines[0].data)):
            self._keep(decoded, event, 0, shape)
        for n in range(1, len(lines)) if len(lines) > 1 else ():
            later = self._shapes[kind, len(lines[n].data), n == len(lines) - 1]
            if not later.covers(lines[n].data):
                self._keep(decoded, event, n, later)
        return shape

    def _keep(self, decoded: DecodedEvent, event: LogEvent, n: int, shape: Shape) -> None:
        shape.extend(event.lines[n].data)
        shape.keys.add(OTHER)  # so an empty line, too, is kept only once
        self.samples.append((replace(decoded, event=event), n, shape))

    def judge(self) -> Iterator[tuple[str, bool, DecodedEvent]]:
        """Each field by its path, whether it is read, and an event in which that is so."""
        progress: dict[Shape, Progress] = defaultdict(Progress)
        for decoded, n, shape in self.samples:
            probe = LineProbe(decoded.event, n, self.list_uses(decoded))
            data = decoded.event.lines[n].data
            for path, is_read in _judge_parts(data, progress[shape], probe.is_changed_by, ""):
                yield path, is_read, decoded


class LineProbe:
    """Tells whether the uses of an event depend on a change of one of its lines."""

    def __init__(self, event: LogEvent, n: int, uses: Iterable[Getter]) -> None:
        self._lines = [line.data for line in event.lines]
        self._is_group = event.data is not self._lines[0]
        self._n = n
        self._uses = [(use, _try(use, event.data)) for use in uses]

    def is_changed_by(self, line: Fields) -> bool:
        if self._is_group:
            line = merge_lines([line if n == self._n else x for n, x in enumerate(self._lines)])
        for n, (use, result) in enumerate(self._uses):
            if _try(use, line) != result:
                self._uses.insert(0, self._uses.pop(n))  # it is likely to read the next field too
                return True
        return False


def _try(use: Getter, data: Fields) -> list[Any]:
    """In a list, a missing value equals itself."""
    try:
        return [use(data)]
    except (UsageError, UnreadableValue, ModelError):
        return []


def _judge_parts(
    value: Any, done: Progress, matters: Callable[[Any], bool], path: str
) -> Iterator[tuple[str, bool]]:
    """The paths below a value that are new. `matters`: does a value in its place change a use?"""
    if path and len(value) > MAX_NAMED and not any(map(matters, PROBES)):
        yield path, False
        return
    if done.is_map is None and type(value) is dict:
        done.is_map = bool(path) and matters(value | {OTHER: OTHER})
    for key, label, part in _list_parts(value):
        position = min(key, POSITIONS - 1) if type(value) is list else key
        part_matters = partial(_matters_within, matters, value, key)
        part_path = path + ITEM if type(value) is list else f"{path}.{key}" if path else key
        if part and type(part) in (dict, list):
            inner = done.parts[ITEM if done.is_map else label]
            yield from _judge_parts(part, inner, part_matters, part_path)
        elif position not in done.judged and len(done.judged) < MAX_KEYS:
            is_read = bool(done.is_map and done.judged) or any(map(part_matters, PROBES))
            done.is_map = done.is_map and is_read
            done.judged.add(position)
            yield part_path, is_read


def _matters_within(matters: Callable[[Any], bool], whole: Any, key: Any, part: Any) -> bool:
    changed = whole.copy()
    changed[key] = part
    return matters(changed)


def _list_parts(value: Any) -> Iterable[tuple[Any, str, Any]]:
    """The key, the name in a path and the value of each part."""
    if type(value) is list:
        return ((n, ITEM, item) for n, item in enumerate(value))
    return ((key, key, part) for key, part in value.items()) if type(value) is dict else ()
