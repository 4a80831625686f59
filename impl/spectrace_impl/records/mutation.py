"""Lets `spectrace mutate` work on records, the NDJSON logs that `spectrace run` writes.

`mutate` changes a valid log in small ways, and reports which changes validation does not notice. It
needs a `Validator` that takes events one by one, and that can be copied and compared. This module
wraps `Replay`, the line-by-line check of a record, as one. The methods are documented in
spectrace/logs/mutation/validators.py.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import Model
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import LogLine
from spectrace.logs.files.records import first_line
from spectrace.logs.mutation.validators import UNREADABLE
from spectrace_impl.records.checks import LineRejected
from spectrace_impl.records.record import order_lines
from spectrace_impl.records.replay import Replay


class RecordValidator:
    cheap_copies = False

    def __init__(self, replay: Replay, order: Ordering) -> None:
        self.replay = replay
        self.order = order

    def copy(self) -> RecordValidator:
        return RecordValidator(self.replay.copy(), self.order)

    def take(self, event: LogEvent) -> bool:
        try:
            self.replay.line(event)
        except LineRejected, UsageError:
            return False
        return True

    def end(self) -> bool:
        try:
            self.replay.finish()
        except LineRejected:
            return False
        return True

    def has_restart(self, events: list[LogEvent]) -> bool:
        return False  # a record has a line for every step

    def is_rejection_final(self, has_restart: bool) -> bool:
        return True

    def same(self, other: RecordValidator) -> bool:
        return bool(self.replay.position() == other.replay.position())

    def content(self, event: LogEvent) -> Any:
        """Returns a value that is equal for two events that mean the same.

        It is the replay's state after the event, which determines everything else in the line. A
        rejected event gets a value that equals no other.
        """
        after = self.copy()
        return (
            (after.replay.position(), after.title(event)) if after.take(event) else next(UNREADABLE)
        )

    def title(self, event: LogEvent) -> str:
        return str(event.data.get("action") or event.data.get("event"))


def make_record_validator(model: Model, files: list[list[LogLine]]) -> RecordValidator:
    header = first_line(files[0])
    assert header is not None
    return RecordValidator(Replay(model, header), order_lines(files))
