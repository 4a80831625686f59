"""Finds the events of a log that a mutant changes.

A *mutant* is a log with one changed, dropped, duplicated or swapped line. `spectrace mutate`
resumes the validation of the original log at the first change. But validation sees *events*: lines
that are grouped, and put in order by their clocks or times. A changed clock may move an event far
from its line. So the change of lines is translated into one replaced range in the list of events.
"""

from __future__ import annotations

from dataclasses import dataclass

from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import LogLine
from spectrace.logs.mutation.mutants import Mutant


@dataclass
class Difference:
    """How a mutant changes the list of events."""

    mutant: Mutant
    at: int  # the position of the first changed event
    removed: int  # the number of events that are replaced
    added: list[LogEvent]  # the events that replace them


class DifferenceFinder:
    """Compares the events of mutants with those of the original log.

    That is simple if each line is an event and the file is in order. Otherwise the changed log is
    ordered again.
    """

    def __init__(self, order: Ordering, files: list[list[LogLine]]) -> None:
        self.files = files
        self.order = order
        self.events = list(order.events(files))
        # the id of a line → the position of its event
        self.position = {id(line): n for n, event in enumerate(self.events) for line in event.lines}
        self.lines_are_events = order.grouping.by is None and order.grouping.begin is None
        merges_files = order.binding.order.merge and len(files) > 1
        self.is_in_file_order = order.kind == "file" and not merges_files
        self.checks_clocks = order.binding.order.checks_clocks

    def find(self, mutant: Mutant) -> Difference:
        """Finds how a mutant changes the ordered events.

        Raises UsageError if the changed log cannot be ordered.
        """
        lines = self.files[mutant.file]
        old_line = lines[mutant.at]
        new_lines = mutant.new_lines(lines)
        is_field = mutant.kind == "field"
        if not self.lines_are_events or (is_field and self._affects_agree(old_line, new_lines[0])):
            return self._find_by_ordering(mutant)
        if self.checks_clocks and not (is_field and self._keeps_clock(old_line, new_lines[0])):
            return self._find_by_ordering(mutant)
        at = self.position[id(old_line)]
        if self.is_in_file_order:
            added = [self._make_event(line, at + i) for i, line in enumerate(new_lines)]
            return Difference(mutant, at, mutant.span, added)
        # An event keeps its place if its node, clock and time do. By pairs, the changed field may
        # be a message id, which orders events too.
        if is_field and self.order.kind != "pairs":
            old = self.events[at]
            new = self._make_event(new_lines[0], old.seq)
            if (new.node, new.clock, new.time) == (old.node, old.clock, old.time):
                new.clock_error = old.clock_error
                return Difference(mutant, at, 1, [new])
        return self._find_by_ordering(mutant)

    def _affects_agree(self, old: LogLine, new: LogLine) -> bool:
        """Does an [[agree]] rule, which demands equal values in related lines, read the change?

        Then other events may conflict with it.
        """
        return self.order.agreement.content(old.data) != self.order.agreement.content(new.data)

    def _keeps_clock(self, old: LogLine, new: LogLine) -> bool:
        reads = self.order.node, self.order.clock
        return all(read(old.data) == read(new.data) for read in reads)

    def _make_event(self, line: LogLine, position: int) -> LogEvent:
        (event,) = self.order.events([[line]])
        event.seq = position
        return event

    def _find_by_ordering(self, mutant: Mutant) -> Difference:
        """Orders the whole changed log, and strips the events that are the same at both ends."""
        old = self.events
        new = list(self.order.events(mutant.apply_to_files(self.files)))
        prefix = _common_prefix_length(old, new)
        suffix = _common_prefix_length(old[prefix:][::-1], new[prefix:][::-1])
        removed = len(old) - prefix - suffix
        return Difference(mutant, prefix, removed, new[prefix : len(new) - suffix])


def _common_prefix_length(old: list[LogEvent], new: list[LogEvent]) -> int:
    for position, (a, b) in enumerate(zip(old, new, strict=False)):
        if not _is_unchanged(a, b):
            return position
    return min(len(old), len(new))


def _is_unchanged(a: LogEvent, b: LogEvent) -> bool:
    return (
        (a.clock_error, a.conflict) == (b.clock_error, b.conflict)
        and len(a.lines) == len(b.lines)
        and all(x is y for x, y in zip(a.lines, b.lines, strict=True))
    )
