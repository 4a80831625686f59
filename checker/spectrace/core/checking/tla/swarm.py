"""Swarm walks through a TLA+ model, and the minimisation of counterexamples.

A *swarm* is a set of random walks that vary their weights and restart from states with new
coverage. `simulate --swarm` uses it, and so does `check` beside a long search.
engines/native/swarm/ has the method. A `Hunt` takes the walks in *runs*, which share nothing. A
*space* is the compiled model together with its heap of values, and a state is a *row* of ids of
values in that heap.

That heap only grows, and walks keep finding new values. So when it is full, the space is replaced
by a new one, and the hunt continues with its first unfinished run. If not one run has finished in a
space, the threads are halved. A run that is too large even for one thread is skipped, and the
result says so. A row of ids means nothing in another space, so a path is moved there as decoded
states.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from spectrace.core.base.deadline import MemoryLimitExceeded, enforce_deadline
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.walk_options import NO_START, WalkOptions
from spectrace.core.engines.native.kernels.walks import swarm_fields
from spectrace.core.engines.native.swarm.crew import Pace
from spectrace.core.engines.native.swarm.shortening import FailingPath
from spectrace.core.engines.native.swarm.tla import TlaSpace
from spectrace.core.engines.native.swarm.walker import Walker
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.system.memory import available_memory
from spectrace.core.tla.replay import Behaviour, rehearse
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.core.checking.tla.early_liveness import WalkLiveness

HEAP_BYTES = 1 << 29  # for each thread; when the values fill them, the walks go on with new ones
CUT_REMARK = "some walks were left out because their values did not fit into the memory"


class ModelSwarm:
    """The swarm walks of a model. Call `run` once.

    The walks run as machine code. Their failure is not confirmed here by the reference evaluator,
    the interpreter in Python.

    evaluator: it must have no SYMMETRY.
    pace: the number of threads, the time limit (`end`), and the flag that Ctrl-C sets (`halt`).
    liveness: checks finished walks for temporal properties. The hunt pauses whenever it is due.
    """

    def __init__(
        self,
        model: Model,
        evaluator: Evaluator,
        options: WalkOptions,
        pace: Pace,
        liveness: WalkLiveness | None = None,
    ) -> None:
        self.model = model
        self.evaluator = evaluator
        self.options = options
        self.hunt = options.make_hunt(pace)
        self.result = Result(Verdict.UNKNOWN, exhaustive=False)
        """The statistics of the walks."""
        self._liveness = liveness
        self._taken = 0  # the walks that were passed to `liveness`
        self._remark = ""  # CUT_REMARK, once a run has been skipped
        # The bytes that one space may use.
        self.memory = options.limits.max_memory or min(
            HEAP_BYTES * pace.threads, available_memory() // 2
        )
        self.sample: list[State] = []
        """The states of one long walk."""
        self._space: TlaSpace  # `run` makes it

    @with_deep_stack
    def run(self, on_draft: Callable[[list[State]], None] | None = None) -> list[State] | None:
        """Walks, and returns the minimised states up to a failure, or None if no walk fails.

        The states do not say what fails; `Inspector.find_failure` finds that out from them. The
        list is empty if the initial predicate fails. If `liveness` finds a violation, it keeps that
        itself, and the result is None.

        on_draft: gets the states before they are fully minimised.

        Raises NotCompilable, TimeLimitExceeded, MemoryLimitExceeded.
        """
        with self.evaluator.session():
            self._compile()
            if self._space.has_initial_failure:
                return []
            if not len(self._space.initial):
                self.result.message = NO_START
                return None
            self.evaluator.statistics.distinct_initial = len(self._space.initial)
            path = self._search()
            if path is None:
                self.result.stopped_by = self.hunt.stopped_by
                return None
            # The statistics tell how long the path was before it was minimised.
            if self.result.swarm:
                self.result.swarm = replace(self.result.swarm, found_steps=path.steps)
            with rehearse(self.evaluator):  # within it, the spec prints nothing and writes no files
                return self._minimise(path, on_draft or (lambda _: None))

    @with_deep_stack
    def shorten(self, states: list[State], fails_in_step: bool) -> list[State]:
        """Minimises a counterexample that other walks have found. Call it in place of `run`."""
        with rehearse(self.evaluator):
            self._compile()
            if self._space.has_initial_failure:
                return []
            # For a failing step, the path ends in the state before it. The 0 below is a placeholder
            # for the number of the predicate or step property that fails.
            status = swarm_fields.STEP if fails_in_step else swarm_fields.PREDICATE
            rows = self._space.encode(states[:-1] if fails_in_step else states)
            return self._minimise(FailingPath(rows, status, 0), lambda _: None)

    def take_unchecked(self) -> Behaviour | None:
        """Returns the next walk that `liveness` has not had yet, or None. Its steps name no
        actions."""
        if self._taken >= self.hunt.tally.walks:
            return None
        self._taken += 1
        initial, *others = self._repeat_walk(self._taken - 1)
        return Behaviour(initial, tuple(map(Step, others)))

    @with_deep_stack
    def _repeat_walk(self, number: int) -> list[State]:
        """Takes the walk with this number again, as a run of its own, and returns its states.

        They may differ from the first time, since no earlier walk of the run has left a state to
        restart from.
        """
        with rehearse(self.evaluator):
            if self._is_crowded():
                self._space = TlaSpace(
                    self.model, self.evaluator, self.memory, self.hunt.pace.threads
                )
            self._space.release()  # gives back the working memory that earlier walkers borrowed
            walker = Walker(self._space, self.hunt.settings, self.hunt.pace.halt.cell)
            walker.begin_run(number)
            walker.continue_run(number + 1)
            rows = walker.retrace()  # None if the walk was halted
            self._space.machine.raise_error()
            assert rows is not None
            return self._space.decode(rows)

    def _compile(self) -> None:
        """Replaces the space by a new one, within the time limit."""
        with enforce_deadline(self.hunt.pace.end):
            self._space = TlaSpace(self.model, self.evaluator, self.memory, self.hunt.pace.threads)

    def _is_crowded(self) -> bool:
        """Is the heap full, or would a new space free more than half of the allowed memory?

        Strings and big numbers (`atom_bytes`) are not counted as freed.
        """
        machine = self._space.machine
        freeable = machine.used_bytes - machine.heap.atom_bytes
        return self._space.is_full or freeable > self.memory // 2

    def _search(self) -> FailingPath | None:
        """Returns the path of the first walk that fails, or None if the walks end without one.

        Each call of `hunt.search` goes on with the first unfinished run, and ends in one of three
        ways:

        - It pauses for `liveness`. The loop goes on unless that finds a violation or is
          interrupted.
        - The hunt is over: a walk fails, no more are wanted, or time or Ctrl-C stops it
          (`stopped_by`).
        - The space halts the walks (`is_halted`). The loop goes on in a new space.
        """
        hunt = self.hunt
        liveness = self._liveness
        while True:
            first = hunt.finished_runs
            path = hunt.search(self._space, liveness.is_due if liveness else None)
            self._record()
            if liveness and hunt.is_paused and not hunt.stopped_by:
                if liveness.pause(self.take_unchecked):
                    return None
                if self._is_crowded():
                    self._compile()
                continue
            if path or hunt.stopped_by or not hunt.is_halted:
                return path
            # The space has halted the walks. `raise_error` raises the reason: MemoryLimitExceeded
            # for a full heap, or an error from a callback into Python, which is passed on.
            try:
                self._space.machine.raise_error()
            except MemoryLimitExceeded:
                is_stuck = hunt.finished_runs == first
                if is_stuck and hunt.pace.threads == 1:
                    hunt.skip_cut_run()
                    self._remark = CUT_REMARK
                if is_stuck:  # several runs at once were too large
                    hunt.pace = replace(hunt.pace, threads=max(1, hunt.pace.threads // 2))
            self._compile()

    def _record(self) -> None:
        """Updates `result` and `sample`. The hunt's rows must still be those of the current
        space."""
        hunt = self.hunt
        self.result = hunt.tally.describe(self.result, self._space.actions, self.options.seed)
        assert self.result.swarm
        self.result.swarm = replace(self.result.swarm, remark=self._remark)
        if hunt.deepest is not None and len(hunt.deepest) > len(self.sample):
            self.sample = self._space.decode(hunt.deepest)

    def _minimise(self, path: FailingPath, on_draft: Callable[[list[State]], None]) -> list[State]:
        """Returns the states of a failing path, shortened as far as time and Ctrl-C allow.

        `path` has rows of the current space, which this method may replace.
        """
        states = self._space.decode(path.rows)
        if self.hunt.stopped_by:
            return states

        def minimise_in(space: TlaSpace) -> list[State]:
            encoded = replace(path, rows=space.encode(states))
            best = self.hunt.minimise(
                space, encoded, lambda draft: on_draft(space.decode(draft.rows))
            )
            return space.decode(best.rows)

        if self._is_crowded():
            self._space = TlaSpace(self.model, self.evaluator, self.memory, self.hunt.pace.threads)
        shortest = minimise_in(self._space)
        if self._space.is_full and not self.hunt.stopped_by:
            # How far the minimisation got depends on what other threads and earlier walks had put
            # into the heap. So it is repeated in an empty one, with one thread.
            self.hunt.pace = replace(self.hunt.pace, threads=1)
            self._space = TlaSpace(self.model, self.evaluator, self.memory, 1)
            repeated = minimise_in(self._space)
            # Only a repetition that was cut short is compared with the first attempt.
            return min(repeated, shortest, key=len) if self.hunt.stopped_by else repeated
        return shortest
