"""Tries the schedules of given calls in the order of their preemptions, as CHESS does.

`spectrace.race` searches in this way, and shrinking.py does to simplify a failure. In the *usual*
schedule, a thread runs until it waits. Any other is a list of *exceptions* to that, each of which
names a *point* (a moment at which threads can switch) and the thread that runs there. An exception
is a *preemption* if it interrupts a thread that could go on.

Most races need only one or two preemptions, and there are few such schedules. They form a tree. Its
root is the usual schedule, and a child makes one more exception, after the last one of its parent.
So every schedule comes up once. A *level* has all those with the same number of preemptions.

A level may be larger than the budget. So within one, schedules are ordered by a *rank*: the first
and last turn of a loop precede its other turns, and the application precedes its libraries.

A schedule may reveal new points, such as an access that conflicts with another thread's. The
schedules that were played without those have children that nobody knows of, so they are played
again before the next level counts as done.

The code may also change for good, as when the first overlap gives a global pool a second worker. If
a schedule does not repeat its parent, and the root has lost points too, the search starts anew.

A *scenario* has the calls to make. Playing it gives a `Run`, whose `schedule` lists the `events`
that happened, the exceptions that were `taken`, and its `options`: a `Choice` for each point at
which `others` than the chosen thread could have gone on. A point is a tuple whose first item is the
thread that has reached it. Thread 0 is the main one and runs async calls. Threads from
FIRST_BACKGROUND on were started by the code under test.
"""

from __future__ import annotations

import heapq
import random
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from spectrace.races.async_calls import IN_THREADS
from spectrace.races.cancellation import FIRST_CANCELLATION
from spectrace.races.events import classify_file
from spectrace.races.playing import Run
from spectrace.races.scenarios import Scenario
from spectrace.races.schedules import Choice, Event, Need, Point, find_site_number
from spectrace.races.searching import Searcher
from spectrace.races.tasks import FIRST_BACKGROUND

RANKS = {"project": 0, "installed": 1, "framework": 3}  # a lower one is tried earlier
MAX_RESTARTS = 10  # a schedule that does not repeat counts too, as the root is then played again
LATE_RANK = 4  # for a choice that is not just before a step


class Node(NamedTuple):
    """A schedule of the tree: the seed of its scenario, and its exceptions in their order."""

    seed: int
    forced: tuple[tuple[Point, int], ...]  # each point with the thread that runs there
    preemptions: int


@dataclass
class Level:
    """How many schedules with a certain number of preemptions were tried, of those known."""

    tried: int = 0
    known: int = 0


class SystematicSearch:
    """A queue of the schedules that are yet to be tried. budget: the most that are played."""

    def __init__(self, searcher: Searcher, scenario: Scenario, budget: int) -> None:
        self._searcher = searcher
        self._scenario = scenario
        self._budget = budget
        self._rng = random.Random(scenario.seed)
        self._root = Node(scenario.seed, (), 0)
        self._restarts = 0
        self._start()

    def _start(self) -> None:
        """Forgets the tree, and queues only its root."""
        self.levels = [Level(), Level()]
        self.unrepeated: set[Node] = set()
        """The schedules in which the code has not come to the points that it had in the parent."""
        self._root_points: set[Point] = set()
        # A heap of (level, rank, a random number that breaks ties, schedule).
        self._queue: list[tuple[int, int, float, Node]] = []
        # Every known schedule, with the sum of the ranks of its exceptions.
        self._ranks: dict[Node, int] = {}
        self._tried: set[Node] = set()
        self._current: list[Node] = []  # those that were played with all points that are known
        self._dropped: set[int] = set()  # the levels of which the queue lacks a part
        self._add(self._root, 0)

    @property
    def next_level(self) -> int | None:
        return self._queue[0][0] if self._queue else None

    @property
    def pending(self) -> int:
        return len(self._queue)

    @property
    def is_repeatable(self) -> bool:
        """Does the code do the same in equal schedules?

        One lasting change of the code is normal. It adds 2 to `_restarts`: for the schedule that
        did not repeat, and for the new start after the root was played again.
        """
        return not self.unrepeated and self._restarts <= 2

    def find_unfinished(self) -> int | None:
        """Returns the first level that has an untried schedule, from 1. None if all were tried."""
        missed = [max(node.preemptions, 1) for node in self.unrepeated]
        return min(filter(None, [self.next_level, *missed, *self._dropped]), default=None)

    def play_next(self) -> Run:
        """Plays the first schedule of the queue, and queues its children."""
        searcher = self._searcher
        node = heapq.heappop(self._queue)[-1]
        knowledge = searcher.measure_knowledge()  # it changes when a run reveals new points
        forced = dict(node.forced)
        run = searcher.repeat(replace(self._scenario, seed=node.seed), forced)
        # If the root has lost points, the code has changed for good, and the tree is void.
        if node == self._root:
            points = {choice.point for choice in run.schedule.options}
            if not self._root_points <= points and self._restarts <= MAX_RESTARTS:
                self._restarts += 1
                self._start()
                return run
            self._root_points = points
        if run.schedule.taken == forced:
            self.levels[node.preemptions].tried += node not in self._tried
            self._tried.add(node)
            self._current.append(node)
            self._add_children(node, run)
        else:  # an exception could not be made, so look at the root next
            self.unrepeated.add(node)
            self._restarts += 1
            if self._restarts <= MAX_RESTARTS:
                self._push(self._root, 1, -1)  # the first level, and before every rank
        # The run has left out points or interrupted a long thread, so children may be missing.
        if run.schedule.is_partial:
            self._dropped.add(node.preemptions + 1)
        # Async calls with blocking statements get a second tree, in which they run in threads. A
        # bit of the seed asks for that.
        if searcher.findings.blocking:
            self._add(Node(self._scenario.seed ^ IN_THREADS, (), 0), 0)
        # There are new points. Play the earlier schedules again, at the level of their children.
        if searcher.measure_knowledge() != knowledge:
            for stale in self._current:
                self._push(stale, stale.preemptions + 1, self._ranks[stale] + LATE_RANK)
            self._current.clear()
        return run

    def _push(self, node: Node, level: int, rank: int) -> None:
        # Level 0 is queued as level 1: many threads have countless schedules without a preemption,
        # which must not all come first.
        heapq.heappush(self._queue, (max(level, 1), rank, self._rng.random(), node))

    def _add(self, node: Node, rank: int) -> None:
        if node not in self._ranks:
            self._ranks[node] = rank
            if node.preemptions == len(self.levels):
                self.levels.append(Level())
            self.levels[node.preemptions].known += 1
            self._push(node, node.preemptions, rank)

    def _add_children(self, node: Node, run: Run) -> None:
        """Queues a schedule for each other thread at each choice after the node's last
        exception."""
        choices = run.schedule.options
        if node.forced:
            last = [choice.point for choice in choices].index(node.forced[-1][0])
            choices = choices[last + 1 :]
        choices = [choice for choice in choices if self._is_needed(choice)]
        # If the levels up to this one already exceed the budget, the next is never reached.
        ahead = sum(level.known for level in self.levels[: node.preemptions + 1])
        is_last_level = node.preemptions and ahead > self._budget
        twins = self._searcher.find_twins(run)
        for choice, rank in zip(choices, _rank_choices(choices, run.schedule.events)):
            # If async calls go on to worker threads, the orders in which they can arrive at the
            # event loop would multiply each level. So an exception in a caller or the main thread
            # counts as a preemption then, except for the main thread's before the first event.
            thread = choice.point[0]
            rank = 0 if thread >= FIRST_CANCELLATION else rank  # the user has asked for these
            is_arrival = thread < FIRST_BACKGROUND and bool(thread or choice.events_before)
            is_delay = is_arrival and self._searcher.is_async and run.has_threads
            for other in choice.others:
                # A *twin* is an earlier caller with the same call, and `twins` has the number of
                # the choice at which it first runs. Until then, `other` would only mirror it.
                if twins.get(other, -1) >= choice.number:
                    continue
                # To run a sleeping thread, time has to pass, which delays the others.
                preempts = choice.is_preemption or is_delay or other in choice.sleeping
                if preempts and is_last_level:  # it would only fill the memory
                    self._dropped.add(node.preemptions + 1)
                    continue
                forced = (*node.forced, (choice.point, other))
                child = Node(node.seed, forced, node.preemptions + preempts)
                self._add(child, self._ranks[node] + rank)

    def _is_needed(self, choice: Choice) -> bool:
        """Can a switch at this point give an outcome of its own?

        Around the release of a lock it can only if the code tries locks without waiting for them.
        """
        if choice.need is Need.IF_LOCKS_ARE_TRIED:
            return self._searcher.findings.tries_locks
        return choice.need is Need.ALWAYS


def _rank_choices(choices: Sequence[Choice], events: Sequence[Event]) -> Iterator[int]:
    """Yields a rank for each choice, by the step after it. A higher one is varied later.

    The rank is the sum of two parts. The first says what follows the choice:

        a statement, which is an event without a `place`   1
        the use of a lock or the like at a `place`         1 + RANKS of its file
        no event, or another choice first                  LATE_RANK

    Without a `place`, it is at most the number of earlier events. The second part is the distance
    from the thread's first or last visit to that place, which puts the middle of a loop last: five
    turns get 0, 1, 2, 2, 1.
    """
    # Of several choices before the same event, only the last counts as just before it.
    steps = {choice.events_before: choice for choice in choices}
    places: list[object] = []
    ranks = []
    for choice in choices:
        position = choice.events_before
        event = events[position] if position < len(events) and steps[position] is choice else None
        places.append(
            event and (event.thread, event.place or event.origin, find_site_number(choice.point))
        )
        if event and event.place:
            ranks.append(1 + RANKS[classify_file(event.place.file)])
        else:
            ranks.append(min(position, 1 if event else LATE_RANK))
    totals = Counter(places)
    seen: Counter[object] = Counter()
    for place, rank in zip(places, ranks):
        turn = min(seen[place], totals[place] - seen[place])
        seen[place] += 1
        yield rank + min(turn, LATE_RANK)
