"""Decides which thread of a race test goes on, and records what has happened in one schedule.

Threads run one at a time. At each *point*, such as a lock or a query, scheduler.py finds out which
of them can run, and asks `Schedule.choose`. To choose another thread although the running one could
go on is a *preemption*.

There is one *usual* order: the running thread goes on until it waits, and then the first that can.
A schedule is kept as its exceptions to that order. `{(1, 0, 3): 2}` says that thread 2 takes over
when thread 1 is at point 3 of call 0.

A point is named within its call, and not by its position in the whole run. So an exception keeps
its meaning when others are removed, which shrinking and the systematic search rely on.

A *call* is one operation of the test, numbered among all calls of the schedule. A thread outside
any has NO_CALL. A *choice* is a point at which more than one thread could go on. Time is virtual: a
*sleeping* thread waits for a timeout, and to choose it lets that time pass.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from enum import IntEnum, auto
from typing import NamedTuple, TextIO

# A point is a thread, its call, and how many points it has passed in that call. It is a plain
# tuple, since each switch makes one. A *site* is an instruction that may touch shared memory, and
# becomes a point only when the tracer asks for that. There the last number is negative, and names
# the site and the visit to it (`name_visit`). So all other points keep their names when a site
# becomes a point.
Point = tuple[int, int, int]
NO_CALL = -1
MAX_POINTS = 20_000  # without a call beginning or ending; then the calls count as waiting
LONG_PAUSE = 2_000  # the choices for which `hold_back` pauses: enough for several requests
MAX_STREAK = 100  # points after which a thread lets the next one run, since it may be spinning
LONG_STREAK = 5_000  # the same, where a long call has to be able to run without a break
VISIT_BITS = 24  # the low bits of the name of a point at a site, which count the visits
RETURN = "return"  # the text of a step that only returns to native code
TIMES_OUT = "times out"


def name_visit(site: int, visit: int) -> int:
    return -(site << VISIT_BITS | visit)


def find_site_number(point: Point) -> int | None:
    return -point[2] >> VISIT_BITS if point[2] < 0 else None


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
    INTERRUPTION = auto()
    """A timeout fires, or the call is cancelled."""


# The kinds of event at which threads can switch, with their names in a result.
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


class Need(IntEnum):
    """Says when the systematic search has to try a switch at a point.

    If all accesses to shared memory are traced, a switch at some points gives no outcome of its
    own.
    """

    ALWAYS = auto()
    IF_LOCKS_ARE_TRIED = auto()
    """Around the release of a lock. Others can only notice that if they do not wait for it."""
    NEVER = auto()
    """Before the first step of a call, which might as well not have begun."""


class Choice(NamedTuple):
    """A point at which more than one thread could have gone on."""

    point: Point
    others: Sequence[int]
    """The threads that were not chosen."""
    is_preemption: bool
    """Would choosing one of them interrupt work that can go on?"""
    events_before: int
    number: int
    """Its position among the choices of the schedule."""
    sleeping: Sequence[int] = ()
    """The threads for which time has to pass. That delays the others, so it is a preemption."""
    need: Need = Need.ALWAYS


class Schedule:
    """The choices of one run: how they are made, and the record of them.

    There are three ways to make them:

    - Without `rng`, the usual order is followed, except at the points in `forced`, which maps each
      to the thread to choose. That serves replays and the systematic search.
    - With `rng`, a thread in the middle of its work is preempted with probability `chance`. At
      other points, any thread is drawn. The first preempted thread then stays paused for `pause`
      choices, if others can run: some races need several whole calls inside one window.
    - Such tosses of a coin hardly ever reach the end of a long call. So with `rng`, `targets` can
      name the preemptions instead. A target is not a real point: its last number counts, from 1,
      only the choices at which the call could be preempted, as `lengths` does.
    """

    def __init__(
        self,
        forced: Mapping[Point, int] | None = None,
        rng: random.Random | None = None,
        chance: float = 0.0,
        pause: int = 0,
        targets: Collection[Point] | None = None,
    ) -> None:
        self.forced = forced or {}
        self._targets = targets
        self._rng = rng
        self._chance = chance
        self._pause = pause
        self._paused: int | None = None  # the thread that is passed over while `_pause` counts down
        self._streak = 0  # the choices in a row at which the running thread has gone on
        # How often a thread may run beyond `max_streak`, so that it can reach a late target.
        self._extensions = 0 if targets is None else LONG_STREAK // MAX_STREAK
        self.max_streak = MAX_STREAK
        self.defers_preempted = False
        """Does a preempted thread usually wait for all others, as well as for the chosen one?

        Then one exception is enough to run a whole request in its window, with all its threads.
        """
        self._deferred: set[int] = set()  # such preempted threads, until they run again
        self.latecomers: Collection[int] = ()
        """The threads that begin only when nothing else is ready, and no sleep can end.

        specless/orders.py sets them, to run calls one after another with a long pause between."""
        self.is_pause_cut = False
        """Has a latecomer begun while a timer or outside work was pending? scheduler.py sets it."""
        self.has_delay = False
        """Has time passed although a thread could have gone on?"""
        self.is_partial = False
        """Was a thread so long that it was interrupted unasked, or that points were left out?"""
        self.lengths: Counter[tuple[int, int]] = Counter()
        """For each thread and call, the number of choices at which it could be preempted."""
        self.first_chosen: dict[int, int] = {}
        """For each thread, the number of the choice at which it has first run."""
        self.taken: dict[Point, int] = {}
        """The exceptions that were made, which are enough to repeat the schedule."""
        self.options: list[Choice] = []
        """The choices so far, with the alternatives that the systematic search tries later."""
        self.switches = 0
        """How often another thread has run while one was in the middle of its work."""
        self.preemptions = 0
        """How many of the `switches` have interrupted a thread that could have gone on."""
        self.events: list[Event] = []
        self.logs: list[tuple[TextIO, str]] = []
        """The lines that logs.py has held back, with their streams."""

    def hold_back(self, thread: int) -> None:
        """In half of the random schedules, pauses a thread while all others go on.

        It is for a point that matters, and that a random pause would seldom hit.
        """
        if self._rng and self._rng.random() < 0.5:
            self._paused, self._pause = thread, LONG_PAUSE

    def toss(self, point: Point, is_preemption: bool = False) -> bool:
        """Records a choice between two ways to go on. Returns True for the unusual one.

        Examples are whether a new asyncio task runs before the callbacks that are ready, and
        whether a call is cancelled. Only one that counts as a preemption is also drawn at random.
        The alternative is recorded as if it were thread 1, so that it can be forced like any other
        exception.
        """
        is_taken = point in self.forced
        if self._rng and is_preemption:
            is_taken = self._rng.random() < self._chance / 2  # many schedules must get far
        if is_taken:
            self.taken[point] = 1
            self.preemptions += is_preemption
        self.options.append(Choice(point, [1], is_preemption, len(self.events), len(self.options)))
        return is_taken

    def choose(
        self,
        point: Point,
        current: int,
        ready: Sequence[int],
        sleeping: Sequence[int],
        is_inside: bool,
        need: Need = Need.ALWAYS,
        is_spinning: bool = False,
        is_handover: bool = False,
    ) -> int:
        """Returns the thread that goes on at `point`, and records the choice.

        current       the thread of `point`, or the one to which a framework has passed its work
        is_inside     is that work unfinished?
        ready         the threads that can go on
        sleeping      the threads that can go on if time passes
        need          is only recorded, for the systematic search
        is_spinning   is the thread in a loop that only another one can end?
        is_handover   is a framework passing calls between its threads? A call can then go on,
                      although its thread cannot, so an unusual choice counts as a preemption
        """
        can_go_on = current in ready
        # First find the usual choice. The thread of the point has just run, so it is not deferred.
        # As False is less than True, `min` gives the first ready thread that is not deferred, if
        # there is one.
        self._deferred.discard(point[0])
        usual = current if can_go_on else min(ready, key=self._deferred.__contains__)
        possible = [*ready, *sleeping]
        if len(possible) == 1:
            self.switches += is_inside and usual != current
            self.first_chosen.setdefault(usual, len(self.options) - 1)
            return usual
        # A latecomer that has not begun gives way to another thread, even a sleeping one.
        if usual in self.latecomers and usual not in self.first_chosen:
            usual = next(thread for thread in possible if thread != usual)
        self.lengths[point[:2]] += can_go_on and is_inside
        # A thread that spins, or has run for very long, usually gives way to the next one.
        must_yield = can_go_on and (is_spinning or self._streak >= self.max_streak)
        if must_yield:
            usual = ready[(ready.index(current) + 1) % len(ready)]
            # The systematic search has not asked for this switch, and so may miss schedules. It
            # misses none if the tracer has seen the thread spin at a site.
            self.is_partial |= not (is_spinning and find_site_number(point))
            self.max_streak = self.max_streak if is_spinning else MAX_STREAK
        # Replay the exceptions, or else draw them.
        if self._rng is None:
            chosen = self.forced.get(point, usual)
            chosen = chosen if chosen in possible else usual
        elif not (can_go_on and is_inside):
            chosen = self._rng.choice(possible)
        elif self._draw_preemption(self._rng, point):
            chosen = self._rng.choice([thread for thread in possible if thread != current])
        elif must_yield and self._extensions and not is_spinning:
            self._extensions -= 1
            chosen = current
        else:
            chosen = usual
        if self._targets and must_yield and chosen != current:
            self._pause = 0  # the thread that gives way may be waiting for the paused one
        # Keep a preempted thread paused for some choices, if another one can run.
        if self._pause and self._paused is not None:
            self._pause -= 1
            if chosen == self._paused:
                chosen = next((x for x in (usual, *ready) if x != chosen), chosen)
        elif can_go_on and is_inside and chosen != current:
            self._paused = current
        # The choice is made. The rest records it.
        if chosen != usual:
            self.taken[point] = chosen
        self.has_delay |= chosen in sleeping
        possible.remove(chosen)
        if is_spinning and current in possible:  # another turn would change nothing
            possible.remove(current)
        number, preempts = len(self.options), can_go_on and is_inside
        self.options.append(
            Choice(
                point, possible, preempts or is_handover, len(self.events), number, sleeping, need
            )
        )
        self.first_chosen.setdefault(chosen, number)
        if self.defers_preempted and preempts and chosen != current:
            self._deferred.add(current)
        self._streak = self._streak + 1 if chosen == current == usual else 0
        self.switches += is_inside and chosen != current
        self.preemptions += can_go_on and is_inside and chosen != current
        return chosen

    def _draw_preemption(self, rng: random.Random, point: Point) -> bool:
        """Decides whether a random schedule preempts here. At a target, it also starts a pause."""
        if self._targets is None:
            return rng.random() < self._chance
        if is_target := (*point[:2], self.lengths[point[:2]]) in self._targets:
            # `choose` then sets `_paused` to the preempted thread. The long pause gives it the
            # lowest priority, as in PCT (probabilistic concurrency testing).
            self._paused, self._pause = None, LONG_STREAK
        return is_target
