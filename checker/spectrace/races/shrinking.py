"""Shrinks the failure of a race test: to fewer calls, fewer that overlap, and fewer switches.

A race test calls the user's code from several threads, of which one runs at a time. A *scenario*
lists the `calls` as pairs (thread, input), where threads count from 1 and an *input* is an action
of the spec with its arguments. The first `prefix` calls run one after another, and the rest
overlap. `Searcher` *plays* a scenario under a schedule, and returns a `Run`, which has an `error`
if it failed.

Usually a thread runs until it waits. A schedule is kept as its exceptions to that order
(`schedule.taken`, here also `forced`), so it can be replayed and edited. `{(1, 0, 3): 2}` says that
thread 2 takes over when thread 1 is at *point* 3 of `calls[0]`. A *switch* leaves a thread in the
middle of its work, and is a *preemption* if that thread could have gone on.

A random failure may have twenty calls and dozens of switches, of which two calls and one switch
matter. Removing a call moves the moments at which the others meet, so the old switches alone often
miss the race. Each smaller scenario is therefore played with them, and then with random schedules.
It must first be *valid*: no order of its calls leaves the spec's bound or breaks a precondition,
and each call is enabled in some order.

Invariant: `best` is a run that has really failed, so shrinking can stop at any time.
"""

from __future__ import annotations

import math
import random
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import chain, combinations

from spectrace.core.interface.runtime import perf_counter
from spectrace.races.playing import Run
from spectrace.races.scenarios import Scenario
from spectrace.races.schedules import Point, Schedule
from spectrace.races.searching import Searcher
from spectrace.races.systematic import SystematicSearch

RANDOM_SCHEDULES = 40  # for each smaller scenario
MAX_PAIRS = 12  # of requests that are tried on their own
SYSTEMATIC_SCHEDULES = 500
MAX_LENGTH_FOR_PAIRS = 12  # calls, up to which two or three are also removed at once
MAX_SCHEDULES = 3_000  # in search of fewer calls, and as many again for fewer switches
EVENTS_PER_SCHEDULE = 50  # a longer schedule counts as several
REQUEST_COST = 10  # and one with web requests as so many more


class ScheduleShrinker:
    """Shrinks one failure. `best` is the smallest failing run so far.

    The effort is counted in schedules, so that a busy machine gives the same report. `seconds` is
    the user's time limit, which may be infinite.
    """

    def __init__(self, searcher: Searcher, failure: Run, seconds: float) -> None:
        self.best = failure
        self._searcher = searcher
        self._end = perf_counter() + seconds
        self._seconds = seconds
        self._budget = MAX_SCHEDULES
        self._rng = random.Random(0)
        self._tried: set[Scenario] = set()

    def is_repeatable(self) -> bool:
        """Does the scenario fail again? Any schedule counts, as caches may have filled."""
        return self._search(self.best.scenario, self.best.schedule.taken)

    def shrink(self) -> None:
        """Improves `best` in two phases: first it removes calls, and then switches.

        If the calls make web requests, which are slow, each phase begins with a cheap guess: that
        two calls are enough, and that one switch is.
        """
        has_requests = self.best.has_requests
        if has_requests:
            self._accept(self._play_pairs())
        while any(self._try(*candidate) for candidate in self._list_smaller()):
            pass
        # `_accept` sets the deadline to 0 once a run has hung.
        if not self._end:
            return
        # The second phase gets a budget and time of its own, since dozens of switches would make
        # the report unreadable.
        self._budget = MAX_SCHEDULES
        self._end = max(self._end, perf_counter() + self._seconds / 2)
        if has_requests and self.best.schedule.switches > 1:
            runs = self._list_single_switches()
            if self._accept(runs, fewer_than=self.best.schedule.switches):
                return
        self._remove_switches()
        self._search_fewer_switches()
        self._remove_switches()

    def _is_spent(self) -> bool:
        return self._budget <= 0 or perf_counter() > self._end

    def _play_pairs(self) -> Iterator[Run]:
        """Plays pairs of the overlapping calls on their own, with many switches.

        Web requests are too slow to remove one by one, and most races need only two in lockstep.
        `chance` is the probability of a preemption at each point.
        """
        best, searcher = self.best, self._searcher
        # Scenarios that differ only in the numbers of their threads count as one.
        distinct = {tuple(input for _, input in x.calls): x for x in self._list_pairs()}
        smaller = [x for x in distinct.values() if len(x.calls) < len(best.scenario.calls)]
        valid = [x for x in smaller if searcher.scenarios.explore(x, best.starts).is_valid]
        for chance in (1.0, 0.7, 0.4):
            for scenario in sorted(valid, key=lambda x: x.prefix)[:MAX_PAIRS]:
                yield searcher.play(scenario, Schedule(rng=self._rng, chance=chance))

    def _list_pairs(self) -> Iterator[Scenario]:
        """Yields scenarios in which just two calls of the best failure overlap.

        Each pair is tried after several prefixes, which lead to different states of the spec.
        """
        graph, scenario = self.best.graph, self.best.scenario
        # `ways` maps states of the spec to a subsequence of the calls that leads there from the
        # initial state. `graph.expand` maps each enabled input to its steps, as a label and the key
        # of the next state. A step that `is_beyond` leaves the spec's bound.
        ways = {self.best.starts[0]: scenario.calls[:0]}
        for call in scenario.calls:
            for node, way in list(ways.items())[:MAX_PAIRS]:
                for label, key in graph.expand(node).get(call[1], ()):
                    if not label.is_beyond:
                        ways.setdefault(graph.node(key), (*way, call))
        for one, other in combinations(scenario.calls[scenario.prefix :], 2):
            # Only calls of different threads can overlap.
            for way in ways.values() if one[0] != other[0] else ():
                yield replace(scenario, calls=(*way, one, other), prefix=len(way))

    def _remove_switches(self) -> None:
        while any(self._try_without(point) for point in self.best.schedule.taken):
            pass

    def _accept(self, runs: Iterable[Run], fewer_than: float = math.inf) -> bool:
        """Makes the first failing run with fewer switches than `fewer_than` the best one.

        Returns whether there was one. The runs are played lazily, and each is charged to the
        budget. A run that hangs is never accepted, and ends all shrinking.
        """
        for run in runs:
            self._budget -= 1 + len(run.schedule.events) // EVENTS_PER_SCHEDULE
            self._budget -= REQUEST_COST * run.has_requests
            if run.error is not None and not run.is_hanging and run.schedule.switches < fewer_than:
                self.best = run
                return True
            if run.is_hanging:
                self._end = 0
            if self._is_spent():
                break
        return False

    def _search(self, scenario: Scenario, forced: Mapping[Point, int]) -> bool:
        """Plays a scenario with these switches, and then at random. Has it become `best`?"""
        overlaps = len({thread for thread, _ in scenario.calls[scenario.prefix :]}) > 1
        count = RANDOM_SCHEDULES if overlaps else RANDOM_SCHEDULES // 4
        others = self._searcher.play_random(scenario, self._rng, count)
        return self._accept(chain([self._searcher.repeat(scenario, forced)], others))

    def _try(self, scenario: Scenario, forced: Mapping[Point, int]) -> bool:
        """Plays a smaller scenario if it is new and valid. Returns whether it has become `best`."""
        if scenario in self._tried or self._is_spent():
            return False
        self._tried.add(scenario)
        is_valid = self._searcher.scenarios.explore(scenario, self.best.starts).is_valid
        return is_valid and self._search(scenario, forced)

    def _list_smaller(self) -> Iterator[tuple[Scenario, Mapping[Point, int]]]:
        """Yields smaller scenarios, each with the forced switches that still apply to it.

        It removes the calls that never began, the prefix, and then any one, two or three calls.
        Last, it moves a call into the prefix.
        """
        scenario = self.best.scenario
        forced = self.best.schedule.taken
        positions = range(len(scenario.calls))
        groups = [tuple(i for i in positions if i not in self.best.calls)]
        groups += [tuple(range(scenario.prefix)), *combinations(reversed(positions), 1)]
        for size in (2, 3) if len(positions) <= MAX_LENGTH_FOR_PAIRS else ():
            groups += combinations(positions, size)
        for group in filter(None, groups):
            # A point names its call by position, and later calls move up when some are removed.
            renumbered = {
                (thread, call - sum(i < call for i in group), point): chosen
                for (thread, call, point), chosen in forced.items()
                if call not in group
            }
            yield scenario.without(*group), renumbered
        prefix, calls = scenario.prefix, scenario.calls
        for i in range(prefix, len(calls)):  # the first call of a thread joins the prefix
            if all(thread != calls[i][0] for thread, _ in calls[prefix:i]):
                moved = (*calls[:prefix], calls[i], *calls[prefix:i], *calls[i + 1 :])
                yield replace(scenario, calls=moved, prefix=prefix + 1), forced

    def _try_without(self, point: Point) -> bool:
        """Replays `best` without its exception at a point. Keeps that if it fails with no more
        switches."""
        if self._is_spent():
            return False
        schedule = self.best.schedule
        forced = {other: chosen for other, chosen in schedule.taken.items() if other != point}
        run = self._searcher.repeat(self.best.scenario, forced)
        return self._accept([run], fewer_than=schedule.switches + 1)

    def _list_single_switches(self) -> Iterator[Run]:
        """Plays the schedules that interrupt the first or the last thread once.

        The threads and loops of a web framework offer too many other choices for a systematic
        search.
        """
        scenario = self.best.scenario
        yield from self._interrupt_first_thread(scenario)
        last = max((thread for thread, _ in scenario.calls), default=0)
        # The lowest-numbered thread begins, so reverse the numbers to interrupt the last one too.
        mirrored = tuple((last + 1 - thread, input) for thread, input in scenario.calls)
        yield from self._interrupt_first_thread(replace(scenario, calls=mirrored))

    def _interrupt_first_thread(self, scenario: Scenario) -> Iterator[Run]:
        """Plays the scenario without forced switches, and then with one before each step.

        A *step* is an event before which threads can switch, such as a database statement or the
        taking of a lock. It has an `origin` if lines of the application have led to it.
        """
        plain = self._searcher.repeat(scenario, {})
        yield plain
        # `options` has the points at which `others`, the threads not chosen, could have run. This
        # maps the position of an event to the last such point directly before it.
        latest = {choice.events_before: choice for choice in plain.schedule.options}
        for position, event in enumerate(plain.schedule.events):
            if (choice := latest.get(position)) and event.is_step and event.origin:
                for other in choice.others:
                    yield self._searcher.repeat(plain.scenario, {choice.point: other})

    def _search_fewer_switches(self) -> None:
        """Tries schedules systematically, those with the fewest preemptions first.

        Each preemption is a switch, so only those with fewer than the best failure can improve it.
        """
        search = SystematicSearch(self._searcher, self.best.scenario, SYSTEMATIC_SCHEDULES)
        for _ in range(SYSTEMATIC_SCHEDULES):
            # `next_level` is the number of preemptions of the next schedule, but at least 1, or
            # None if no schedule is left. The search also stops above the preemptions that `best`
            # has.
            most = min(self.best.schedule.switches - 1, max(self.best.schedule.preemptions, 1))
            if self._is_spent() or (search.next_level or math.inf) > most:
                return
            self._accept([search.play_next()], fewer_than=self.best.schedule.switches)
