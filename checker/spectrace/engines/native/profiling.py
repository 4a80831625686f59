"""The profile of a finished search.

The search itself is not instrumented, so it runs at full speed. Afterwards each action and each
property is timed alone, on a sample of the stored states.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterator

import numpy as np

from spectrace.engines.native.codegen.timing import TimingCompiler
from spectrace.engines.native.jit.compiled import find_halt_flags
from spectrace.engines.native.jit.machine import Effort
from spectrace.engines.native.jit.objects import build_module
from spectrace.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.engines.native.kernels.kernel_code import get_kernels
from spectrace.engines.native.run import Exploration
from spectrace.engines.native.searching.calls import allocate_successors, wrap_function
from spectrace.engines.native.searching.halt import HaltFlag
from spectrace.engines.native.searching.memory import address_of
from spectrace.engines.native.searching.partition import Rows, first_cap
from spectrace.engines.native.searching.plan import CanonicalPlan
from spectrace.engines.native.searching.projections import count_projections
from spectrace.engines.profiles import Profile, TimeShare, VariableShare
from spectrace.engines.results import Result
from spectrace.spec.semantics.bounds import describes_cut

SAMPLE = 2048  # the most states on which the parts are timed
STEPS_PER_STATE = 4  # the most successors of each that are used for properties and symmetry
ENOUGH_SECONDS = 0.02  # a part is timed on more and more states until they take this long
MAX_SECONDS = 0.5  # a part is halted after this long


def measure_profile(exploration: Exploration, result: Result) -> Profile | None:
    """The profile of a search whose states are still stored. None without any, or after Ctrl-C."""
    if exploration.search is None or not result.distinct_states:
        return None
    try:
        timer = _Timer(exploration)
        shares = timer.measure_shares(result)
        variables, is_exact = _count_variables(exploration, result.distinct_states)
    except KeyboardInterrupt:
        return None
    return Profile(shares, variables, len(timer.states), is_exact)


def _count_variables(
    exploration: Exploration, distinct: int
) -> tuple[tuple[VariableShare, ...], bool]:
    """The shares of the variables, and whether all numbers are exact."""
    assert exploration.search
    layout = exploration.compiled.layout
    names = [name for name in layout.types if not describes_cut(name)]
    masks = [layout.mask([name]) for name in names]
    counters = count_projections(exploration.search.states(), masks)
    shares = [
        VariableShare(name, min(within.count(), distinct), min(without.count(), distinct))
        for name, (within, without) in zip(names, counters, strict=True)
    ]
    shares.sort(key=lambda share: (share.states_without, -share.values))
    return tuple(shares), all(counter.is_exact for pair in counters for counter in pair)


class _Timer:
    """Times the parts of a spec on a sample of the states of its search."""

    def __init__(self, exploration: Exploration) -> None:
        assert exploration.search
        self.program = exploration.program
        self.words = exploration.compiled.layout.words
        self.sorts = exploration.search.kernel.sorts
        self.states = exploration.search.sample(SAMPLE)
        compiler = TimingCompiler(self.program, bool(self.sorts), exploration.compiled.layout)
        self._engine, _ = build_module(compiler.render(), Effort.NONE)
        self._halt = HaltFlag()
        self._halt.others.update(find_halt_flags([self._engine]))

    def measure_shares(self, result: Result) -> tuple[TimeShare, ...]:
        costs: dict[tuple[str, str], float] = defaultdict(float)
        for kind, name, seconds in self._measure_parts(result):
            costs[kind, name] += seconds
        total = sum(costs.values()) or 1.0
        shares = [TimeShare(*part, seconds / total, seconds) for part, seconds in costs.items()]
        return tuple(sorted(shares, key=lambda part: -part.share))

    def _measure_parts(self, result: Result) -> Iterator[tuple[str, str, float]]:
        """Yields the kind and the name of each part, and its seconds for one stored state."""
        for i, action in enumerate(self.program.actions):
            yield "action", action.name, self._time(f"time_action{i}", self.states, self.states)
        sources, successors, moves = self._sample_steps()
        for i, step in enumerate(self.program.steps):
            seconds = self._time(f"time_step{i}", successors, sources)
            yield "property", step.name, seconds * result.transitions / result.distinct_states
        if self.sorts:
            functions = map(self._engine.get_function_address, ("refine", "permute", "key"))
            plan = CanonicalPlan(self.words, self.sorts, *functions)
            addresses = np.array([get_kernels("search/canon").address("canonical"), plan.address])
            yield "symmetry", "symmetry", moves * self._time("time_symmetry", successors, addresses)
            successors = np.array([plan(row) for row in successors], np.uint64)
        if not len(successors):  # any rows that differ in all variables
            successors = self.states
            sources = ~self.states
        for i, predicate in enumerate(self.program.predicates):
            seconds = self._time(f"time_predicate{i}", successors, sources)
            yield "property", predicate.name, seconds * _share_of_states(predicate.name, result)

    def _sample_steps(self) -> tuple[Rows, Rows, float]:
        """The sources and the successors of steps that change the state, and how many of such
        steps a state has.
        """
        expand = wrap_function(self._engine.get_function_address("expand"), 5)
        cap = first_cap(self.words)
        out = allocate_successors(cap, self.words)
        stats = np.zeros(1 + len(self.program.actions), np.int64)
        event = np.zeros(EVENT_WORDS, np.int64)
        random = np.random.default_rng(0)
        sources = [self.states[:0]]
        successors = [self.states[:0]]
        moves = []
        with self._halt(time.perf_counter() + MAX_SECONDS):
            for row in self.states:
                n = expand(*map(address_of, (row, out)), cap, *map(address_of, (stats, event)))
                if self._halt.cell[0]:
                    break
                written = out[: min(n, cap)]
                changed = written[(written != row).any(axis=1)]
                moves.append(len(changed) + n - len(written))
                successors.append(changed[random.permutation(len(changed))[:STEPS_PER_STATE]])
                sources.append(np.tile(row, (len(successors[-1]), 1)))
        self._end_halt()
        return np.concatenate(sources), np.concatenate(successors), sum(moves) / max(1, len(moves))

    def _time(self, name: str, rows: Rows, olds: Rows) -> float:
        """The seconds that a loop of codegen/timing.py takes for one row."""
        if not len(rows):
            return 0.0
        loop = wrap_function(self._engine.get_function_address(name), 4)
        out = np.zeros(self.words, np.uint64)

        def run(count: int) -> float:
            addresses = address_of(rows), address_of(olds), count, address_of(out)
            started = time.thread_time()
            loop(*addresses)
            return time.thread_time() - started

        overhead = min(run(0) for _ in range(3))  # of the call, which counts in a small sample
        count = 1
        with self._halt(time.perf_counter() + MAX_SECONDS):
            while True:
                seconds = run(count)
                is_halted = self._halt.cell[0]
                if count == len(rows) or seconds >= ENOUGH_SECONDS or is_halted:
                    break
                count = min(4 * count, len(rows))
        self._end_halt()
        return max(seconds - overhead, 0.0) / count

    def _end_halt(self) -> None:
        if self._halt.interrupted:
            raise KeyboardInterrupt
        self._halt.clear()


def _share_of_states(name: str, result: Result) -> float:
    """The fraction of the states in which the search evaluates a property.

    A `reachable` property is dropped after the level of its first witness.
    """
    if name not in result.witnesses:
        return 1.0
    return sum(result.levels[: result.witnesses[name] + 1]) / result.distinct_states
