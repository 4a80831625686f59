"""Follows the calls of async steps, since what comes after an endless `await` is never checked.

In `drive`, the driver's method for a step of the spec may be `async`. Its task may still wait when
the step is over, and a later step may wake it. If that never happens, the test passes without
having run the rest of the method. So this module counts how the calls end, over all behaviours
(runs on fresh objects of the code), and judging.py turns that into warnings or an inconclusive
verdict.

A call may rightly wait when its behaviour ends, as one for a lock does. But then the spec knows
that it waits. If the spec has returned to the state before the call, nothing in it stands for the
call: that call is *untracked*, and *lost* if it never ends.
"""

from __future__ import annotations

import asyncio
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, format_count
from spectrace.drivers.aio.loop import Incarnation
from spectrace.drivers.graph import AbstractInput, Situation

MIN_CALLS = 10  # fewer may all be waiting by chance
UNTESTED = "so the code after the `await` was not tested"
TIMEOUT_HINT = "let a step call `self.advance()` if it waits for a timeout (`asyncio.wait_for`)"


def describe_unfinished(name: str, reason: str, remedy: str, gap: bool) -> NotChecked:
    """The entry has a name of its own, so that to declare the step's result does not excuse it."""
    weight = Weight.GAP if gap else Weight.REMARK
    return NotChecked(Unchecked.DEADLOCK, f"unfinished {name}", reason, remedy, weight, Cause.STALL)


@dataclass(slots=True)
class WaitingCall:
    """A call of an async step whose task has not ended.

    input: the step that has made the call.
    before: the states in which the code may have been before that step.
    incarnation: the process that runs the task, until its next crash.
    """

    task: asyncio.Future[Any]
    input: AbstractInput
    before: Situation
    incarnation: Incarnation | None
    is_untracked: bool = False
    """Has the spec returned to `before` meanwhile?"""


class Calls:
    """How the calls of a run have ended. A call that a later step cancels has ended, too."""

    def __init__(self) -> None:
        self.ended: Counter[AbstractInput] = Counter()
        self.cancelled_at_once: set[str] = set()
        """The steps of which a call was cancelled before the step was over."""
        self._unfinished: Counter[AbstractInput] = Counter()
        self._held: set[AbstractInput] = set()  # they may have waited for a gate
        self._with_timers: set[str] = set()  # they may have waited for a timeout
        self._lost: Counter[str] = Counter()  # untracked, and never ended
        self._may_end_late: set[str] = set()  # an untracked call has ended

    def follow(self, calls: list[WaitingCall], situation: Situation | None) -> list[WaitingCall]:
        """Counts the calls that have ended in a step, and returns those that still wait.

        situation: the spec's possible states after the step; None while the event loop is busy.
        """
        waiting = []
        for call in calls:
            if call.task.done():
                self.ended[call.input] += 1
                if call.is_untracked:
                    self._may_end_late.add(call.input.name)
            elif not (call.incarnation and call.incarnation.killed):
                call.is_untracked |= situation is call.before
                waiting.append(call)
        return waiting

    def abandon(self, calls: list[WaitingCall], is_held: bool, has_timers: bool) -> None:
        """Counts the calls that still wait at the end of a behaviour.

        is_held: does the code wait in a gate, a stand-in for I/O that a step has to release?
        has_timers: does the event loop still have a timer?
        """
        for call in self.follow(calls, None):
            self._unfinished[call.input] += 1
            self._lost[call.input.name] += call.is_untracked
            if is_held:
                self._held.add(call.input)
            if has_timers:
                self._with_timers.add(call.input.name)

    def count_unfinished(self) -> dict[str, int]:
        counts: dict[str, int] = defaultdict(int)
        for input, count in self._unfinished.items():
            counts[input.name] += count
        return dict(counts)

    def list_endless(self) -> list[str]:
        """The steps whose calls never end, although the spec does not leave them waiting."""
        ending = {input.name for input in self.ended}
        lost = [name for name, count in self._lost.items() if count]
        return [name for name in (*lost, *sorted(self.cancelled_at_once)) if name not in ending]

    def list_unfinished(self) -> Iterator[NotChecked]:
        """Yields a warning for each step whose calls stay unfinished in a suspicious way."""
        ending = {input.name for input in self.ended}
        for name, count in self.count_unfinished().items():
            # A step has one input for each choice of its arguments. `never` has those whose calls
            # have never ended, and have no gate as an excuse.
            own = [input for input in self._unfinished if input.name == name]
            never = [s for s in own if s not in self.ended and s not in self._held]
            frequent = [s for s in never if self._unfinished[s] >= MIN_CALLS]
            if name not in ending and (never or count >= MIN_CALLS or self._lost[name]):
                text = f"no call of `{name}` has finished"
            elif self._lost[name] and name not in self._may_end_late:
                calls = format_count(self._lost[name], "call")
                text = f"{calls} of `{name}` never finished, although the spec had gone on"
            elif frequent:
                text = f"no call of `{frequent[0].text}` has finished"
            else:
                continue
            hint = "start what is meant to wait for ever with `self.spawn(...)`"
            if name in self._with_timers:
                hint = f"{TIMEOUT_HINT}, or else {hint}"
            # A call may rightly wait, but not once the spec has finished it.
            is_lost = bool(self._lost[name]) and name not in self._may_end_late
            yield describe_unfinished(name, f"{text}, {UNTESTED}", hint, gap=is_lost)
        for name in sorted(self.cancelled_at_once):
            reason = f"a call of `{name}` is cancelled in its own step, {UNTESTED}"
            hint = "catch `asyncio.CancelledError` in the method if that is intended"
            yield NotChecked(
                Unchecked.RESULT, name, reason, hint, Weight.REMARK, Cause.NOT_COMPARED
            )
