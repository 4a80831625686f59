"""Searches a TLA+ model with machine code, and has the reference evaluator confirm the answer.

Machine code may find a path that ends in a failure. The reference evaluator replays that path, and
decides which property fails, and how. A search without a failure is followed by the check of the
temporal properties, by the audit (audit.py), and by the search for unused parts (vacuity.py).

If the replay does not fail, the two disagree, which is a bug in spectrace. But a model that depends
on chance or on registers (`TLCSet`, `TLCGet`) need not fail again. For that one, NotCompilable
makes the caller search again with the reference evaluator.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack, suppress
from dataclasses import replace
from functools import partial

from spectrace.core.base.deadline import TimeLimitExceeded, limit_replay, seconds_left
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.exits import StopCause
from spectrace.core.base.phases import phase
from spectrace.core.base.stops import STOPS, name_stop, recording_bugs
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.audit import audit_model
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.forking import share_work
from spectrace.core.checking.tla.growth import GrowthWatch, report_growth
from spectrace.core.checking.tla.liveness import check_liveness
from spectrace.core.checking.tla.possibilities import track_witnesses
from spectrace.core.checking.tla.vacuity import start_vacuity_check
from spectrace.core.engines.native.search_runner import mark_untraced
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.tla.heap import TOO_MANY_ATOMS
from spectrace.core.engines.native.tla.run import NotCompilable as NotCompilable
from spectrace.core.engines.native.tla.run import TlaExploration, TlaOutcome
from spectrace.core.engines.native.tla.slowness import describe_slowness
from spectrace.core.engines.results import Progress, Result, Verdict
from spectrace.core.report.tla.trace_specs import MAX_DEEPEST, may_follow_log
from spectrace.core.system.memory import UNLIMITED, address_space_left
from spectrace.core.tla.replay import Behaviour, Failure, Inspector, ReplayError, is_level, rehearse
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.values import State

ORDER_WARNING = "one thread was used: with output or registers, the order of evaluation matters"
NOT_REPEATABLE = "its counterexample depends on registers or chance"
AFTER_EXIT = 'its counterexample may come after `TLCSet("exit", TRUE)`'
ADDRESS_WARNING = "fewer threads were used: each needs 600 MB of what `ulimit -v` allows"


class NativeModelSearch:
    """One native search of a model, and the checks that follow it. `end` is the deadline."""

    def __init__(self, inspector: Inspector, options: SearchOptions, end: float | None) -> None:
        self.inspector = inspector
        self.model = inspector.model
        self.evaluator = inspector.evaluator
        self.options = options
        self.end = end
        # These two tell the caller (search.py) how to go on if the memory was full.
        self.needs_paging = False  # would a second search with its memory in files help?
        self.overflowed: SearchFolder | None = None
        """The folder of a search on disk in which the steps of one state have filled the memory."""

    def run(
        self,
        exploration: TlaExploration,
        checkpoints: SearchFolder | None,
        spill: Callable[[], SearchFolder] | None,
    ) -> TlaConclusion:
        """Searches the model in machine code, and runs the checks that follow.

        exploration: compiles the model, searches it and holds its states. It is closed at the end.
        checkpoints: the folder in which finished levels are saved, or from which they are resumed.
        spill: returns the folder in which the search continues when the memory is full.

        Raises UsageError, AuditError, and NotCompilable if it needs the reference search.
        """
        options = self.options
        exploration.on_actions = options.on_actions
        exploration.depth_first = options.depth_first
        # To archive is to store growing values compactly, which is switched off for a profile.
        exploration.may_archive &= not options.profile
        exploration.times_symmetry = options.profile
        conclusion = TlaConclusion(Result(Verdict.UNKNOWN, generated_states=0))
        cleanup = ExitStack()
        try:
            limits = options.limits
            if self.end is not None:
                limits = replace(limits, time_limit=seconds_left(self.end))
            growth = GrowthWatch(exploration, options.progress)
            progress: Callable[[Progress], None] = growth
            if self.model.looks_ahead and limits.max_depth is None:
                from spectrace.core.engines.native.tla.lookahead import Lookahead

                progress = Lookahead(exploration, progress)
            outcome = exploration.run(limits, options.threads, progress, checkpoints, spill)
            conclusion = self._record(outcome, exploration)
            if not options.reduce:  # whose conclusion refers to another model
                options.kept.conclusion = conclusion
            conclusion.result.advice = describe_slowness(
                exploration.machine, outcome.search.cpu_seconds
            )
            report_growth(conclusion.result, growth.find)
            is_full = conclusion.result.stopped_by == StopCause.MEMORY
            # A `disk_obstacle` is a feature of the model that forbids moving the search to disk.
            self.needs_paging = is_full or exploration.disk_obstacle is not None
            if is_full and exploration.machine.heap.has_too_many_atoms:  # files cannot help
                self.needs_paging = False
                conclusion.result.advice = TOO_MANY_ATOMS
            elif is_full and outcome.resumable:
                self.overflowed = exploration.disk_folder
            finish_vacuity = cleanup.enter_context(start_vacuity_check(exploration, conclusion))
            self._confirm(exploration, outcome, conclusion)
            if options.profile:
                from spectrace.core.engines.native.tla.profiling import measure_profile

                errors = conclusion.result.internal_errors
                with recording_bugs(errors, "profile"), rehearse(self.evaluator):
                    conclusion.result.profile = measure_profile(exploration, conclusion.result)
            finish_vacuity()
        except STOPS as stop:  # while compiling
            conclusion.stop(name_stop(stop))
        except EvaluationError as error:  # in the SYMMETRY, or in a predicate of _POSSIBLE
            conclusion.failure = Failure("error", error=error)
            conclusion.result.stopped_by = StopCause.EVENT
        finally:
            is_stopped = conclusion.result.stopped_by not in (None, StopCause.EVENT)
            if is_stopped and exploration.failing_state is not None and not conclusion.failure:
                name = self._name_failure(exploration.failing_state)
                conclusion.result = mark_untraced(conclusion.result, name)
            cleanup.close()
            exploration.close()
        return conclusion

    def _name_failure(self, state: State) -> str | None:
        """Names what fails in a state or in a step from it, if its path could not be replayed."""
        if not self.inspector.is_repeatable() or any(map(is_level, self.inspector.walk_terms())):
            return "a property"  # the state alone does not show which
        inspector = Inspector(replace(self.model, initial_properties=()), self.evaluator)
        try:
            with limit_replay(self.end), rehearse(self.evaluator):
                failure = inspector.check_last(Behaviour(state, ()))
        except TimeLimitExceeded:
            return "a property"
        if failure is None:
            return None
        if failure.error:
            return "evaluation error"
        return failure.formula.name if failure.formula else "deadlock"

    def _record(self, outcome: TlaOutcome, exploration: TlaExploration) -> TlaConclusion:
        """Converts the counts of the search to a conclusion, and to the statistics of `TLCGet`.

        `outcome.kind` is the kind of failure that the machine code has found, if any.
        """
        search = outcome.search
        fired: Counter[str] = Counter()
        for action, times in zip(self.model.actions, outcome.fired, strict=True):
            fired[action.name] += times
        result = Result(
            Verdict.UNKNOWN if search.stopped_by or outcome.kind else Verdict.HOLDS,
            distinct_states=search.distinct,
            generated_states=outcome.generated,
            transitions=search.transitions,
            depth=search.depth,
            cut=search.cut,
            excluded=search.outside,
            stopped_by=StopCause.EVENT if outcome.kind else search.stopped_by,
            fired=dict(fired),
            seconds={"compile": outcome.compile_seconds, "explore": search.seconds},
            cpu_seconds=search.cpu_seconds,
            peak_memory_bytes=search.peak_memory_bytes,
            bytes_per_state=round(search.bytes_per_state),
            levels=[] if self.options.depth_first else list(outcome.levels),
            depth_first=self.options.depth_first,
        )
        # EVENT means that a failure was found, so any other cause is a limit or a request to stop.
        # `levels` has the number of new states at each depth.
        if result.stopped_by not in (None, StopCause.EVENT) and exploration.search:
            # A forecast would take an unfinished level for a shrinking one.
            del result.levels[max(1, len(exploration.search.finished_levels)) :]
        if result.stopped_by == StopCause.MEMORY and (obstacle := exploration.disk_obstacle):
            result.message = f"{obstacle} needs all states in memory"
        result.threads = search.threads
        if outcome.threads < self.options.threads and not self.options.all_cores:
            is_confined = address_space_left() < UNLIMITED
            result.warnings.append(ADDRESS_WARNING if is_confined else ORDER_WARNING)
        statistics = self.evaluator.statistics
        statistics.generated = outcome.generated
        statistics.distinct = search.distinct
        statistics.initial = outcome.initial_generated
        statistics.diameter = search.depth + 1 if search.distinct else 0
        statistics.distinct_initial = sum(outcome.levels[:1])
        if not exploration.is_sequential:
            # The size of the last level stands for the length of the queue.
            statistics.queue = sum(outcome.levels[-1:]) if result.stopped_by else 0  # at least
        threads = search.threads if self.options.all_cores else outcome.threads
        return TlaConclusion(result, threads=threads)

    def _confirm(
        self, exploration: TlaExploration, outcome: TlaOutcome, conclusion: TlaConclusion
    ) -> None:
        """Replays a counterexample; or else checks the temporal properties, and audits `holds`.

        The results go into `conclusion`. Each check may end `conclusion.holds`, by a failure or a
        limit, and the later ones are then skipped.
        """
        # A sequential search stores each successor at once, on one thread. Any other may have gone
        # on after the spec's request to exit.
        has_exited = self.evaluator.context.exit_requested and not exploration.is_sequential
        if outcome.kind and has_exited and self.inspector.is_repeatable():
            raise NotCompilable(AFTER_EXIT)
        if outcome.kind:
            with conclusion.catch_limits():  # no limit hides what has been found
                conclusion.failure = self._replay(outcome, exploration.is_sequential)
        # The searched model differs if it was stripped of the constraints that count how often the
        # predicates of `_POSSIBLE` are true. They are run on witnesses instead (possibilities.py).
        if conclusion.holds and exploration.model is not self.model:
            with conclusion.catch_limits():
                track_witnesses(self.evaluator, exploration, conclusion.threads)
        # For a spec that validates a log, the deepest states show how far the log was followed.
        if conclusion.holds and may_follow_log(self.model):
            with recording_bugs(conclusion.result.internal_errors, "hint"):
                conclusion.deepest = exploration.list_deepest(MAX_DEEPEST)
        # Temporal properties cannot be checked on a `serialised_search`, whose values are on disk.
        # A model that has some gets such a search only with --ray, which uses several machines.
        if conclusion.holds and self.model.temporal_properties and exploration.serialised_search:
            name = self.model.temporal_properties[0].name
            conclusion.stop(StopCause.MEMORY)
            conclusion.result.message = f"{name} needs all states on one machine, without --ray"
        elif conclusion.holds and self.options.audit and self.inspector.is_repeatable():
            self._check_and_audit(exploration, conclusion, self.options.audit)
        elif conclusion.holds or (
            conclusion.result.stopped_by == StopCause.EXIT and not self.model.symmetry
        ):
            check_liveness(self.evaluator, exploration, conclusion, self.options, self.end)

    def _check_and_audit(
        self, exploration: TlaExploration, conclusion: TlaConclusion, budget: Budget
    ) -> None:
        """Checks the temporal properties, and audits `holds`, perhaps at the same time.

        Temporal properties that hold leave the result as it is, so the audit can begin with it.
        """
        result, limits = conclusion.result, self.options.limits
        audit = partial(audit_model, self.inspector, exploration, result, budget, limits)
        with share_work(exploration, audit, bool(self.model.temporal_properties)) as finish_audit:
            check_liveness(self.evaluator, exploration, conclusion, self.options, self.end)
            if conclusion.holds:
                errors = result.internal_errors
                with conclusion.catch_limits(), recording_bugs(errors, "audit"), phase("audit"):
                    conclusion.result = finish_audit()

    @phase("replay")
    def _replay(self, outcome: TlaOutcome, is_sequential: bool) -> Failure:
        """Replays the states of the search's failure, and returns what the reference finds there.

        Raises Disagreement if that is nothing, or NotCompilable if the model is not repeatable.
        Raises TimeLimitExceeded.
        """
        try:
            with rehearse(self.evaluator):
                with limit_replay(self.end):
                    failure = self.inspector.find_failure(outcome.states)
                if self.inspector.is_repeatable():
                    with suppress(TimeLimitExceeded), limit_replay(self.end):
                        failure = self.inspector.find_first(failure)
            # The replay reads the statistics of the search's end, so a spec that uses them may fail
            # for another reason than it did in the search.
            is_other = failure.kind != outcome.kind
            if is_other and is_sequential and not self.inspector.is_repeatable():
                raise ReplayError("it may fail only with the statistics of the end")
            return failure
        except ReplayError as error:
            if not self.inspector.is_repeatable():
                raise NotCompilable(NOT_REPEATABLE) from None
            raise Disagreement(f"the search has found a counterexample, but {error}") from None
