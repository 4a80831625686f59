"""Random walks in machine code, for `simulate` on instances that are too large to explore.

The loop is a precompiled kernel (kernels/walks/random_steps.py), which calls the compiled
functions of the spec on state vectors. Its arguments and counters are one array of words, `q`,
whose indices are the constants `k.*`.

Invariant: a walk depends only on the seed and its number. So no states are stored. To show a walk,
it is run again and replayed by the reference interpreter.

The kernel is called for growing chunks of walks. Between two chunks, the spec's code is optimised
if the remaining walks would repay that. The kernel tests predicates (violated invariants, and
`reachable` properties) by the bits of one word; further `reachable` properties get a
`WitnessWatcher`, which repeats the same walks.

A random counterexample is mostly detours. Those that one step can skip are cut out, and
`shorten` looks for a shorter one by a small breadth-first search.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import (
    TimeLimitExceeded,
    enforce_deadline,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.engines.fault_pauses import BUDGETED_FAULTS
from spectrace.core.engines.native.codegen.drawing import TRIES
from spectrace.core.engines.native.codegen.property_bits import (
    has_shared_bits,
    predicate_bits,
    predicates_without_bit,
    split_into_words,
)
from spectrace.core.engines.native.drawn_choices import DrawnChoices, skip_detours
from spectrace.core.engines.native.jit.compiled import MachineCode
from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.walks import random_fields as k
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.calls import (
    Expander,
    KernelArguments,
    allocate_successors,
)
from spectrace.core.engines.native.searching.halt import HaltFlag
from spectrace.core.engines.native.searching.search import MemorySearch, SearchEvent
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.traces import pack_row, replay_rows, unpack_row
from spectrace.core.engines.native.verdicts import EventReporter
from spectrace.core.engines.replay import find_needs
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.engines.vacuity import IDLE, IDLE_BIT
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import ErrorKind
from spectrace.core.system.clocks import perf_counter

KERNELS = get_kernels("walks/random_steps")
EVENTS = {k.PREDICATE: "predicate", k.FAULT: "fault", k.STEP: "step", k.DEADLOCKED: "deadlock"}
RESULT_FIELDS = (k.TAKEN, k.STATS_UNION, k.LEAST_STEPS)  # the buffers with results
FIRST_CAP = 1 << 8  # the initial capacity for the successors of one state
# most walks per call of the kernel; the first calls take fewer, since walks may be long
CHUNK = 1 << 14
# unoptimised code runs for this share of `break_even_seconds` first: most violations are found at
# once
HEAD_START = 0.1
TOTAL_WEIGHT = 1 << 20  # the weights of all actions are scaled to this sum
SHORTENING_STATES = 100_000  # states that are searched for a shorter counterexample

LISTED_BYTES = 1 << 28  # memory limit for listing the initial states
NEVER = 1 << 62  # steps to a predicate that was not reached
CUT_WALKS = NotChecked(
    Unchecked.STATES,
    "cut walks",
    f"walks have ended early, and an action has given up after {TRIES:,} values of its choices",
    "choose from a smaller set, or in several steps",
    Weight.GAP,
    Cause.LIMIT,
)


class WalkingExploration(Exploration):
    """An instance compiled for walks, without symmetry.

    sample_initial: returns some initial states, if they cannot all be listed.
    """

    walking = True

    def __init__(
        self, instance: Instance, deadlock: bool, sample_initial: Callable[[], list[State]]
    ) -> None:
        super().__init__(instance, symmetry=False, deadlock=deadlock)
        self.sample_initial = sample_initial
        self.reported = instance  # with the draws of the last walk that has failed
        self.is_shortest = False  # has `shorten` shown that no counterexample is shorter?

    @cached_property
    def initial(self) -> Rows:
        """The initial states within the bound, or some of them if they are very many."""
        search = MemorySearch(self._make_kernel(), Limits(max_memory=LISTED_BYTES))
        try:
            rows = search.initial_states()
        finally:
            search.close()
        if rows is not None:
            return rows
        return np.array([self.compiled.layout.pack(s) for s in self.sample_initial()], np.uint64)

    def row(self, state: State) -> bytes:
        return pack_row(self.compiled.layout, state).tobytes()

    def replay(self, rows: Rows, max_steps: int | None = None) -> Trace:
        """The trace through the states of a whole walk, by which its draws are found."""
        packed = [row.tobytes() for row in rows[: max_steps and max_steps + 1]]
        return replay_rows(self.draws.restrict(rows), self.compiled.layout, packed, self.row)

    @cached_property
    def draws(self) -> DrawnChoices:
        return DrawnChoices(self.program, self.compiled)

    def report(self, result: Result, event: SearchEvent, rows: Rows) -> Result:
        """Returns the result for an event at the end of a walk through these states."""
        # With more properties than bits, several share one, so the state must tell which fails.
        if has_shared_bits(self.program):
            event = self.shared_bits.identify(event, rows[-1])
        self.reported = self.draws.restrict(rows)

        def make_trace(_: int) -> Trace:
            trace = self.replay(rows)
            return skip_detours(self.instance, trace) if self.draws.are_huge else trace

        reporter = EventReporter(
            self.reported, self.program, self.compiled, make_trace, lambda _: rows[-1]
        )
        result = reporter.report(result, [event])
        if self.draws.are_huge and result.error_kind is ErrorKind.OVERFLOW:
            result.growing = find_needs(self.reported, unpack_row(self.compiled.layout, rows[-1]))
        return result

    def shorten(self, result: Result) -> Result:
        """Replaces the counterexample by a shorter one, if a small search finds one."""
        assert result.trace is not None
        if self.draws.are_huge:
            return result
        search = Exploration(self.instance, symmetry=False, deadlock=self.deadlock)
        # Presets the cached property, so that the search uses the code of the walks.
        search.__dict__["compiled"] = self.compiled
        try:
            searched = search.run(
                Limits(max_states=SHORTENING_STATES, max_depth=max(0, len(result.trace) - 1))
            )
        finally:
            search.close()
        if searched.error_kind is ErrorKind.OVERFLOW:  # the capacities are only those of the walks
            return result
        self.is_shortest = searched.stopped_by in (None, StopCause.EVENT, StopCause.DEPTH)
        if searched.trace is None or len(searched.trace) >= len(result.trace):
            return result
        names = ("verdict", "property", "message", "place", "error_kind", "trace")
        return result.with_(**{name: getattr(searched, name) for name in names})


class NativeWalker(WalkingExploration):
    """Random walks through one instance.

    depth: the maximum length of a walk.
    weights: the relative weights of actions, by name; the default is 1.
    """

    def __init__(
        self,
        instance: Instance,
        seed: int,
        depth: int,
        deadlock: bool,
        weights: Mapping[str, float],
        sample_initial: Callable[[], list[State]],
    ) -> None:
        super().__init__(instance, deadlock, sample_initial)
        self.seed = seed
        self.depth = depth
        self.weights = weights
        self.failing_rows: Rows | None = None  # the states of the walk that has failed

    def explore(self, number: int, limits: Limits) -> tuple[Result, int]:
        """Runs `number` walks, or fewer at a finding or a limit.

        Returns the result and the number of walks. Raises TooWide, TimeLimitExceeded,
        MemoryLimitExceeded.
        """
        end = None if limits.time_limit is None else perf_counter() + limits.time_limit
        with enforce_limits(end, memory_limit(limits.setup_memory)):
            result = Result(
                Verdict.UNKNOWN, exhaustive=False, fired={a.name: 0 for a in self.program.actions}
            )
            if not len(self.initial):
                return result, 0
            loop = WalkKernel(self, 0)
            watchers = [
                WitnessWatcher(self, word)
                for word in split_into_words(predicates_without_bit(self.program))
            ]
        given_up = self.draws.count_given_up()
        result.stopped_by, status = self._run_walks(loop, watchers, number, end)
        self._add_statistics(result, loop, watchers)
        walk = int(loop.q[k.WALK])
        depth = int(loop.q[k.AT])  # -1 if this walk has not begun
        if status in EVENTS:
            event = SearchEvent(EVENTS[status], int(loop.q[k.WHICH]), walk, depth)
            self.failing_rows = self.list_rows(walk)
            result = self.shorten(self.report(result, event, self._cut_detours(self.failing_rows)))
        elif self.draws.count_given_up() > given_up and result.transitions < walk * self.depth:
            result.omit(CUT_WALKS)
        # The current walk counts if it has begun.
        return result, walk + (depth >= 0)

    def _run_walks(
        self, loop: WalkKernel, watchers: list[WitnessWatcher], number: int, end: float | None
    ) -> tuple[StopCause | None, int]:
        """Calls the kernel in chunks until `number` walks are done, one fails, or the time is up.

        Returns the cause of an early stop (the time limit or Ctrl-C) or None, and the kernel's last
        status, such as `k.DONE` or a key of EVENTS. `end` is the deadline, as a time of
        `perf_counter`.
        """
        KERNELS.load()  # now, not within the time limit
        # Machine code cannot be interrupted, so it polls flags. At the deadline or on Ctrl-C,
        # `halt` sets its `cell`, which the kernel polls, and the `others`, which the spec's
        # functions poll.
        halt = HaltFlag()
        status = k.DONE
        halt.others |= set(self.compiled.halts)
        loop.set({k.HALT: halt.cell})
        for watcher in watchers:
            watcher.set({k.HALT: halt.cell})
            halt.others |= set(watcher.code.halts)
        began = perf_counter()
        with halt(end):
            while status == k.DONE and loop.q[k.WALK] < number:
                walked = int(loop.q[k.WALK])
                now = perf_counter()
                remaining = (now - began) * (number - walked) / max(1, walked)  # an estimate
                if end is not None:
                    remaining = min(remaining, end - now)
                # Optimising pays if the walks take longer than this. It is infinite once that is
                # done.
                break_even = self.compiled.break_even_seconds
                if remaining > break_even and now - began > break_even * HEAD_START:
                    # The halt flag reports these exceptions in the next walk.
                    with suppress(TimeLimitExceeded, KeyboardInterrupt), enforce_deadline(end):
                        self.compiled.optimise()
                        loop.use(self.compiled)
                        halt.others |= set(self.compiled.halts)
                snapshot = loop.results()
                # Each chunk about doubles the number of walks so far, up to CHUNK more.
                status = loop.run(min(number, walked + min(walked + 1, CHUNK)))
                # Functions of the spec that poll the flag may have returned early, with invalid
                # results, so the whole chunk is taken back.
                if halt.cell[0] and self.compiled.halts:
                    loop.restore(snapshot)
                for watcher in watchers:
                    watcher.catch_up(loop)
                if halt.cell[0]:
                    status = k.HALTED
        if status == k.HALTED:
            return (StopCause.INTERRUPT if halt.interrupted else StopCause.TIME), status
        return None, status

    def _add_statistics(
        self, result: Result, loop: WalkKernel, watchers: list[WitnessWatcher]
    ) -> None:
        for a, n in zip(self.program.actions, loop.buffers[k.TAKEN], strict=False):
            result.fired[a.name] += int(n)
        for a, statistics in zip(self.program.actions, loop.buffers[k.STATS_UNION], strict=False):
            # An action that has only stuttering steps counts as fired once. Such steps are noted in
            # the upper 32 bits of its word of statistics.
            result.fired[a.name] = result.fired[a.name] or int(statistics >> 32 != 0)
        if (loop.buffers[k.STATS_UNION] >> 32 + IDLE_BIT).any():
            result.omit(IDLE)
        # A `reachable` property never shares its bit, so the first predicate of a bit identifies
        # it.
        least = loop.least_steps([members[0] for members in predicate_bits(self.program)])
        for watcher in watchers:
            least |= watcher.least_steps(watcher.predicates)
        result.witnesses = {
            self.program.predicates[index].name: steps for index, steps in least.items()
        }
        result.transitions = int(loop.q[k.STEPS])
        result.depth = int(loop.q[k.LONGEST])

    # traces

    def walk(self, number: int) -> Trace:
        """The walk with this number."""
        return self.replay(self.list_rows(number))

    def _cut_detours(self, walk: Rows) -> Rows:
        """Jumps from each state to the last state of the walk that is a successor of it."""
        if self.draws.are_huge:
            return walk
        rows = [r.tobytes() for r in walk]
        code = self.compiled
        expand = Expander(code.addresses["expand"], code.layout.words, len(self.program.actions))
        at = 0
        shortcut = [0]
        while at < len(rows) - 1:
            successors = {r.tobytes() for r in expand(np.frombuffer(rows[at], np.uint64))}
            at = max(i for i in range(at + 1, len(rows)) if rows[i] in successors)
            shortcut.append(at)
        return walk[shortcut]

    def list_rows(self, number: int) -> Rows:
        """Runs the walk with this number again, and returns its states."""
        loop = WalkKernel(self, number)
        loop.run(number + 1)  # to learn its length
        rows = np.zeros((int(loop.q[k.LONGEST]) + 1, self.compiled.layout.words), np.uint64)
        loop = WalkKernel(self, number)
        loop.set({k.RECORD: rows})
        with self.draws.recording(rows):
            loop.run(number + 1)
        return rows


class WalkKernel(KernelArguments):
    """The arguments and buffers of the kernel, for the walks from `number` on.

    `set` and `allocate` store the address of an array in `q`, and keep the array in `buffers` under
    the same index. kernels/walks/random_fields.py explains each index.
    """

    def __init__(self, walker: NativeWalker, number: int) -> None:
        super().__init__(len(k.FIELDS))
        kernel = walker._make_kernel()
        self.words = kernel.words
        weights = np.array([walker.weights.get(a.name, 1.0) for a in walker.program.actions])
        # rounded up, so that no positive weight becomes 0
        shares = np.ceil(weights * (TOTAL_WEIGHT / max(1e-9, weights.sum())))
        self.set(
            {
                k.WORDS: kernel.words,
                k.ACTIONS: kernel.actions,
                k.STOP: kernel.stop,
                k.WATCH: kernel.watch,
                k.DEADLOCK: int(walker.deadlock),
                k.INITIAL: np.ascontiguousarray(walker.initial),
                k.INITIALS: len(walker.initial),
                k.WEIGHTS: shares.astype(np.int64),
                k.DEPTH: min(walker.depth, NEVER),
                # wrapped to a signed 64-bit word
                k.SEED: (walker.seed + (1 << 63)) % (1 << 64) - (1 << 63),
                k.WALK: number,
                k.AT: -1,
                k.LEAST_STEPS: np.full(64, NEVER, np.int64),
                k.MAX_LEAST: NEVER,
            }
        )
        faults = {a.name for a in walker.instance.actions if a.kind in BUDGETED_FAULTS}
        if paused := faults - walker.weights.keys():
            # With the least weight, a fault still comes where nothing else is enabled.
            is_paused = [a.name in paused for a in walker.program.actions]
            self.set({k.PAUSE_WEIGHTS: np.where(is_paused, 1, shares).astype(np.int64)})
        self.allocate({k.HALT: 1, k.ROW: self.words, k.BEFORE: self.words, k.EVENT: EVENT_WORDS})
        self.allocate(dict.fromkeys((k.STATS, k.SUMS, k.TAKEN, k.STATS_UNION), kernel.actions))
        self._allocate_successors(FIRST_CAP)
        self.use(walker.compiled)

    def use(self, compiled: MachineCode) -> None:
        """Sets the functions of the spec."""
        self.q[k.EXPAND] = compiled.addresses["expand"]
        self.q[k.CHECK] = compiled.addresses["check"]
        self.q[k.TOUCHED] = compiled.addresses["touched"]

    def _allocate_successors(self, cap: int) -> None:
        self.set({k.OUT: allocate_successors(cap, self.words), k.CAP: cap})

    def run(self, last: int) -> int:
        """Runs the walks before number `last`; returns why it stopped."""
        while (status := KERNELS.run_walks(self.q, last)) == k.BUFFER_FULL:
            self._allocate_successors(2 * int(self.q[k.NEED]))
        return status

    def least_steps(self, predicates: Sequence[int]) -> dict[int, int]:
        """The fewest steps to each predicate that was reached.

        predicates: the index for each bit.
        """
        least = zip(predicates, self.buffers[k.LEAST_STEPS], strict=False)
        return {index: int(steps) for index, steps in least if steps < NEVER}

    def results(self) -> tuple[NDArray[Any], ...]:
        """A copy of the counters, for `restore`."""
        return self.q.copy(), *(self.buffers[field].copy() for field in RESULT_FIELDS)

    def restore(self, snapshot: tuple[NDArray[Any], ...]) -> None:
        arrays = (self.q, *(self.buffers[field] for field in RESULT_FIELDS))
        for array, before in zip(arrays, snapshot, strict=True):
            array[:] = before


class WitnessWatcher(WalkKernel):
    """Repeats the walks for `reachable` properties that have no bit in the main kernel."""

    def __init__(self, walker: NativeWalker, predicates: Sequence[int]) -> None:
        super().__init__(walker, 0)
        self.predicates = predicates
        self.code = walker.shared_bits.compile_predicates(predicates)
        self.use(self.code)
        # No predicate ends these walks, and for each the fewest steps are recorded.
        self.q[k.STOP] = 0
        self.q[k.WATCH] = (1 << len(predicates)) - 1

    def catch_up(self, leader: WalkKernel) -> None:
        """Runs the walks that the other loop has finished."""
        # The watcher's own code has no actions, only its predicates.
        self.q[k.EXPAND] = leader.q[k.EXPAND]
        snapshot = self.results()
        self.run(int(leader.q[k.WALK]))
        if self.buffers[k.HALT][0]:  # the last results are invalid
            self.restore(snapshot)
