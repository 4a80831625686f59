"""Shortens the counterexamples of random walks, which are full of steps that do not matter.

The local search itself is machine code (../kernels/walks/swarm_shorten.py). It drops, moves or
replaces some steps, imitates the others, and accepts a path that still fails in no more steps. This
module gives it buffers, runs several searches in the threads of a `Crew`, and decides when to give
up. A search ends when it has taken `patience` times the squared length of the path in steps without
a gain.

Budgets are counted in steps and not in seconds, so the result depends only on the seed, unless the
crew runs out of time.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.walks import swarm_fields as f
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.swarm.crew import Crew
from spectrace.core.engines.native.swarm.space import Rows
from spectrace.core.engines.native.swarm.walker import Walker

KERNELS = get_kernels("walks/swarm_shorten")
ATTEMPTS = 2  # independent local searches in each round
MAX_ROUNDS = 4
# An attempt ends after this many steps without a gain, times the squared length.
FIRST_PATIENCE = 8
PATIENCE = 30
SLICE_STEPS = 2_000
PATIENT_LENGTH = 100  # longer paths get no more patience


@dataclass(frozen=True)
class FailingPath:
    """A path from an initial state to a state that fails, or that has a step which does."""

    rows: Rows
    """The packed states."""
    status: int
    """The kind of failure, as in ../kernels/walks/swarm_fields.py."""
    which: int
    """The predicate, error site or step property."""

    @property
    def is_overflow(self) -> bool:
        return self.status in (f.OVERFLOWING_STEP, f.OVERFLOWING_PREDICATE)

    @property
    def steps(self) -> int:
        return len(self.rows) - 1 + (self.status == f.STEP)


class Shortener:
    """One local search, which runs in the buffers of a thread's walker (walker.py).

    `records` has the current path: for each step its action, its changes and the state after it.
    The kernels shorten it in place, and keep its length in `walker.q`, the array of their
    arguments. They raise nothing, but return a status.
    """

    def __init__(self, walker: Walker, rows: Rows, seed: int) -> None:
        self.walker = walker
        self.records = np.zeros((len(rows) + 1, f.RECORD_ROW + walker.space.words), np.uint64)
        self.records[: len(rows), f.RECORD_ROW :] = rows
        walker.set(walker.space.get_functions())
        walker.allocate(
            {f.TRIAL: self.records.size, f.PLAN: len(rows), f.SKETCHES: 2 * f.MAX_GROUPS}
        )
        walker.set({f.PATH: self.records, f.LENGTH: len(rows) - 1, f.RANDOM: seed})
        walker.set({f.UNREACHED: 0, f.MAX_LEAST: 0})  # no `reachable` property is evaluated

    @property
    def length(self) -> int:
        return int(self.walker.q[f.LENGTH])

    def run(self, crew: Crew, patience: int) -> FailingPath | None:
        """Returns the shortest failing path that the search finds, or None if it was halted."""
        # This fills in the action and the changes of each record, which has only its state so far.
        self._call("label_path")
        idle_steps = 0
        while idle_steps < patience * min(self.length, PATIENT_LENGTH) ** 2 and crew.may_continue():
            length = self.length
            if self._call("shorten", SLICE_STEPS) == f.HALTED:
                return None
            idle_steps = 0 if self.length < length else idle_steps + SLICE_STEPS
        rows = self.records[: self.length + 1, f.RECORD_ROW :].copy()
        status = self._call("examine", address_of(rows[-1]))
        # The statuses from PREDICATE on are failures of the spec.
        if status < f.PREDICATE:
            return None
        return FailingPath(rows, status, int(self.walker.q[f.WHICH]))

    def _call(self, kernel: str, *arguments: int) -> int:
        """Calls a kernel. If the successors do not fit, undoes the call and retries with more room.

        The result is thus the same as if they had fitted at once.
        """
        walker = self.walker
        records = self.records.copy()
        fields = {f.LENGTH: self.length, f.RANDOM: int(walker.q[f.RANDOM])}
        while (status := getattr(KERNELS, kernel)(walker.q, *arguments)) == f.BUFFER_FULL:
            walker.enlarge()
            walker.set(fields)
            self.records[:] = records
        return int(status)


def shorten(
    crew: Crew, paths: Sequence[FailingPath], patience: int = FIRST_PATIENCE
) -> list[FailingPath]:
    """Runs one local search from each path. A path whose search is halted is returned as it is."""

    def attempt(walker: Walker, task: tuple[int, FailingPath]) -> FailingPath:
        number, path = task
        shortened = Shortener(walker, path.rows, number).run(crew, patience)
        return shortened if shortened and shortened.steps <= path.steps else path

    return list(crew.map(attempt, enumerate(paths)))


def shorten_thoroughly(crew: Crew, path: FailingPath) -> FailingPath:
    """Repeats local searches from the best path until they gain nothing."""
    for _ in range(MAX_ROUNDS):
        best = min(shorten(crew, [path] * ATTEMPTS, PATIENCE), key=lambda other: other.steps)
        has_gained = best.steps < path.steps
        path = best
        if not has_gained:
            break
    return path
