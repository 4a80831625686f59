"""Runs the strategies in order, until the code fails, and makes the result."""

from __future__ import annotations

import math
import time
from collections.abc import Iterator

from spectrace.testing.graph import Plan
from spectrace.testing.options import DriveOptions
from spectrace.testing.player import Behaviour, Player
from spectrace.testing.replay import Script, play_script
from spectrace.testing.result import DriveResult, Failure
from spectrace.testing.saved import FailureStore
from spectrace.testing.shrinking import Shrinker, repeat
from spectrace.testing.strategies import Strategies

GUIDED_FACTOR = 4  # the guided walks take this many times the steps of the random ones
SHRINK_SECONDS = 20.0


class Runner:
    """One run of a driver. `started`: when the caller began to load the spec."""

    def __init__(self, player: Player, options: DriveOptions, started: float) -> None:
        self.player = player
        self.graph = player.graph
        self.options = options
        spec = self.graph.spec
        driver = self.graph.methods.driver.__name__
        self.result = DriveResult("accept", spec.title, driver, options.seed, spec.coverage)
        self._clock = started
        self._end = started + (math.inf if options.time_limit is None else options.time_limit)
        self._end_phase("start")

    def _end_phase(self, name: str) -> None:
        now = time.perf_counter()
        self.result.seconds[name] = now - self._clock
        self._clock = now

    def search(self, store: FailureStore | None) -> DriveResult:
        result = self.result
        failure = self._find_failure(store)
        self._add_counts()
        if failure:
            failure = self._shrink(failure)
            self._report(failure)
            if store and store.save(failure.plan):
                result.saved_in = store.file
        else:
            result.verdict = "accept" if self.graph.taken else "inconclusive"
            result.warnings += self._list_warnings()
        result.warnings += store.warnings if store else []
        return result

    def _find_failure(self, store: FailureStore | None) -> Behaviour | None:
        player = self.player
        for name, behaviours in self._list_phases(store):
            before = player.steps
            for behaviour in self._add_probes(behaviours):
                self.result.phases[name] = player.steps - before
                if behaviour.error is not None:
                    return behaviour
                if time.perf_counter() > self._end:
                    self.result.stopped_by = "time"
                    return None
        return None

    def _add_probes(self, behaviours: Iterator[Behaviour]) -> Iterator[Behaviour]:
        """Repeats each behaviour up to the new places where an output waited for a timer.

        Only the end of a behaviour lets time pass to see whether the output comes.
        """
        probed = set()
        for behaviour in behaviours:
            yield behaviour
            plan = behaviour.plan
            for length, situation in behaviour.waits:
                place = (situation, *plan.stimuli[max(length - 1, 0) : length])
                if length < len(plan.stimuli) and place not in probed:
                    probed.add(place)
                    yield repeat(self.player, Plan(plan.start, plan.seed, plan.stimuli[:length]))

    def _list_phases(self, store: FailureStore | None) -> Iterator[tuple[str, Iterator[Behaviour]]]:
        options = self.options
        strategies = Strategies(self.player, options.seed, options.depth)
        if store:
            yield "saved", store.replay(self.player)
        yield "walks", strategies.walks(options.steps)
        if not options.tour:
            return
        self.result.transitions = self.graph.count_transitions(options.max_transitions)
        if self.result.transitions is None:
            yield "guided", strategies.guided_walks(GUIDED_FACTOR * options.steps)
        else:
            yield "tour", strategies.tour()
            self.result.exhaustive = strategies.is_tour_complete and not self.player.was_uncertain

    def _add_counts(self) -> None:
        result = self.result
        result.coverage = self.graph.spec.coverage
        result.steps = self.player.steps
        result.behaviours = self.player.behaviours
        result.transitions_taken = self.graph.taken
        result.compared = list(self.player.observer.observed)
        result.compared_messages = self.player.compares_messages
        result.compared_outputs = bool(self.graph.methods.outputs)
        self._end_phase("search")

    def _shrink(self, failure: Behaviour) -> Behaviour:
        self.player.is_covering = False
        self.result.found_with = len(failure.plan.stimuli)
        if not self.options.shrink:
            return failure
        seconds = min(SHRINK_SECONDS, self.options.time_limit or math.inf)
        began = time.perf_counter()
        if repeat(self.player, failure.plan).error is None:
            self.result.warnings.append(
                "the same steps did not fail again: the code depends on something that `setup` "
                "does not reset, such as a global variable, a file, a thread or the real time"
            )
        else:
            failure = Shrinker(self.player, failure, began + seconds - time.perf_counter()).shrink()
        self._end_phase("shrink")
        return failure

    def _report(self, behaviour: Behaviour) -> None:
        result = self.result
        result.inputs = [stimulus.text for stimulus in behaviour.plan.stimuli]
        result.report = self.graph.spec.make_report(behaviour.links[0].path())
        if behaviour.error is not None:
            result.verdict = "reject"
            result.failure = Failure.of(behaviour.error)

    def _list_warnings(self) -> Iterator[str]:
        result = self.result
        if not (result.compared or result.compared_messages or result.compared_outputs):
            yield (
                "nothing is compared, so only an exception can fail this test; "
                "define `observe`, or give `self.network` to the code"
            )
        elif self.graph.spec.messages and not result.compared_messages:
            yield "messages are not compared, since the driver does not use `self.network`"
        if self.player.was_uncertain:
            yield (
                "some steps were not tried, since it was unknown what the code had chosen; let "
                "`observe` return more, or let the test choose: name a `choose` in the method, "
                "read initial values from `self.initial`"
            )

    def replay(self, script: Script) -> DriveResult:
        result = self.result
        behaviour, result.reproduced = play_script(self.player, script)
        result.phases["replay"] = self.player.steps
        result.violation = script.violation
        self._add_counts()
        self._report(behaviour)
        if behaviour.error is not None:
            return result
        if not result.reproduced:
            result.verdict = "inconclusive"
        elif script.violation:
            result.verdict = "violated"
            result.violation_exit = script.exit
        result.warnings += self._list_warnings()
        return result
