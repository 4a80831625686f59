"""Decides which thread goes on, and records what has happened in one schedule."""

from __future__ import annotations

import random
from collections.abc import Mapping, Sequence
from enum import IntEnum, auto
from typing import NamedTuple

# A thread, its call, and how often it could be switched in that call. It is a plain tuple, since
# each switch makes one.
Point = tuple[int, int, int]
NO_CALL = -1
MAX_POINTS = 20_000  # without a call beginning or ending; then the calls count as waiting
LONG_PAUSE = 2_000  # choices, which are enough for several requests
MAX_STREAK = 100  # points after which a thread lets the next one run, since it may be spinning


class Place(NamedTuple):
    file: str
    line: int


class Frame(NamedTuple):
    file: str
    line: int
    function: str


Origin = tuple[Frame, ...]  # the outermost first


class Kind(IntEnum):
    """What an event is. Its text is only for the reader."""

    CALL = auto()
    END = auto()
    REQUEST = auto()
    RESPONSE = auto()
    STATEMENT = auto()
    """Also any other I/O."""
    LOCK = auto()
    """Also a queue, a future and the like."""
    LINE = auto()
    SLEEP = auto()
    AWAIT = auto()


# How a result calls them.
SWITCHES = {
    Kind.STATEMENT: "statements and I/O",
    Kind.LOCK: "locks",
    Kind.LINE: "lines",
    Kind.SLEEP: "sleeps",
    Kind.AWAIT: "awaits",
}


class Event(NamedTuple):
    """One line in the lane of a thread."""

    thread: int
    kind: Kind
    text: str
    place: Place | None = None
    """Where a lock or the like is used; None for a statement."""
    origin: Origin = ()
    """The lines of the application that have led there."""
    is_wait: bool = False

    @property
    def is_step(self) -> bool:
        """Could threads switch before it, without this one having to wait?"""
        return self.kind in SWITCHES and not self.is_wait


class Choice(NamedTuple):
    """A point at which more than one thread could have gone on."""

    point: Point
    others: Sequence[int]
    """The threads that were not chosen."""
    is_preemption: bool
    """Would choosing one of them interrupt work that can go on?"""
    events_before: int


class Schedule:
    """The running thread goes on until it waits, and then the first one that can.

    `forced` has the exceptions to this rule. With `rng`, they are drawn: with probability `chance`
    inside a call, and freely elsewhere. A thread that is preempted then stays paused for `pause`
    choices, if others can run: some races need several whole calls inside one window.
    """

    def __init__(
        self,
        forced: Mapping[Point, int] | None = None,
        rng: random.Random | None = None,
        chance: float = 0.0,
        pause: int = 0,
    ) -> None:
        self._forced = forced or {}
        self._rng = rng
        self._chance = chance
        self._pause = pause
        self._paused: int | None = None
        self._streak = 0
        self.taken: dict[Point, int] = {}
        """The exceptions that were made, which are enough to repeat the schedule."""
        self.options: list[Choice] = []
        self.switches = 0
        """How often another thread has run while one was in the middle of its work."""
        self.preemptions = 0
        """The switches at which that one could have gone on."""
        self.events: list[Event] = []

    def hold_back(self, thread: int) -> None:
        """In half of the random schedules, all others go on first, as far as they can.

        It is for a point that matters, and that a random pause would seldom hit.
        """
        if self._rng and self._rng.random() < 0.5:
            self._paused, self._pause = thread, LONG_PAUSE

    def choose(
        self,
        point: Point,
        current: int,
        ready: Sequence[int],
        sleeping: Sequence[int],
        is_inside: bool,
    ) -> int:
        """current: the thread of `point`, or the one to which a framework has passed its work.
        is_inside: is that work unfinished?
        """
        can_go_on = current in ready
        usual = current if can_go_on else ready[0]
        possible = [*ready, *sleeping]
        if len(possible) == 1:
            self.switches += is_inside and usual != current
            return usual
        if can_go_on and self._streak >= MAX_STREAK:
            usual = ready[(ready.index(current) + 1) % len(ready)]
        if self._rng is None:
            chosen = self._forced.get(point, usual)
            chosen = chosen if chosen in possible else usual
        elif not (can_go_on and is_inside):
            chosen = self._rng.choice(possible)
        elif self._rng.random() < self._chance:
            chosen = self._rng.choice([thread for thread in possible if thread != current])
        else:
            chosen = usual
        if self._pause and self._paused is not None:
            self._pause -= 1
            if chosen == self._paused:
                chosen = next((x for x in (usual, *ready) if x != chosen), chosen)
        elif can_go_on and is_inside and chosen != current:
            self._paused = current
        if chosen != usual:
            self.taken[point] = chosen
        possible.remove(chosen)
        self.options.append(Choice(point, possible, can_go_on and is_inside, len(self.events)))
        self._streak = self._streak + 1 if chosen == current else 0
        self.switches += is_inside and chosen != current
        self.preemptions += can_go_on and is_inside and chosen != current
        return chosen
