"""Coordinates a run of `drive`: it tests the code until that fails, and makes the result.

The test consists of behaviours: sequences of the spec's steps, each on fresh objects of the code.
`Player` plays one, and its plan can repeat it. They come in phases:

1. The failures that earlier runs have saved, since they are the likeliest to fail again.
2. Random walks.
3. A tour of all transitions, or guided walks if the graph is too large.

After phases 2 and 3, the behaviours that took a new transition are repeated with *refused* inputs:
messages, requests and timers that the spec disables, and that the code has to ignore.

A failure is saved and shrunk. Without one, a few behaviours are repeated while time passes, to
probe the timers that no step has fired. Then `Judge` notes what the run has left untested.

An input is a step that the test makes the code take, and a plan is an initial state, a seed and a
list of inputs. An output is a step that the code takes by itself. A *situation* is the set of
spec states in which the code may be between two steps. `graph` is the part of the spec's state
graph that is known, and `graph.taken` counts the transitions that the code has taken. The code's
threads and finalizers are its background; they can fail *late*, after their behaviour has ended.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, replace

from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.aio.server_time import REAL_SECONDS
from spectrace.drivers.errors import (
    DriverError,
    Mismatch,
    WrongHistory,
    WrongTimeout,
    describe_exception,
)
from spectrace.drivers.graph import Plan
from spectrace.drivers.judging import Judge, add_evidence
from spectrace.drivers.player import Behaviour, Player
from spectrace.drivers.replay import Script, play_script
from spectrace.drivers.result import DriveResult, describe_failure
from spectrace.drivers.saved import FailureStore
from spectrace.drivers.shrinking import Shrinker, repeat
from spectrace.drivers.strategies import Strategies

# Does Ctrl-C give a result instead of an exception? Only `spectrace drive` sets this. Within a test
# suite, Ctrl-C has to end the whole suite.
REPORTS_INTERRUPT = ContextVar("reports_interrupt", default=False)
GUIDED_FACTOR = 4  # the guided walks take this many times the steps of the random ones
SHRINK_SECONDS = 20.0
NOT_REPEATED = (
    "the same steps did not fail again: the code depends on something that `setup` does not reset, "
    "such as a global variable, a file, a thread or the real time"
)

Phase = tuple[str, Iterator[Behaviour]]  # a name; the behaviours are played as they are asked for


@dataclass(frozen=True)
class DriveOptions:
    seed: int
    steps: int
    """The length of all random walks together."""
    depth: int
    """The length of the longest one."""
    tour: bool
    """Take every transition after the walks, or in a large graph walk towards what is new."""
    max_transitions: int
    """A graph with more transitions is too large for a tour."""
    time_limit: float | None
    """For the search, in seconds. Shrinking takes at most as long again."""
    shrink: bool
    strict: bool = False


@contextmanager
def stopping_at_interrupt(result: DriveResult) -> Iterator[None]:
    """In the command, Ctrl-C ends only the block. The behaviour that it cuts short is dropped."""
    try:
        yield
    except KeyboardInterrupt:
        if not REPORTS_INTERRUPT.get():
            raise
        result.stopped_by = StopCause.INTERRUPT
        if not result.found_by:
            result.provisional = "inconclusive"
            result.reason = "was interrupted before it found a failure"


class Stopwatch:
    """Notes the length of each phase in `seconds`. The time limit counts from after the start."""

    def __init__(self, seconds: dict[str, float], started: float, limit: float | None) -> None:
        self._seconds = seconds
        self._clock = started
        self.end_phase("start")
        self.end = None if limit is None else self._clock + limit

    def end_phase(self, name: str) -> None:
        now = perf_counter()
        self._seconds[name] = now - self._clock
        self._clock = now

    def has_run_out(self) -> bool:
        return self.end is not None and perf_counter() > self.end


class Runner:
    """One run of a driver. `started`: when the caller began to load the spec."""

    result_type = DriveResult

    def __init__(self, player: Player, options: DriveOptions, started: float) -> None:
        self.player = player
        self.graph = player.graph
        self.options = options
        spec = self.graph.spec
        driver = self.graph.methods.driver.__name__
        self.result = self.result_type("accept", spec.title, driver, options.seed, spec.coverage)
        self._stopwatch = Stopwatch(self.result.seconds, started, options.time_limit)

    def search(self, store: FailureStore | None) -> DriveResult:
        """Runs all phases, and returns the result. `store` keeps failures from one run to the
        next."""
        result = self.result
        failure = None
        with stopping_at_interrupt(result):
            failure = self._find_failure(store)
        self._add_counts()
        if failure:
            self._report(shortest := self._shrink(failure, store))
            with stopping_at_interrupt(result):
                self._confirm_in_real_time(shortest)
        elif result.stopped_by != StopCause.INTERRUPT:
            self._list_clock_doubt()
            self._judge_pass()
        if store:
            result.saved_in = store.file
            result.warnings += store.warnings
        return result

    def _find_failure(self, store: FailureStore | None) -> Behaviour | None:
        """Plays the phases, and returns the first behaviour that fails, or None.

        The time limit is checked between behaviours, and never cuts the saved failures short.
        """
        player = self.player
        background = player.runtime.background
        for name, behaviours in self._list_phases(store):
            # The phase "refused" comes twice, and its steps add up.
            before = player.steps - self.result.phases.get(name, 0)
            for behaviour in self._add_probes(behaviours):
                self.result.phases[name] = player.steps - before
                behaviour.phase = name
                if behaviour.error is not None:
                    return behaviour
                if background.failed and (failure := player.find_late_failure()):
                    return failure
                if name != "saved" and self._stopwatch.has_run_out():
                    self.result.stopped_by = StopCause.TIME
                    break
            if self.result.stopped_by:
                break
        background.wait()
        return player.find_late_failure()

    def _list_clock_doubt(self) -> None:
        if doubt := self.player.runtime.clock_doubt:
            reason = f"the test's time differs from a clock that it cannot move, in {doubt}"
            remedy = "let the code take all its times from Python, and leave out any `patch_time()`"
            entry = NotChecked(
                Unchecked.CLOCK, "server", reason, remedy, Weight.GAP, Cause.UNSUPPORTED
            )
            self.result.add_not_checked(entry, warns=True)

    def _confirm_in_real_time(self, failure: Behaviour) -> None:
        """Makes the result inconclusive if clocks that disagree may have caused the failure."""
        runtime = self.player.runtime
        if not (runtime.watch_clients() or runtime.may_doubt_failure):
            return
        repeat(self.player, failure.plan)  # the clients are watched only from now on, perhaps
        can_wait = runtime.now <= min(REAL_SECONDS, (runtime.watchdog.seconds or math.inf) / 2)
        doubt = runtime.scope.clock_use.find_doubt(has_failed=True, can_wait=can_wait)
        if doubt and can_wait:
            runtime.uses_real_time = True
            doubt = doubt if repeat(self.player, failure.plan).error is None else ""
        if doubt:
            self.result.provisional = "inconclusive"
            self.result.reason = f"fails, but perhaps since skipped time does not reach {doubt}"

    def _judge_pass(self) -> None:
        self._probe_timers()
        Judge(self.result, self.player).judge_search()

    def _probe_timers(self) -> None:
        """Looks whether timers that no step has fired hide a wrong or lost reply, or an exception.

        The timers may take steps that the spec does not have, so a finding is only a warning. The
        player has kept the plans to repeat in `with_calls` and `with_timers`.
        """
        player = self.player
        # First, time passes in each stage of each request of a client. Then, unless some step has
        # moved the clock anyway, it passes after the longest behaviour that has left timers.
        errors = [self._fire_timers(plan) for plan in player.with_calls.values()]
        if wrong := next((x for x in errors if x and not _is_timeout(x)), None):
            raised = f"the code raises {describe_exception(wrong)}"
            reason = f"if time passes, {wrong.text if isinstance(wrong, Mismatch) else raised}"
            remedy = "let a time-out only call `reply.unknown()`, or add its action to the spec"
            entry = NotChecked(
                Unchecked.CLOCK, "time-outs", reason, remedy, Weight.REMARK, Cause.ASSUMED
            )
            self.result.add_not_checked(entry, warns=True)
        if player.has_time_passed or player.with_timers is None:
            return
        error = self._fire_timers(player.with_timers)
        if error is not None and not (_is_timeout(error) or isinstance(error, WrongTimeout)):
            reason = "no step lets time pass, but if it did, the code would raise "
            reason += describe_exception(error)
            remedy = "call `self.advance()` in a step"
            entry = NotChecked(
                Unchecked.CLOCK, "timers", reason, remedy, Weight.REMARK, Cause.UNUSED
            )
            self.result.add_not_checked(entry, warns=True)

    def _fire_timers(self, plan: Plan) -> BaseException | None:
        """Repeats a behaviour, lets time pass after it, and returns what goes wrong then."""
        # A separate player keeps this repetition out of the run's counts of steps and its coverage.
        probe = Player(self.graph, self.player.runtime, self.player.fixtures)
        probe.is_covering = probe.checks_history = False
        probe.refusals = self.player.refusals  # the inputs of the plan are compared by identity
        probe.offers_refused = any(input.is_refused for input in plan.inputs)
        probe.evidence.left_waiting = self.player.evidence.left_waiting  # it adds to this set
        self.result.behaviours += 1
        try:
            return repeat(probe, plan, fires_timers=True).error
        except DriverError:  # such as for a socket, which no step of the test needs
            return None

    def _add_probes(self, behaviours: Iterator[Behaviour]) -> Iterator[Behaviour]:
        """Yields each behaviour, and then repeats the prefixes of it after which an output was
        overdue.

        `behaviour.waits` lists the numbers of inputs after which the spec demanded an output that
        only a timer could still bring. Only the end of a behaviour lets time pass to see whether it
        comes, so the prefix is played as a behaviour of its own. Unlike in `_probe_timers`, an
        error in it is a failure. This is done once for each place: a situation, with the input
        that led to it, if any.
        """
        probed = set()
        for behaviour in behaviours:
            yield behaviour
            plan = behaviour.plan
            for length, situation in behaviour.waits:
                place = (situation, *plan.inputs[max(length - 1, 0) : length])
                if length < len(plan.inputs) and place not in probed:
                    probed.add(place)
                    yield repeat(self.player, Plan(plan.start, plan.seed, plan.inputs[:length]))

    def _list_phases(self, store: FailureStore | None) -> Iterator[Phase]:
        """Yields the phases in order. Each must be played before the next is asked for, which
        depends on it."""
        options = self.options
        strategies = Strategies(self.player, options.seed, options.depth)
        if store:
            yield "saved", store.replay(self.player)
        yield from self._add_refusals("walks", strategies.play_walks(options.steps))
        if not options.tour:
            return
        self.result.transitions = self.graph.count_transitions(options.max_transitions)
        if self.result.transitions is None:
            walks = strategies.play_guided_walks(GUIDED_FACTOR * options.steps)
            yield from self._add_refusals("guided", walks)
        else:
            yield from self._add_refusals("tour", strategies.play_tour())
            # `was_uncertain`: a step was left out, since it was unknown what the code had chosen.
            is_certain = not self.player.evidence.was_uncertain
            self.result.exhaustive = strategies.is_tour_complete and is_certain

    def _add_refusals(self, name: str, behaviours: Iterator[Behaviour]) -> Iterator[Phase]:
        """Yields a phase, and then one that repeats its behaviours with refused inputs.

        Only the behaviours that have taken a new transition are repeated.
        """
        plans = []

        def note_new() -> Iterator[Behaviour]:
            taken = self.graph.taken
            for behaviour in behaviours:
                if self.graph.taken > taken:
                    plans.append(behaviour.plan)
                yield behaviour
                taken = self.graph.taken

        yield name, note_new()
        if self.player.refusals:
            options = self.options
            strategies = Strategies(
                self.player, options.seed + len(self.result.phases), options.depth
            )
            yield "refused", strategies.play_refusals(plans, options.steps)

    def _add_counts(self) -> None:
        result = self.result
        result.coverage = self.graph.spec.coverage
        result.steps = self.player.steps
        result.behaviours = self.player.behaviours
        result.transitions_taken = self.graph.taken
        add_evidence(result, self.player)
        self._stopwatch.end_phase("search")

    def _shrink(self, failure: Behaviour, store: FailureStore | None) -> Behaviour:
        """Saves a failure, and returns the shortest one that can be found from it.

        It is saved first, since shrinking may be interrupted.
        """
        player = self.player
        self.result.found_by = failure.phase
        self.result.found_with = len(failure.plan.inputs)
        if store:
            store.save(failure.plan)
        if not self.options.shrink:
            return failure
        # The trials add no coverage, and repeat only the costly checks that this failure needs.
        player.is_covering = False
        player.offers_refused = any(input.is_refused for input in failure.plan.inputs)
        player.checks_history = isinstance(failure.error, WrongHistory)
        player.waits_for_background = failure.failed_in_background
        seconds = min(SHRINK_SECONDS, self.options.time_limit or math.inf)
        shrinker = Shrinker(player, failure, seconds)
        try:
            with stopping_at_interrupt(self.result):
                if shrinker.is_repeatable():
                    shrinker.shrink()
                else:
                    self.result.warnings.append(NOT_REPEATED)
        finally:
            if store and shrinker.best is not failure:
                store.save(shrinker.best.plan)
        self._stopwatch.end_phase("shrink")
        return shrinker.best

    def _report(self, behaviour: Behaviour) -> None:
        """Puts a behaviour's inputs and trace into the result, and sets "reject" if it has
        failed."""
        result = self.result
        result.inputs = [input.text for input in behaviour.plan.inputs]
        spec = self.graph.spec
        # `links` are the paths of the spec that fit the behaviour. After a failure, the first ends
        # in what the spec expected.
        trace = spec.make_trace(behaviour.links[0].path())
        result.report = spec.presenter.show(trace)
        result.scenario = spec.format_scenario(trace)
        if behaviour.error is not None:
            result.provisional = "reject"
            steps = [input.signature for input in behaviour.plan.inputs if input.label]
            method = self.graph.methods.locate(steps[-1] if steps else None)
            result.failure = describe_failure(behaviour.error, method)
            if self.player.refusals:
                remark = self.player.refusals.explain(behaviour.plan.inputs, behaviour.situations)
                result.failure = replace(result.failure, remark=remark)

    def replay(self, script: Script) -> DriveResult:
        """Plays one given path of the spec, such as a counterexample of `check`, instead of
        searching.

        The verdict is "reject" if the code fails on the way, and "inconclusive" if it does not
        reach the end. If it does, the verdict is "violated" for a path that violates a property,
        and else "accept".
        """
        result = self.result
        behaviour, result.reproduced = play_script(self.player, script)
        if behaviour.error is None:
            self.player.runtime.background.wait()
            if self.player.find_late_failure():
                result.reproduced = False
        result.phases["replay"] = self.player.steps
        result.violation = script.violation
        self._add_counts()
        self._report(behaviour)
        if behaviour.error is not None:
            self._confirm_in_real_time(behaviour)
            return result
        if not result.reproduced:
            result.provisional = "inconclusive"
        elif script.violation:
            result.provisional = "violated"
            result.violation_exit = script.exit
        self._list_clock_doubt()
        self._probe_timers()
        Judge(result, self.player).judge_replay()
        return result


def _is_timeout(error: BaseException) -> bool:
    """Is an error what code rightly raises when time passes while it waits?

    That is guessed from the name of its class, or of the exception that was being handled.
    `WrongTimeout` is not the code's: it is the finding that a timer has caused something that the
    spec does not explain.
    """
    is_named_so = any("timeout" in type(x).__name__.lower() for x in (error, error.__context__))
    return is_named_so and not isinstance(error, WrongTimeout)
