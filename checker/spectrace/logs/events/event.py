"""Events: one line of a log, or a group of lines, that counts as atomic.

`validate` explains a log event by event. The `[group]` of the binding, the user's description of
the log, says which lines belong together: those in a row with the same value of `by`, such as a
transaction, or those from a `begin` up to an `end` or the next `begin`. "In a row" counts only the
lines of one node (`per`), so the groups of different nodes may interleave.

Events come in the order of their first lines. A finished group therefore waits until all that began
before it have finished too.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from math import inf
from typing import Any

from spectrace.logs.events.binding import Binding
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Fields, key_of
from spectrace.logs.files.lines import LogLine

END_FIELDS: Fields = {}  # those of the end of the logs, which is known by this very object
# a file, a line and perhaps an item of it, but no time of day
TEXT_PLACE = re.compile(r"(?![\d\s:.T/+-]+$).+:\d+(#\d+)?")


@dataclass(slots=True)
class LogEvent:
    """One atomic event: its lines and their fields.

    The attributes from `node` on are filled in when the events are ordered (order.py,
    causality.py).
    """

    lines: list[LogLine]
    data: Fields
    node: Any = None
    seq: int = 0  # its position in the order
    clock: dict[str, int] = field(default_factory=dict)
    time: float = 0.0
    clock_error: str = ""  # how it contradicts its vector clock
    conflict: str = ""  # how it contradicts another event
    source: int = 0  # the number of its file
    deadline: float = inf  # only events up to this time may have overtaken it
    sent_ids: tuple[Any, ...] = ()  # with clocks: of the messages that it sends
    # with clocks: it receives this id, but its clock knows no event that sends it
    unsent_id: Any = MISSING
    queue: Any = None  # the queue where it waits for its turn
    finished: bool = False  # it has left its queue
    log_truncated: bool = False  # its clock counts an event that no log has: a log is truncated
    is_end: bool = False  # it stands for the end of the logs, and its line is their last

    @property
    def place(self) -> str:
        first = self.lines[0]
        last = self.lines[-1]
        return first.place if len(self.lines) == 1 else f"{first.place}-{last.number}"

    @property
    def origin(self) -> str:
        """The place in the text log from which `extract` has made it, or else its own."""
        at = self.data.get("at")
        is_extracted = "i" in self.data and type(at) is str and TEXT_PLACE.fullmatch(at)
        return str(at) if is_extracted else self.place


def make_end_event(last: LogLine, position: int) -> LogEvent:
    return LogEvent([last], END_FIELDS, seq=position, time=inf, is_end=True)


@dataclass
class _OpenGroup:
    """A group that may still grow."""

    key: Any
    lines: list[LogLine]
    done: bool = False


class Grouping:
    """Groups lines into events, in the order of their first lines."""

    def __init__(self, binding: Binding, reader: FieldCompiler) -> None:
        section = binding.group
        self.by = reader.read(section.by) if section.by else None
        self.begin = reader.read(section.begin) if section.begin else None
        self.end = reader.read(section.end) if section.end else None
        self.per = reader.read(section.per)
        if self.end and not self.begin:
            raise binding.error("[group] has an `end` but no `begin`", "[group]")

    def events(self, lines: Iterable[LogLine]) -> Iterator[LogEvent]:
        if self.by is None and self.begin is None:
            for line in lines:
                yield LogEvent([line], line.data)
            return
        waiting: deque[_OpenGroup] = deque()
        current: dict[Any, _OpenGroup] = {}
        for line in lines:
            self._add(line, waiting, current)
            while waiting and waiting[0].done:
                yield _event(waiting.popleft())
        yield from map(_event, waiting)

    def read_keys(self, data: Fields) -> list[Any]:
        """Returns the values that made the lines of an event a group, which thus count as read."""
        getters = [get for get in (self.by, self.begin, self.end) if get]
        return [get(line) for get in [*getters, self.per] if getters for line in data["lines"]]

    def _add(
        self, line: LogLine, waiting: deque[_OpenGroup], current: dict[Any, _OpenGroup]
    ) -> None:
        """Adds a line to its node's open group in `current`, or starts a group in `waiting`."""
        node = name_or_none(self.per(line.data))
        group = current.get(node)
        key = name_or_none(self.by(line.data)) if self.by else None
        if self.begin:
            starts = bool(self.begin(line.data))
        else:
            starts = key is None or group is None or group.key != key
        if group is None or starts:
            if group is not None:
                group.done = True
            group = _OpenGroup(key, [line])
            waiting.append(group)
            # A line without a key, or between an `end` and a `begin`, is an event by itself.
            inside = key is not None if self.by else starts
            if inside:
                current[node] = group
            else:
                group.done = True
                current.pop(node, None)
        else:
            group.lines.append(line)
        if self.end and self.end(line.data) and node in current:
            current.pop(node).done = True


def _event(group: _OpenGroup) -> LogEvent:
    return LogEvent(group.lines, merge_lines([line.data for line in group.lines]))


def merge_lines(lines: list[Fields]) -> Fields:
    """Returns the fields of a group: those of its first line, plus `lines`, `first` and `last`."""
    return {**lines[0], "lines": lines, "first": lines[0], "last": lines[-1]}


def name_or_none(x: Any) -> Any:
    """The name of a node or group; None if the line has none."""
    name = key_of(x)
    return None if name is MISSING else name
