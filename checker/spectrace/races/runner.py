"""The main loop of `drive --threads`: plays saved failures, then random schedules, until one fails.

A scenario says which calls each thread makes, and a schedule how the threads interleave.
Threads can switch only at certain *sites*: locks, database calls, and the lines of the modules in
the driver's `switch_in` or else the accesses to memory that conflict.

Each scenario is drawn from the spec's state graph and played with a few random
schedules (searching.py), each of which gives a `Run`. That ends in one of three ways:

    passed     `run.order` is a sequence of the spec's steps that explains the calls
    failed     `run.error` is set
    neither    both are None: the calls broke a precondition, or met a limit, which is something
               that the scheduler cannot control, and which may have caused the error

A failure is saved, shrunk and reported. Saved ones come first in the next test, so that a rare race
stays found.

To find no failure means little if the calls never overlapped, or nothing was compared. So
`_judge_extent` decides what a pass is worth. It raises DriverError if the test could not have
failed, gives `inconclusive` if something could not be scheduled or a call never returned, and lists
the smaller gaps in `not_checked`.

specless/runner.py has the subclass for `spectrace.race`.
"""

from __future__ import annotations

import math
import random
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import combinations, islice

from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.assertions import has_assertions
from spectrace.drivers.errors import DriverError
from spectrace.drivers.graph import Plan
from spectrace.drivers.judging import add_evidence
from spectrace.drivers.player import Player
from spectrace.drivers.result import DriveResult, Failure, describe_failure
from spectrace.drivers.runner import DriveOptions, Stopwatch, stopping_at_interrupt
from spectrace.drivers.saved import FailureStore, SavedSchedule
from spectrace.races.async_calls import IN_THREADS
from spectrace.races.findings import SwitchSite, list_sites
from spectrace.races.harness import confirm_failure
from spectrace.races.logs import write_logs
from spectrace.races.playing import Run
from spectrace.races.result import ConcurrentResult, choose_frames, describe_events
from spectrace.races.scenarios import Scenario
from spectrace.races.schedules import SWITCHES, Kind, find_site_number
from spectrace.races.searching import Searcher
from spectrace.races.shrinking import RANDOM_SCHEDULES, ScheduleShrinker
from spectrace.races.tasks import FIRST_BACKGROUND

DEFAULT_SCHEDULES = 2_000
SCHEDULES_PER_SCENARIO = 6
TRACED_SHARE = 0.25  # of the schedules and of the time limit
MAX_FRUITLESS_DRAWS = 2_000  # in a row, in which no calls could overlap
MAX_STORED_EDGES = 1_000_000  # of the spec's graph; with more, its cached steps are dropped
FEW_SCHEDULES = 20  # with fewer that overlap, a test that runs out of time is inconclusive
NEW_THREADS = (
    "this failure needs no overlap; if the driver passes without `threads`, note that callers are "
    "new threads: they start with an empty context, without the context variables and thread-local "
    "values of `setup`, so set those in the actions"
)
LATE_WORK = (
    "a call ends with its response, since a client goes on then; the work that follows it, such as "
    "a commit after `yield` or a background task, overlaps with later calls"
)


class ConcurrentRunner:
    """One test of a driver with threads. `search` runs it, and fills `result`.

    player: has the spec's graph, and collects the evidence of what was compared with it.
    started: when the caller began to load the spec.
    schedules: how many random ones to play; None for the default.
    """

    result_class = ConcurrentResult

    def __init__(
        self,
        player: Player,
        options: DriveOptions,
        started: float,
        threads: int,
        schedules: int | None,
        searcher: Searcher | None = None,
    ) -> None:
        self.player = player
        self.graph = player.graph
        self.options = options
        self.searcher = searcher or Searcher(player, threads)
        spec = self.graph.spec
        name = self.graph.methods.driver.__name__
        self.result = self.result_class("accept", spec.title, name, options.seed, spec.coverage)
        self.result.threads = threads
        self._sites: set[SwitchSite] = set()
        self._schedules = schedules or DEFAULT_SCHEDULES
        self._rng = random.Random(options.seed)
        self._waiting: Counter[str] = Counter()  # by action, the calls that have stayed waiting
        self._begun: set[str] = set()  # the actions of which any call has begun
        self._pairs: dict[tuple[str, ...], bool] = {}  # of actions; were their accesses traced?
        self._preempted: set[object] = set()  # accesses, each with the actions of its scenario
        self._returned: set[str] = set()  # and those of which one has returned
        # These say whether in any run so far an executor's jobs would have run at once, work was
        # done outside the event loop of async actions, and time passed while a thread could go on.
        self._has_parallel_jobs = self._has_threads = self._has_delays = False
        self._stopwatch = Stopwatch(self.result.seconds, started, options.time_limit)

    def search(self, store: FailureStore | None) -> DriveResult:
        result = self.result
        with self.searcher.patching():
            failure = None
            self._prepare()
            with stopping_at_interrupt(result):
                failure = self._find_failure(store)
            self._stopwatch.end_phase("search")
            add_evidence(result, self.player)
            result.unfinished_calls = dict(self._waiting)
            result.coverage = self.graph.spec.coverage
            result.transitions_taken = self.graph.taken
            if failure:
                self._report(self._shrink(failure, store))
            elif result.stopped_by != StopCause.INTERRUPT:
                self._judge_extent()
        if store:
            result.saved_in = store.file
            result.warnings += store.warnings
        return result

    def _prepare(self) -> None:
        """Does what has to precede the first schedule, once the patches are in place."""

    def _find_failure(self, store: FailureStore | None) -> Run | None:
        """Plays schedules, and returns the first run that fails.

        Returns None if none is left, if time is up, or if a limit makes further ones useless.
        """
        result = self.result
        for phase, runs in (("saved", self._play_saved(store)), ("schedules", self._play_new())):
            for run in runs:
                if run.error is not None:
                    # This rules out causes in the driver. The run that it returns may be one that
                    # passes.
                    run = confirm_failure(self.searcher, run)
                self._count(run)
                result.phases[phase] = result.phases.get(phase, 0) + len(run.calls)
                if run.error is not None:
                    result.found_by = phase
                    observer = self.player.observer
                    if not observer.compared:  # no schedule has passed before this one
                        observer.compared.update(observer.observed)
                    return run
                if self.searcher.is_blocked:
                    return None
                if phase != "saved" and self._stopwatch.has_run_out():
                    result.stopped_by = StopCause.TIME
                    return None
        return None

    def _play_saved(self, store: FailureStore | None) -> Iterator[Run]:
        """Yields the runs of the saved failures. One that no longer fits the spec is skipped."""
        scenarios = self.searcher.scenarios
        for saved in store.list_failures() if store else ():
            start = saved.start % len(self.graph.starts)
            inputs = scenarios.find_inputs(start, saved.steps)
            # A failure of a test without threads has no schedule. Thread 1 then makes all its
            # calls.
            schedule = saved.schedule or SavedSchedule([1] * len(saved.steps), 0, [])
            # Callers are numbered from 1. From FIRST_BACKGROUND on, threads are the code's own.
            if inputs is None or not all(0 < n < FIRST_BACKGROUND for n in schedule.threads):
                continue
            if not self.searcher.tracer and any(find_site_number(x) for x, _ in schedule.switches):
                self.searcher.trace_accesses()
            calls = tuple(zip(schedule.threads, inputs))
            scenario = Scenario(start, saved.seed, calls, schedule.prefix, schedule.observes_start)
            if scenarios.explore(scenario, [self.graph.node(self.graph.starts[start])]).is_valid:
                yield self.searcher.repeat(scenario, dict(schedule.switches))
                # An edit of the code moves the points at which threads switch, so the saved
                # schedule may miss the race. Random ones follow it.
                yield from self.searcher.play_random(scenario, random.Random(0), RANDOM_SCHEDULES)

    def _play_new(self) -> Iterator[Run]:
        """Without `switch_in`, further schedules also switch at conflicting accesses to memory.

        The others do not, since tracing is slow, and more switches make each one less likely.
        """
        traced = 0 if self.searcher.tracer else int(TRACED_SHARE * self._schedules)
        end, limit = self._stopwatch.end, self.options.time_limit
        for run in self._play_random(self._schedules):
            yield run
            is_late = end and limit and perf_counter() > end - TRACED_SHARE * limit
            if traced and self._has_threads and is_late:
                break
        if traced and self._has_threads:
            self.searcher.trace_accesses()
            yield from self._play_random(traced, aims=True)

    def _play_random(self, remaining: int, aims: bool = False) -> Iterator[Run]:
        """Yields up to `remaining` runs of new scenarios. aims: see `_aim_at_accesses`."""
        fruitless = 0
        scenarios = self.searcher.scenarios
        # Scenarios with web requests are slow, so a test can afford only a few. Every second one
        # therefore has calls that compete.
        with_requests = 0
        while remaining and fruitless < MAX_FRUITLESS_DRAWS:
            if self.graph.stored_edges > MAX_STORED_EDGES:
                self.graph.forget_steps()
            draw = scenarios.draw_competing if with_requests % 2 else scenarios.draw
            scenario = draw(self._rng, self.options.depth)
            # Async actions that block must run in threads at least once. A bit of the scenario's
            # seed asks for that (async_calls.py).
            if scenario and self.searcher.findings.blocking and not self._has_threads:
                scenario = replace(scenario, seed=scenario.seed | IN_THREADS)
            fruitless = 0 if scenario else fruitless + 1
            count = min(remaining, SCHEDULES_PER_SCENARIO)
            runs = self.searcher.play_random(scenario, self._rng, count) if scenario else ()
            for run in islice(self._aim_at_accesses(runs), count) if aims else runs:
                remaining -= 1
                yield run
                if run.order is None:  # it broke a precondition, or met a limit
                    break
            if scenario and run.has_requests:
                with_requests += 1

    def _aim_at_accesses(self, runs: Iterable[Run]) -> Iterator[Run]:
        """Yields the runs, each followed by one that preempts it at an untried access.

        Few schedules are traced, so chance alone would often miss even a simple race.
        """
        for run in runs:
            yield run
            scenario, taken, forced = run.scenario, run.schedule.taken, {}
            actions = frozenset(input.signature for _, input in scenario.calls[scenario.prefix :])
            for choice in run.schedule.options:
                site = find_site_number(choice.point)
                if choice.point in taken:
                    forced[choice.point] = taken[choice.point]
                elif site and choice.others and (site, actions) not in self._preempted:
                    self._preempted.add((site, actions))
                    yield self.searcher.repeat(scenario, forced | {choice.point: choice.others[0]})
                    break

    def _count(self, run: Run) -> None:
        """Adds a run to the statistics, and marks the spec's steps that explain it as covered."""
        calls = run.scenario.calls[run.scenario.prefix :]
        names = sorted(input.signature.name for _, input in calls if input.signature)
        self._pairs |= dict.fromkeys(
            combinations(names, 2), self.searcher.findings.sees_all_accesses
        )
        result = self.result
        result.behaviours += 1
        if run.warnings or run.not_checked:
            result.warnings = list(dict.fromkeys([*result.warnings, *run.warnings]))
            result.add_not_checked(*run.not_checked, warns=True)
        # The searcher has cleared this run's error, so it is neither a pass nor a failure.
        if run.order is None and run.error is None:
            return
        result.schedules += 1
        if run.has_overlap and (sites := list_sites(run.schedule.events)):
            result.overlapping += 1
            self._sites |= sites
        self._has_threads |= run.has_threads
        self._has_delays |= run.schedule.has_delay
        result.lacks_lines = self._has_threads and not self.searcher.tracer
        self._has_parallel_jobs |= run.has_parallel_jobs
        result.switches += run.schedule.switches
        result.steps += len(run.calls)
        evidence = self.player.evidence
        evidence.steps += len(run.calls)
        evidence.observed_steps += run.was_observed
        for call in run.calls.values():
            name = call.input.name
            self._begun.add(name)
            result.aborted_calls += call.is_aborted
            # A call without an end was still waiting when the schedule ended.
            if call.end is None:
                self._waiting[name] += 1
            elif not call.is_aborted:
                self._returned.add(name)
                evidence.results += call.input.signature in self.graph.methods.returning
        # The order is a linked list from its last step backwards. Each link has a `node` of the
        # graph, and the `label` of the step that has led to it.
        link = run.order
        while link and link.previous and link.label:
            if link.label not in link.previous.node.taken:
                self.graph.mark(link.previous.node, link.label)
            link = link.previous

    # a failure

    def _shrink(self, failure: Run, store: FailureStore | None) -> Run:
        """Returns the smallest failure found. It saves one first, in case of an interrupt."""
        self.result.found_with = len(failure.calls)
        _save(failure, store)
        if not self.options.shrink or failure.is_hanging:
            return failure
        seconds = self.options.time_limit or math.inf
        shrinker = ScheduleShrinker(self.searcher, failure, seconds)
        try:
            if shrinker.is_repeatable():
                with stopping_at_interrupt(self.result):
                    shrinker.shrink()
            else:
                self.result.warnings.append(
                    "the same schedule did not fail again: the code depends on something that "
                    "`setup` does not reset, such as a global variable, a thread or the real time"
                )
        finally:
            _save(shrinker.best, store)
        self._stopwatch.end_phase("shrink")
        return shrinker.best

    def _report(self, run: Run) -> None:
        result = self.result
        calls = list(run.calls.values())
        result.provisional = "reject"
        result.inputs = [call.input.text for call in calls]
        result.lanes = describe_events(run.schedule.events)
        result.observes_start = run.scenario.observes_start
        result.failure_switches = run.schedule.switches
        result.warnings += [text for text in run.warnings if text not in result.warnings]
        if run.has_requests and not run.has_overlap:
            result.warnings.append(
                "no requests overlap in this failure; if the code and the spec are right, check "
                "that `setup` resets everything, and that `observe` reads no cached objects"
            )
        if run.has_raised and not self.searcher.is_async and self._needs_no_overlap(run):
            result.warnings.append(NEW_THREADS)
        if run.has_late_work:
            result.warnings.append(LATE_WORK)
        result.failure = self._describe(run)
        write_logs(run.schedule)

    def _needs_no_overlap(self, run: Run) -> bool:
        """Does the failure also occur if the calls are made one after another?

        A scenario makes its first `prefix` calls in that way. A run that hangs is not played again.
        """
        if run.is_hanging or not run.has_overlap:
            return not run.has_overlap
        return self.searcher.fails(replace(run.scenario, prefix=len(run.scenario.calls)))

    def _describe(self, run: Run) -> Failure:
        assert run.error is not None
        calls = list(run.calls.values())
        method = self.graph.methods.locate(calls[-1].input.signature if calls else None)
        return describe_failure(run.error, method, choose_frames(run.schedule.events))

    # no failure

    def _judge_extent(self) -> None:
        """Decides what a pass is worth, and changes `result` accordingly.

        The checks come in this order, and each of the first three ends it:

        1. A limit was met, or time ran out after few schedules: the verdict is `inconclusive`.
        2. `switch_in` names an unknown module, or no calls overlapped: DriverError.
        3. Nothing was compared with the spec: DriverError.
        4. An action never returned, or may have broken a precondition: `inconclusive`.

        Smaller gaps are added to `not_checked` on the way.
        """
        result = self.result
        searcher = self.searcher
        findings = searcher.findings
        result.add_not_checked(*findings.not_checked.values(), *self._list_missing_lines())
        result.extensions = sorted(findings.extensions)
        for kind, where in sorted({(SWITCHES[x.kind], x.where) for x in self._sites}):
            result.switched_at.setdefault(kind, []).append(where)
        self._judge_jobs()
        if findings.limits:
            result.provisional = "inconclusive"
            result.reason = next(iter(findings.limits.values()))
            result.warnings += findings.limits
            # This is the first failure that a limit may have caused. It is shown all the same.
            if run := searcher.excused:
                result.lanes = describe_events(run.schedule.events)
                result.excused = self._describe(run)
                write_logs(run.schedule)
            return
        if result.stopped_by and result.overlapping < FEW_SCHEDULES:
            result.provisional = "inconclusive"
            result.reason = f"has run out of time before calls overlapped in {FEW_SCHEDULES} runs"
            return
        # These are the modules in `switch_in` of which no call has run a line.
        unused = sorted(searcher.tracer.unused if searcher.tracer else ())
        if unknown := [name for name in unused if name not in sys.modules]:
            text = f"{result.driver}: `switch_in` has `{unknown[0]}`, which is no imported module"
            raise DriverError(text, "write its name as in `import`")
        # If all accesses to memory are traced, calls that need no switch are known to be atomic, so
        # it is no gap that they never overlapped.
        is_all_seen = self._has_seen_all_accesses() and (self._has_threads or self._has_delays)
        if not (result.overlapping or is_all_seen):
            raise self._describe_no_overlap()
        self._judge_comparisons()
        if not is_all_seen and all(site.is_unrelated for site in self._sites):
            reason = "threads have switched only at the locks of libraries"
            remedy = "if those are not what you test, name your modules in `switch_in`"
            self._omit(Unchecked.SWITCH, "own_code", reason, remedy)
        for name in sorted(self._begun - self._returned):
            result.provisional = "inconclusive"
            result.reason = f"never finishes a call of `{name}`"
        for name in sorted(searcher.not_waiting):
            result.provisional = "inconclusive"
            result.reason = "differs from the spec where a call may have broken a precondition"
            result.warnings.append(
                f"`{name}` does not wait where the spec disables it. If it has to, list it in "
                "`blocking`; if callers never compete for the guard, in `preconditions`. If the "
                "code refuses such a call, let the spec say so, with `if` or a `result`"
            )
        result.add_not_checked(*self.player.runtime.background.list_doubts())
        result.add_not_checked(*findings.list_unfired_timeouts())
        for name in unused:
            reason = f"`switch_in` has `{name}`, but no call has run a line of it"
            remedy = "name the modules that the calls run"
            result.add_not_checked(
                NotChecked(
                    Unchecked.SWITCH,
                    name,
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.UNUSED,
                    warning=reason,
                )
            )

    def _has_seen_all_accesses(self) -> bool:
        """Has each pair of actions that was in one scenario been there while they were traced?"""
        return self.searcher.findings.sees_all_accesses and all(self._pairs.values())

    def _omit(
        self, kind: Unchecked, subject: str, reason: str, remedy: str, gap: bool = False
    ) -> None:
        self.result.add_not_checked(
            NotChecked(
                kind, subject, reason, remedy, Weight.GAP if gap else Weight.REMARK, Cause.LIMIT
            ),
            warns=True,
        )

    def _list_missing_lines(self) -> list[NotChecked]:
        """Returns an entry for each module that calls have run, but that is not in `switch_in`.

        Without any `switch_in`, there is one entry, "lines", for all. Async code that has used no
        thread gets none.
        """
        subjects = ["lines"] if self.result.lacks_lines else []
        if (tracer := self.searcher.tracer) and self._has_threads:
            modules = sorted(self.searcher.findings.modules)
            subjects = [f"lines:{name}" for name in modules if not tracer.is_traced(name)]
        reason, remedy = "no switches at lines", "`switch_in` names the modules for that"
        return [
            NotChecked(Unchecked.SWITCH, subject, reason, remedy, Weight.REMARK, Cause.UNUSED)
            for subject in subjects
        ]

    def _judge_jobs(self) -> None:
        """Adds a limit if an executor's jobs could overlap, but none had a place to switch at."""
        is_seen = any(x.kind is not Kind.AWAIT and not x.is_unrelated for x in self._sites)
        if self._has_parallel_jobs and not (is_seen or self._has_seen_all_accesses()):
            reason = "hands jobs to several threads, but no job has reached a switch"
            self.searcher.findings.add_limit(reason, "name the modules of the jobs in `switch_in`")

    def _describe_no_overlap(self) -> DriverError:
        hint = "name the code's modules in `switch_in`, or its client library in `clients`"
        cause = "no call has reached a lock, a database or a line at which threads switch"
        if self.searcher.is_async:
            cause, hint = "no call has waited at an `await`", "drive the code without `threads`"
        if not self.result.schedules:
            cause = "the spec has no two calls that different threads may make at once"
            hint = "use a larger instance, or fewer `preconditions`"
        return DriverError(f"{self.result.driver}: no calls could overlap: {cause}", hint)

    def _judge_comparisons(self) -> None:
        """Raises DriverError if nothing was checked, and notes a gap if nothing compared has
        changed.

        All is well if the driver checks itself, if a result was compared, or if a value from its
        `observe` has changed. A call that stayed waiting is also a check, as the spec had to allow
        that.
        """
        result = self.result
        driver = self.graph.methods.driver
        if driver.checks_itself or result.result_count or self.player.observer.changed:
            return
        hint = "let `observe` return what the calls change, or give the actions a `result`"
        if not (result.compared or self._waiting or has_assertions(driver)):
            raise DriverError(f"{result.driver}: nothing was checked", hint)
        if not self._waiting:
            self._omit(
                Unchecked.VARIABLE, "changes", "nothing that is compared has ever changed", hint
            )


def _save(run: Run, store: FailureStore | None) -> None:
    if store:
        scenario = run.scenario
        plan = Plan(scenario.start, scenario.seed, [input for _, input in scenario.calls])
        threads = [thread for thread, _ in scenario.calls]
        switches = list(run.schedule.taken.items())
        store.save(plan, SavedSchedule(threads, scenario.prefix, switches, scenario.observes_start))
