"""The main loop of `spectrace.race`: searches systematically, and says what a pass left out.

`race` runs the user's calls concurrently, without a spec. A schedule is one such run, with given
switches between the threads. It is judged by the user's invariant, or else by comparing its results
and observed state with those of the orders, in which the calls are made one at a time.

Most races need only one or two preemptions (switches away from a thread that could go on). So the
schedules are played by iterative preemption bounding, with one more preemption at each `level`, and
the rest of the budget goes to random ones. A pass can then state a bound: no schedule with at most
so many preemptions fails.

That bound holds only if threads can switch at every conflict, where two of them touch the same
thing and one writes it. Conflicts are found in schedules whose accesses are recorded, which is
slow and not always done. The result says so if a schedule within the bound was not.

The base class in ../runner.py replays saved failures, shrinks and reports.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.runtime import perf_counter
from spectrace.drivers.errors import DriverError
from spectrace.drivers.result import shorten_path
from spectrace.drivers.runner import stopping_at_interrupt
from spectrace.races.async_calls import IN_THREADS
from spectrace.races.playing import Run
from spectrace.races.runner import ConcurrentRunner
from spectrace.races.scenarios import Scenario
from spectrace.races.schedules import Point
from spectrace.races.specless.causes import find_cause
from spectrace.races.specless.orders import OrderSearcher
from spectrace.races.specless.rehearsal import rehearse
from spectrace.races.specless.result import RaceResult
from spectrace.races.specless.values import Raised
from spectrace.races.systematic import SystematicSearch
from spectrace.races.tasks import uncontrolled

FIRST_ERROR_STATUS = 400
SYSTEMATIC_LEVELS = 2  # a later one is searched only while it seems to fit into the budget
PROGRESS_SECONDS = 10.0


def print_progress(line: str) -> None:
    print(line, file=sys.stderr, flush=True)


class RaceRunner(ConcurrentRunner):
    """Plays the schedules of one test, and fills in its `result`.

    The base class calls `_prepare` once, `_count` for each run that `_play_new` yields, and then
    `_report` for a failure or the `_judge` methods for a pass. These note by `_omit` what was not
    checked, with a reason and a remedy. `_schedules` is the budget of schedules.

    The `searcher` plays one schedule and judges it. Its `subject` has the user's functions and what
    was seen of them, and its `tracer` records the accesses to memory.
    """

    searcher: OrderSearcher
    result: RaceResult
    result_class = RaceResult
    progress: Callable[[str], object]
    is_strict = False  # a strict pass needs all schedules with one preemption, and their conflicts
    _is_repeatable = True
    _unrecorded_level = 0  # the lowest level with a schedule that was not recorded; 0 if none

    def _prepare(self) -> None:
        self._reported_at = perf_counter()
        self.searcher.tracer.report_progress = self._report_progress
        rehearse(self.searcher)

    def _play_new(self) -> Iterator[Run]:
        """Yields the systematic schedules, and then random ones unless the search was complete.

        The claims in `result` are updated before each yield, since the caller may stop at any run.
        """
        result, remaining = self.result, self._schedules
        result.saved_schedules = result.behaviours  # all runs so far have replayed saved failures
        scenario = self.searcher.scenarios.draw(self._rng, 0)
        # The bit IN_THREADS of the seed would run async calls that block in their callers' threads.
        # It is cleared, so that they begin on their loop. The search adds that variant if they
        # block.
        scenario = replace(scenario, seed=scenario.seed & ~IN_THREADS)
        search = SystematicSearch(self.searcher, scenario, remaining)
        is_finished = False
        uses_random = False  # if the calls use `random`, other seeds may take other paths
        while remaining and (level := search.next_level):
            if level > SYSTEMATIC_LEVELS and search.pending > remaining:
                break
            tracer = self.searcher.tracer
            with tracer.recording_all(self.is_strict and level == 1 and tracer.is_needed):
                run = search.play_next()
            remaining -= 1
            uses_random = uses_random or run.has_drawn
            result.levels = search.levels
            unfinished = search.find_unfinished()
            # The bound is the last complete level, or None until level 1 is complete. `unfinished`
            # is the first level with an untried schedule, or None if there is none. `levels` is
            # indexed from 0, so its last level is then the bound.
            result.preemption_bound = (unfinished or len(search.levels)) - 1 or None
            is_finished = not (unfinished or uses_random or run.error)
            if self._lacks_recording():
                self._unrecorded_level = min(level, self._unrecorded_level or level)
            # A schedule that was not recorded matters only if its level is within the bound.
            result.has_all_conflicts = (
                not 0 < self._unrecorded_level <= (result.preemption_bound or 0)
            )
            result.exhaustive = is_finished and result.has_all_conflicts
            self._is_repeatable = search.is_repeatable
            yield run
        for run in self._play_random(0 if is_finished else remaining):
            result.random_schedules += 1
            yield run

    def _lacks_recording(self) -> bool:
        """Could the latest schedule have had a new conflict that went unnoticed?

        This applies only if the tracer is not limited to some modules (`sees_all`), and the calls
        use threads (`is_needed`). Tasks of one event loop switch only where they wait.
        """
        tracer = self.searcher.tracer
        return tracer.sees_all and tracer.is_needed and not tracer.recording

    def _count(self, run: Run) -> None:
        super()._count(run)
        self.result.unrecorded += self._lacks_recording()
        self._report_progress()

    @uncontrolled()
    def _report_progress(self) -> None:
        result = self.result
        if perf_counter() - self._reported_at >= PROGRESS_SECONDS:
            self._reported_at = perf_counter()
            played = result.behaviours - result.saved_schedules
            count = f"{played:,} of at most {self._schedules:,} schedules"
            stage = f"tried {result.describe_bound()}" if result.levels else "tracing the calls"
            self.progress(f"{result.title}: {count}; {stage}")

    def _report(self, run: Run) -> None:
        """Reports a failure, and looks for the conflicting accesses that have caused it."""
        super()._report(run)
        if run.is_hanging or not run.schedule.switches:
            return
        # The failure stands, whatever becomes of the schedules that only look for its cause.
        with suppress(DriverError, TimeoutError), stopping_at_interrupt(self.result):
            self.result.cause = find_cause(run, self._replay)

    def _replay(self, scenario: Scenario, forced: Mapping[Point, int]) -> Run:
        """Raises TimeoutError after the time limit, or if the run has no verdict, as in a hang."""
        if self._stopwatch.has_run_out():
            raise TimeoutError
        run = self.searcher.repeat_recorded(scenario, forced)
        if run.is_hanging or not (run.error or run.order):
            raise TimeoutError
        return run

    def _judge_extent(self) -> None:
        """Adds to the judgement of a pass the gaps in the search of schedules."""
        super()._judge_extent()
        self.result.exhaustive &= all(self.searcher.findings.timeouts.values())
        self.result.exhaustive &= not self.searcher.findings.has_omitted_parts
        subject = self.searcher.subject
        cancelled = [subject.calls[position] for position in subject.cancelled]
        for position in sorted(subject.cancellable):
            if subject.calls[position] not in cancelled:
                reason = f"`{subject.names[position]}` was cancelled in no schedule"
                remedy = "it has to be async and to wait; if it does, raise `schedules`"
                self._omit(Unchecked.SWITCH, "cancel", reason, remedy)
                break
        for position in sorted(subject.swallowing):
            name = subject.names[position]
            reason = f"`{name}` swallows its cancellation and waits again, so no timeout can end it"
            self._omit(Unchecked.SWITCH, f"cancel:{name}", reason, "let `CancelledError` pass")
        if not self.result.has_all_conflicts:
            reason = "not all schedules were recorded, so the bound covers only the known conflicts"
            remedy = "pass `strict=True`, which records all with one preemption"
            # `strict` would also pass if the later levels had not been tried at all.
            weight = Weight.NOTE if self._unrecorded_level > 1 else Weight.REMARK
            entry = NotChecked(Unchecked.SWITCH, "conflicts", reason, remedy, weight, Cause.LIMIT)
            self.result.add_not_checked(entry, warns=not entry.is_excused)
        if place := self.searcher.tracer.large_value:
            reason = f"native code at {shorten_path(place.file)}:{place.line} gets a value "
            reason += "with too many parts to find all its conflicts"
            self._omit(Unchecked.SWITCH, "large_values", reason, "test with less data")
        if self.result.preemption_bound is None and self.result.provisional == "accept":
            remedy = "raise `time_limit`" if self.result.stopped_by else "raise `schedules`"
            remedy += ", or make the calls shorter"
            if not self._is_repeatable:
                remedy = (
                    "the calls vary between equal schedules, so let `setup` reset what they use"
                )
            reason = f"only {self.result.describe_bound()} were tried"
            self._omit(Unchecked.ORDER, "schedules", reason, remedy, gap=True)

    def _judge_changes(self) -> None:
        """Notes if `observe` always gives the same state, so that checking it shows little."""
        if self.searcher.subject.observe and self.searcher.has_constant_state():
            reason = "the observed state has never differed from that after `setup`"
            remedy = "let `observe` return what the calls change"
            self._omit(Unchecked.VARIABLE, "changes", reason, remedy)

    def _judge_comparisons(self) -> None:
        """Notes each reason why the comparisons may have been too weak to show a race."""
        result, subject = self.result, self.searcher.subject
        if names := sorted({subject.names[i] for i in subject.unawaited}):
            reason = f"`{names[0]}` is not async, so it runs on the event loop without a switch"
            remedy = "if it has a thread in production, call it with `asyncio.to_thread`"
            self._omit(Unchecked.SWITCH, "plain_calls", reason, remedy)
        for position, status in subject.statuses.items():
            if status >= FIRST_ERROR_STATUS:
                reason = f"`{subject.names[position]}` always gets an error response: {status}"
                remedy = "correct the request, or if that is intended, return its `status_code`"
                self._omit(Unchecked.RESULT, "error_status", reason, remedy)
                break
        for name in sorted(set(subject.names) - subject.returned):
            result.provisional = "inconclusive"
            result.reason = f"has never seen `{name}` return"
        for name in sorted(subject.varying):
            reason = "`==` ignores it, and it differs between equal runs"
            self._omit(Unchecked.FIELD, name, reason, "return only the fields that matter")
        if subject.invariant:
            self._judge_changes()
            return
        # `outcomes` is keyed by the positions of a set of calls, here of all. Its value has the
        # results and the final state of each order of them.
        outcomes = self.searcher.outcomes[tuple(range(len(subject.calls)))].values()
        results = [x for outcome in outcomes for x in outcome.results.values()]
        result.orders = len(outcomes)
        result.raised = list(dict.fromkeys(x.text for x in results if isinstance(x, Raised)))
        result.result_count = result.steps - result.aborted_calls
        if any(outcome.state is not None for outcome in outcomes):
            result.compared = ["the state"]
            self._judge_changes()
        elif subject.observe or not self.searcher.has_varying_results():
            blank = "`observe` returns None" if subject.observe else "each call has one result only"
            remedy = "pass `observe`, a function that returns what the calls change"
            self._omit(Unchecked.VARIABLE, "state", f"{blank}, and no state was compared", remedy)

    def _describe_no_overlap(self) -> DriverError:
        if self.result.preemption_bound is None and self._is_repeatable:  # as with `cancel`
            tried = self.result.describe_bound()
            return DriverError(f"race: no calls have overlapped in {tried}", "raise `schedules`")
        error = super()._describe_no_overlap()
        if self.searcher.is_async:
            error.hint = (
                "one of the functions is async, so all run on one event loop; for threads, pass "
                "only plain ones, or make the calls with `asyncio.to_thread`"
            )
        return error
