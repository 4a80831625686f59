"""Takes the random walks of a TLA+ simulation with machine code, in several threads.

With 3 threads, the first takes the walks 0, 3, 6 and so on. Each thread has a *walker* (walker.py)
with its own registers for `TLCSet`, like a worker of TLC. A walk depends only on the seed, its
number and these registers. So no walk is stored, and the failure with the least number is the same
whichever thread is faster.

The threads run in *rounds*. At the start of each, a *checkpoint* saves their registers, and
`repeat` starts from one to give the states of a walk. Nothing here is confirmed: the caller has the
reference evaluator in Python follow that walk (core/checking/tla/native_walks.py).

An *instance* is an action with values for its bound names, such as `Send(n1)`. A step tries
instances in random order until one has a successor. The values of all walks fill a shared heap, so
the walkers pause now and then for it to be emptied.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import wait
from dataclasses import dataclass, replace
from typing import Any

import numpy as np

from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.stops import STOPS
from spectrace.core.base.threads import start_pool
from spectrace.core.engines.native.kernels.heap import heap_fields, register_fields
from spectrace.core.engines.native.kernels.walks import tla_fields as fields
from spectrace.core.engines.native.searching.halt import HaltFlag
from spectrace.core.engines.native.tla.linker import WALKS
from spectrace.core.engines.native.tla.walker import STATISTIC, Checkpoint, Walker, WalkMachine
from spectrace.core.system.clocks import perf_counter
from spectrace.core.tla.replay import ReplayError, rehearse
from spectrace.core.tla.semantics.sampling import Instance
from spectrace.core.tla.semantics.values import State, Value

MAX_INITIAL = 1 << 20  # states that are listed
GARBAGE_BYTES = 1 << 24  # for each thread, between two collections
ROUND_SECONDS = 0.4  # about this often, all threads are between two walks
POLL_SECONDS = 0.05


class TooWide(Exception):
    """An instance has too many successors to list, or the model too many initial states."""


@dataclass(frozen=True)
class Move:
    """One step of a walk: the instances that were tried, and the state that was reached.

    Each instance comes with the state of the spec's random generator before it. `state` is None if
    the step has failed. The first move of a walk leads to its initial state.
    """

    attempts: list[tuple[Instance, int]]
    state: State | None


class Simulator:
    """Runs the walkers of one simulation: one for each thread, and an extra one for `repeat`.

    Call `prepare` once, then `run_round` as often as wanted, and `repeat` to see a walk.

    A walker's array `q` has the fields that it shares with the machine code of the walks
    (../kernels/walks/tla_fields.py), and its `bank` has its registers. The kernel `WALKS.advance`
    takes the walker's walks with numbers below the field END. It returns early with an *outcome*:

        PAUSED     the heap exceeds the field MAX_HEAP after a step; the next call goes on
        HALTED     the time limit or an interrupt has stopped the walks
        TOO_WIDE   an instance has more successors than the field MAX_WIDTH allows
        WRONG      the walk has failed with a violation, an error or a deadlock

    A spec may also *exit*, that is, end the simulation with `TLCSet("exit", TRUE)`.

    The methods raise TooWide, NotCompilable, and the exceptions of limits and interrupts.

    settings: values for some fields of each walker, by their indices in `q`.
    inherits: may a walk depend on earlier ones, through the registers?
    end: the time limit, as a time of `perf_counter`.
    """

    def __init__(
        self,
        machine: WalkMachine,
        settings: Mapping[int, Any],
        threads: int,
        inherits: bool,
        end: float | None,
    ) -> None:
        self.machine = machine
        *self.walkers, self._repeater = [machine.add_walker() for _ in range(threads + 1)]
        self._set_all({**settings, fields.STRIDE: threads})
        self.listing = Move([], None)
        """The move that has listed the initial states."""
        self.initial_count = 0
        self.finished = 0
        """All walks with a number below this are finished."""
        self.failure: Walker | None = None
        """The walker whose walk has failed, if any."""
        self._evaluator = machine.fallback.evaluator
        self._inherits = inherits
        self._end = end
        # The number of walks in the next round, which grows while rounds are short. It starts at 1
        # if the model has TLC's `_PERIODIC` expression, since that is evaluated only between
        # rounds.
        self._round_walks = 1 if machine.model.periodic else threads
        # Each thread's checkpoints: at the start, before the last round, and after a repeated walk.
        self._first: list[Checkpoint] = []
        self._latest: list[Checkpoint] = []
        self._repeated: dict[int, Checkpoint] = {}

    def _set_all(self, settings: Mapping[int, Any]) -> None:
        for walker in self.machine.walkers.values():
            walker.set(settings)

    def add_up(self, field: int) -> list[int]:
        """Returns the sums over all threads of the array in a field of the walkers."""
        return list(map(int, np.sum([walker.buffers[field] for walker in self.walkers], axis=0)))

    def count_generated(self) -> int:
        """Returns the generated states. The initial ones count once, not for each thread."""
        total = sum(int(walker.q[fields.GENERATED]) for walker in self.walkers)
        return total - sum(checkpoint.generated for checkpoint in self._first[1:])

    @property
    def has_exited(self) -> bool:
        return any(walker.has_exited for walker in self.walkers)

    def prepare(self) -> bool:
        """Lists the initial states, and gives all walkers the registers that result from that.

        Nothing is listed if the initial predicate, the first instance, draws random values: each
        walk then makes its own initial state. Returns False if the listing fails, as `listing` then
        shows.
        """
        walker = self.walkers[0]
        if not self.machine.instances[0].draws_values:
            rows = np.zeros((MAX_INITIAL, self.machine.state_words), np.uint64)
            width = walker.q[fields.MAX_WIDTH]
            walker.set({fields.INITIAL: rows, fields.IS_LISTING: 1, fields.MAX_WIDTH: MAX_INITIAL})
            walker.bank.words[register_fields.RANDOM] = int(walker.q[fields.SEED]) % 2**64
            (outcome,) = self._call(lambda _: WALKS.list_initial(walker.address), [walker])
            self.listing = Move(walker.list_attempts(), None)
            if self._check(outcome) == fields.WRONG:
                return False
            self.initial_count = int(walker.q[fields.ALLOWED])
            walker.set({fields.IS_LISTING: 0, fields.MAX_WIDTH: width})
            self._set_all({fields.INITIAL: rows, fields.INITIAL_COUNT: self.initial_count})
        for number, other in enumerate(self.walkers):
            self._first.append(replace(walker.save(), walk=number))
            other.restore(self._first[-1])
        # What the heap holds so far, such as the initial states, survives all collections.
        self._kept_bytes = self.machine.heap.close_blocks()
        self._plan_collection()
        return True

    def run_round(self, max_walks: int | None) -> None:
        """Takes some more walks, up to a failure or an exit, and updates `finished` and `failure`.

        max_walks: the limit on the walks of all rounds together.
        """
        started = perf_counter()
        end = self.finished + self._round_walks
        end = end if max_walks is None else min(end, max_walks)
        self._latest = [walker.save() for walker in self.walkers]
        totals = [_copy_totals(walker) for walker in self.walkers]
        ended = self._advance(self.walkers, end)
        self.finished = ended.walk if ended else end
        if ended and ended.q[fields.OUTCOME] != fields.WRONG:
            self._check(ended.q[fields.OUTCOME])  # raises unless the spec has exited
        elif ended:
            self.failure = ended
            # The totals must not show how far the other threads happened to get. So they repeat the
            # round silently, up to the failing walk.
            others = [walker for walker in self.walkers if walker is not ended]
            for walker, checkpoint, total in zip(self.walkers, self._latest, totals, strict=True):
                if walker in others:
                    walker.restore(checkpoint)
                    walker.set(total)
            with rehearse(self._evaluator):
                self._advance(others, ended.walk)
        elif perf_counter() - started < ROUND_SECONDS / 2:
            self._round_walks *= 4

    def _advance(self, walkers: Sequence[Walker], end: int) -> Walker | None:
        """Runs the walks with numbers below `end`, and collects garbage whenever the walkers pause.

        If some walks fail, exit or are too wide, returns the walker of the one with the least
        number, whose field OUTCOME says which it is. Otherwise returns None.
        """
        for walker in walkers:
            walker.q[fields.END] = end
        ended: list[Walker] = []

        def advance(walker: Walker) -> int:
            outcome: int = WALKS.advance(walker.address)
            # The outcomes after HALTED are TOO_WIDE and WRONG. The other threads then only have to
            # finish their walks with lower numbers.
            if outcome > fields.HALTED or walker.has_exited:
                walker.q[fields.OUTCOME] = outcome
                ended.append(walker)
                for other in walkers:
                    other.q[fields.END] = min(other.q[fields.END], walker.walk)
            return outcome

        try:
            while fields.PAUSED in self._call(advance, [x for x in walkers if x not in ended]):
                self._collect_garbage()
        except STOPS:
            if not ended:  # no limit hides what has been found
                raise
        return min(ended, key=lambda walker: walker.walk, default=None)

    def _call(self, kernel: Callable[[Walker], int], walkers: Sequence[Walker]) -> list[int]:
        """Runs a kernel for each walker in a thread of its own, and returns their outcomes.

        Meanwhile this thread optimises the model's code, and updates the seconds that the spec
        reads with `TLCGet("duration")`. A halt is raised as KeyboardInterrupt or TimeLimitExceeded.
        """
        halt = HaltFlag()
        # The machine code watches this word of the heap, so a halt has to set it too.
        halt.others = {self.machine.heap.address + 8 * heap_fields.HALT}
        with halt(self._end), start_pool(len(self.walkers)) as pool:
            calls = [pool.submit(kernel, walker) for walker in walkers]
            is_running = True
            while is_running:
                is_running = bool(wait(calls, POLL_SECONDS).not_done)
                self.machine.optimise()
                for walker in walkers:
                    walker.set_duration(int(time.monotonic() - self._evaluator.statistics.started))
        is_halted = bool(halt.cell[0])
        halt.clear()
        self.machine.raise_error()
        if is_halted:
            raise KeyboardInterrupt if halt.interrupted else TimeLimitExceeded
        return [call.result() for call in calls]

    def _check(self, outcome: int) -> int:
        if outcome == fields.TOO_WIDE:
            raise TooWide
        return outcome

    def _plan_collection(self) -> None:
        """Sets the size of the heap at which the walkers pause for the next garbage collection.

        A collection also indexes the kept values again, so there must be more garbage than these.
        """
        words = self.machine.heap.words
        used = words[heap_fields.TOP]
        garbage = max(GARBAGE_BYTES * len(self.walkers), 2 * used)
        self._max_heap = used + min(garbage, (words[heap_fields.LIMIT] - used) // 8)
        self._set_all({fields.MAX_HEAP: self._max_heap})

    def _collect_garbage(self) -> None:
        self.machine.collect_garbage(self._kept_bytes)
        self._plan_collection()

    def repeat(self, number: int) -> tuple[dict[Value, Value], list[Move]]:
        """Takes a walk again, and returns the registers at its start, and its moves.

        Call it within `rehearse`, which keeps the evaluator from printing and writing files, so
        that the walk's side effects are not seen twice.
        """
        walker = self._repeater
        thread = number % len(self.walkers)
        known = self._first[thread], self._latest[thread], self._repeated.get(thread)
        start = max((each for each in known if each and each.walk <= number), key=lambda x: x.walk)
        # If walks inherit registers, the thread's earlier walks since the checkpoint run first.
        walker.restore(start if self._inherits else replace(start, walk=number))
        while walker.walk < number:
            if self._resume(number, self._max_heap) == fields.WRONG:
                raise ReplayError("the walks before it cannot be repeated")
        # The failure may depend on the time, so the walk sees the duration at which it failed.
        if self.failure and number == self.failure.walk:
            walker.set_duration(self.failure.bank[STATISTIC + "duration"])
        registers = {**walker.bank, STATISTIC + "generated": int(walker.q[fields.GENERATED])}
        # A heap limit of 0 makes the walker pause after each step, so that its state can be read.
        moves = []
        while (outcome := self._resume(number + 1, 0)) == fields.PAUSED:
            moves.append(Move(walker.list_attempts(), walker.state))
            if walker.has_exited and not self.failure:
                return registers, moves
        if outcome == fields.WRONG:
            moves.append(Move(walker.list_attempts(), None))
        else:
            self._repeated[thread] = walker.save()
        return registers, moves

    def _resume(self, end: int, max_heap: int) -> int:
        """Runs the repeating walker up to the walk `end`. With `max_heap` 0, each step pauses."""
        words = self.machine.heap.words
        if words[heap_fields.TOP] > self._max_heap or words[heap_fields.FULL]:
            self._collect_garbage()
        self._repeater.has_exited = False
        self._repeater.set({fields.END: end, fields.MAX_HEAP: max_heap})
        outcome = WALKS.advance(self._repeater.address)
        self.machine.raise_error()
        return self._check(outcome)


def _copy_totals(walker: Walker) -> dict[int, Any]:
    """Returns a copy of the walker's statistics that a checkpoint lacks, for `Walker.set`."""
    arrays = {field: walker.buffers[field].copy() for field in (fields.TAKEN, fields.ENABLED)}
    return {**arrays, fields.LONGEST: walker.q[fields.LONGEST]}
