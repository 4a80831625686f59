"""The data that `spectrace linearizable` works on: clients' operations, and a history of them.

An operation is a call and its reply, read from one or two lines of a log. The line

    {"client": 0, "op": "write", "key": "x", "value": 1, "start": 0, "end": 10}

has the name `f` "write", the key "x" and the argument `given` 1. Its outcome is one of three, as in
Jepsen:

    "ok"     it took effect before its reply, and is called `known`
    "fail"   it had no effect, and is moved to `History.aborted`
    "info"   unknown, as after a timeout: it may take effect at any time after its call, or never

The format of a log is largely guessed. So many attributes only record how it was read, and let the
report list what the verdict does not cover (`not_checked`). MISSING stands for an absent field. An
*echo* is a reply that repeats the argument, and an *envelope* an object around a result.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.histories.objects.fields import is_blank
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files.lines import LogLine
from spectrace.logs.look_alikes import is_same

NEVER = 1 << 62  # the time of a response that does not come


def doubt(
    kind: Unchecked, subject: str, reason: str, remedy: str = "", place: str | None = None
) -> NotChecked:
    """A remark for `not_checked` that is also among the result's `warnings`."""
    warning = (f"{place}: " if place else "") + reason + (f"; {remedy}" if remedy else "")
    remedy = remedy or "make sure that this is right"
    return NotChecked(
        kind, subject, reason, remedy, Weight.REMARK, Cause.ASSUMED, place, warning=warning
    )


@dataclass(slots=True)
class ClientOperation:
    """One operation of a client."""

    f: str  # its name
    key: Any
    given: Any  # its argument as JSON, or MISSING
    process: Any
    call: int  # the position of its call in real time
    at: LogLine  # the line of its call
    answer: Any = MISSING  # its result as JSON
    # the line has a real result field, not just Jepsen's echo of the argument
    explicit: bool = False
    ret: int = NEVER  # the position of its response; NEVER if the outcome is unknown
    done: LogLine | None = None  # the line of its response
    failed: bool = False  # it certainly had no effect
    changed: Any = MISSING  # whether it changed anything, if a separate field says so
    envelope: dict[str, Any] | None = None  # the object from which `answer` was taken
    has_paired_key: bool = False  # its key is from Jepsen's [key, value], and not from a field
    parameters: tuple[str, ...] = ()  # of its action in a spec, with `result` if it is checked
    written_as: str = ""  # its name in the history, if that is not `f`
    # the fields that a spec has read of its argument, line and envelope; None without a spec
    taken: tuple[str, ...] | None = None
    is_echo_dropped: bool = False  # its action has a result, but the reply was taken for an echo
    assumed: tuple[str, ...] = ()  # the parameters, or `result`, for which the line has no value
    # the previous dequeue of the same drain, which has the same times but takes effect first
    follows: ClientOperation | None = field(default=None, repr=False, compare=False)

    @property
    def known(self) -> bool:
        return self.ret != NEVER

    @property
    def title(self) -> str:
        """The operation's name as the history writes it, for messages."""
        return self.written_as or self.f

    @property
    def has_argument(self) -> bool:
        """Is anything given besides its key?"""
        given = self.given
        if given is MISSING or is_blank(given) or given in ([], {}):
            return False
        parts = list(given.values()) if isinstance(given, dict) else given
        return not (is_same(given, self.key) or is_same(parts, [self.key]))

    @property
    def has_result_as_argument(self) -> bool:
        """Is the operation logged in one line, whose `value` may be its argument or its result?"""
        return self.done is self.at and not self.explicit and is_same(self.given, self.answer)

    def rename(self, f: str) -> None:
        self.written_as = self.title
        self.f = f


def select_named(
    operations: list[ClientOperation], is_wanted: Callable[[str], Any]
) -> list[ClientOperation]:
    """The operations whose names pass a test."""
    names = set(filter(is_wanted, {operation.f for operation in operations}))
    return [operation for operation in operations if operation.f in names] if names else []


@dataclass
class History:
    """All operations that may have taken effect, in the order of their calls."""

    name: str
    operations: list[ClientOperation]
    failed: int = 0  # operations that certainly had no effect, and are left out
    ignored: int = 0  # lines that belong to no operation
    several: bool = False  # it was read from several files
    unread: tuple[str, ...] = ()  # fields that could be keys, if no operation has one
    fields: set[str] = field(default_factory=set)  # of all lines
    time_fields: tuple[str, ...] = ()  # (start, end, duration), if each operation is one line
    order_lost: bool = False  # only the uncertainty of the clocks makes all operations overlap
    guesses: list[str] = field(default_factory=list)  # how it was read, for the report
    has_custom_object: bool = False
    has_types: bool = True  # its format tells 4 from "4", as a table does not
    omissions: list[NotChecked] = field(default_factory=list)  # noticed while it was read
    read_fields: set[str] = field(default_factory=set)  # that have ordered or paired the events
    intended: list[str] = field(default_factory=list)  # the `not_checked` of its headers
    spellings: dict[str, str] = field(default_factory=dict)  # how each field is written
    aborted: list[ClientOperation] = field(default_factory=list)  # those that `failed` counts
    # An ambiguous history is checked twice; if the verdicts differ, the user is asked.
    questions: list[str] = field(default_factory=list)
    is_second_reading: bool = False

    @property
    def unknown(self) -> int:
        return [operation.ret for operation in self.operations].count(NEVER)


@dataclass(slots=True)
class TimedOperation:
    """An operation with its times, while the log is being read.

    `end` is None unless it is known to have taken effect.
    """

    operation: ClientOperation
    begin: int
    end: int | None = None
    status: str = "info"  # "ok", "fail", or "info" for an unknown outcome
    dropped_end: int | None = None  # the time of a reply that was not "ok"

    def set_status(self, status: str) -> None:
        self.status = status
        self.operation.failed = status == "fail"
        if status != "ok" and self.end is not None:
            self.dropped_end = self.end
            self.end = None
