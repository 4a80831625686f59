"""Looks for a failure with fewer calls, then with fewer that overlap, then with fewer switches."""

from __future__ import annotations

import heapq
import random
import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import chain, combinations, count

from spectrace.testing.concurrent.playing import Run
from spectrace.testing.concurrent.scenarios import Scenario
from spectrace.testing.concurrent.schedules import Point
from spectrace.testing.concurrent.searching import Searcher

RANDOM_SCHEDULES = 40  # for each smaller scenario
SYSTEMATIC_SCHEDULES = 500
MAX_LENGTH_FOR_PAIRS = 12


class ScheduleShrinker:
    """`best` is the smallest failure so far."""

    def __init__(self, searcher: Searcher, failure: Run, seconds: float) -> None:
        self.best = failure
        self._searcher = searcher
        self._end = time.perf_counter() + seconds
        self._rng = random.Random(0)
        self._tried: set[Scenario] = set()

    def is_repeatable(self) -> bool:
        """The first schedule may have filled caches, so similar ones count, too."""
        return self._search(self.best.scenario, self.best.schedule.taken)

    def shrink(self) -> None:
        while any(self._try(*candidate) for candidate in self._list_smaller()):
            pass
        has_requests = any(event.kind == "request" for event in self.best.schedule.events)
        if has_requests and self._accept(self._list_single_switches()):
            return
        self._remove_switches()
        self._accept(self._list_by_preemptions())
        self._remove_switches()
        if self.best.schedule.switches > self.best.schedule.preemptions == 1 and not has_requests:
            self._accept(run for run in self._list_single_switches() if run.schedule.switches == 1)

    def _remove_switches(self) -> None:
        while any(self._try_without(point) for point in self.best.schedule.taken):
            pass

    def _accept(self, runs: Iterable[Run]) -> bool:
        for run in runs:
            if run.error is not None and not run.is_hanging:
                self.best = run
                return True
            if run.is_hanging or time.perf_counter() > self._end:
                self._end = 0
                break
        return False

    def _search(self, scenario: Scenario, forced: Mapping[Point, int]) -> bool:
        overlaps = len({thread for thread, _ in scenario.calls[scenario.prefix :]}) > 1
        count = RANDOM_SCHEDULES if overlaps else RANDOM_SCHEDULES // 4
        others = self._searcher.play_random(scenario, self._rng, count)
        return self._accept(chain([self._searcher.repeat(scenario, forced)], others))

    def _try(self, scenario: Scenario, forced: Mapping[Point, int]) -> bool:
        if scenario in self._tried or time.perf_counter() > self._end:
            return False
        self._tried.add(scenario)
        is_valid = self._searcher.scenarios.explore(scenario, self.best.starts).is_valid
        return is_valid and self._search(scenario, forced)

    def _list_smaller(self) -> Iterator[tuple[Scenario, Mapping[Point, int]]]:
        scenario = self.best.scenario
        forced = self.best.schedule.taken
        positions = range(len(scenario.calls))
        groups = [tuple(i for i in positions if i not in self.best.calls)]
        groups += [tuple(range(scenario.prefix)), *combinations(reversed(positions), 1)]
        for size in (2, 3) if len(positions) <= MAX_LENGTH_FOR_PAIRS else ():
            groups += combinations(positions, size)
        for group in filter(None, groups):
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
        if time.perf_counter() > self._end:
            return False
        schedule = self.best.schedule
        forced = {other: chosen for other, chosen in schedule.taken.items() if other != point}
        run = self._searcher.repeat(self.best.scenario, forced)
        return run.schedule.preemptions <= schedule.preemptions and self._accept([run])

    def _list_single_switches(self) -> Iterator[Run]:
        """The schedules that switch once, before a statement.

        A framework's threads and loops offer too many other choices for a systematic search.
        """
        plain = self._searcher.repeat(self.best.scenario, {})
        yield plain
        latest = {events: (point, others) for point, others, _, events in plain.schedule.options}
        for position, event in enumerate(plain.schedule.events):
            if position in latest and event.kind == "step" and event.origin:
                point, others = latest[position]
                for other in others:
                    yield self._searcher.repeat(plain.scenario, {point: other})

    def _list_by_preemptions(self) -> Iterator[Run]:
        """The schedules with fewer preemptions than the best one, those with the fewest first."""
        numbers = count()
        queue: list[tuple[int, int, int, dict[Point, int]]] = [(0, 0, 0, {})]
        for _ in range(SYSTEMATIC_SCHEDULES):
            if not queue or queue[0][0] >= self.best.schedule.preemptions:
                return
            preemptions, _, _, forced = heapq.heappop(queue)
            run = self._searcher.repeat(self.best.scenario, forced)
            yield run
            for point, others, is_preemption, _ in reversed(run.schedule.options):
                if point in forced:
                    break
                for other in others:
                    longer = {**forced, point: other}
                    heapq.heappush(
                        queue, (preemptions + is_preemption, len(longer), -next(numbers), longer)
                    )
