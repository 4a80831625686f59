"""Lets a schedule cancel an async call, for the keyword `cancel` of `spectrace.race`.

In production, a timeout or a lost client cancels a task between any two callbacks of its loop. What
that does depends on the others, even at one and the same `await`:

    the call waits for a lock      its future is cancelled, so the holder passes it over
    the holder has just woken it   it has the lock, but gets `CancelledError` and must pass it on

So the schedule chooses after each callback, and not only once for each `await`. A cancellation
counts as a preemption, and a call is cancelled at most once.

A call *swallows* its cancellation if it waits again and then returns, so that no timeout around it
could end it. That is listed, but is no failure.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from typing import Any

from spectrace.races.schedules import Schedule

FIRST_CANCELLATION = 2_000_000  # plus a call's position, it stands for the thread of such a point


@dataclass
class Cancellable:
    """A running call that the schedule may cancel."""

    position: int
    task: Any = field(default_factory=asyncio.current_task)
    is_cancelled: bool = False
    waits_again: bool = False
    """Has it got its cancellation, and gone on to another wait?"""
    _points: int = 0
    _was_woken: bool = False

    def offer(self, schedule: Schedule, has_run: bool) -> bool:
        """Lets the schedule cancel the call after a callback, and returns whether it has.

        has_run: was that callback a step of the call itself?
        """
        waiter = self.task._fut_waiter
        is_woken = waiter is None or waiter.done()
        # Once the call is woken, a cancellation has no effect until it runs, so one moment will do.
        is_repeated = is_woken and self._was_woken and not has_run
        self._was_woken = is_woken
        self.waits_again |= self.is_cancelled and has_run and not self.task.done()
        if self.is_cancelled or self.task.done() or is_repeated:
            return False
        self._points += 1
        point = (FIRST_CANCELLATION + self.position, self.position, self._points)
        self.is_cancelled = schedule.toss(point, is_preemption=True)
        return self.is_cancelled and self.task.cancel()
