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
    """The swarm walks of a model. Call `run` once. The reference evaluator confirms nothing here.

    evaluator: it must have no SYMMETRY.
    liveness: the walks are paused for it when it is due.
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
        self._remark = ""
        self.memory = options.limits.max_memory or min(
            HEAP_BYTES * pace.threads, available_memory() // 2
        )
        self.sample: list[State] = []
        """The states of one long walk."""
        self._space: TlaSpace  # `run` makes it

    @with_deep_stack
    def run(self, on_draft: Callable[[list[State]], None] | None = None) -> list[State] | None:
        """Walks, and returns the states up to a failure, or None if there is none.

        `Inspector.find_failure` can tell from them what fails. They are empty if the initial
        predicate does.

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
            if self.result.swarm:
                self.result.swarm = replace(self.result.swarm, found_steps=path.steps)
            with rehearse(self.evaluator):
                return self._minimise(path, on_draft or (lambda _: None))

    @with_deep_stack
    def shorten(self, states: list[State], fails_in_step: bool) -> list[State]:
        """Minimises a counterexample that other walks have found. Call it in place of `run`."""
        with rehearse(self.evaluator):
            self._compile()
            if self._space.has_initial_failure:
                return []
            # For a failing step, the path ends in the state before it.
            status = swarm_fields.STEP if fails_in_step else swarm_fields.PREDICATE
            rows = self._space.encode(states[:-1] if fails_in_step else states)
            return self._minimise(FailingPath(rows, status, 0), lambda _: None)

    def take_unchecked(self) -> Behaviour | None:
        """The next walk whose liveness was not checked, if there is one. It names no actions."""
        if self._taken >= self.hunt.tally.walks:
            return None
        self._taken += 1
        initial, *others = self._repeat_walk(self._taken - 1)
        return Behaviour(initial, tuple(map(Step, others)))

    @with_deep_stack
    def _repeat_walk(self, number: int) -> list[State]:
        """The states of a walk. They may differ from the first time, as it cannot restart now."""
        with rehearse(self.evaluator):
            if self._is_crowded():
                self._space = TlaSpace(
                    self.model, self.evaluator, self.memory, self.hunt.pace.threads
                )
            self._space.release()
            walker = Walker(self._space, self.hunt.settings, self.hunt.pace.halt.cell)
            walker.begin_run(number)
            walker.continue_run(number + 1)
            rows = walker.retrace()
            self._space.machine.raise_error()
            assert rows is not None
            return self._space.decode(rows)

    def _compile(self) -> None:
        with enforce_deadline(self.hunt.pace.end):
            self._space = TlaSpace(self.model, self.evaluator, self.memory, self.hunt.pace.threads)

    def _is_crowded(self) -> bool:
        """Is the heap full, or would a new space free more than half of the allowed memory?"""
        machine = self._space.machine
        freeable = machine.used_bytes - machine.heap.atom_bytes
        return self._space.is_full or freeable > self.memory // 2

    def _search(self) -> FailingPath | None:
        """Hunts until a walk fails or the walks end, with pauses for liveness and for new
        spaces."""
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
            # The space has halted the walks, as it does when its heap is full.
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
        hunt = self.hunt
        self.result = hunt.tally.describe(self.result, self._space.actions, self.options.seed)
        assert self.result.swarm
        self.result.swarm = replace(self.result.swarm, remark=self._remark)
        if hunt.deepest is not None and len(hunt.deepest) > len(self.sample):
            self.sample = self._space.decode(hunt.deepest)

    def _minimise(self, path: FailingPath, on_draft: Callable[[list[State]], None]) -> list[State]:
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
            return min(repeated, shortest, key=len) if self.hunt.stopped_by else repeated
        return shortest
