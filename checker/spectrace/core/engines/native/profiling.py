"""Measures the profile of a finished native search, for `check --profile` (../profiles.py).

The search itself is not instrumented, so it runs at full speed. Afterwards each action and each
property is timed alone, on a sample of the stored states (*rows* of packed words).
codegen/timing.py compiles a loop for each of these parts.

All times are scaled to one stored state. An action runs once for each, a step property once for
each transition, and the symmetry reduction once for each step that changes the state. Properties
and symmetry are timed on successors of the sample, paired with their sources, because the search
skips a predicate whose variables the step has not changed.
"""

from __future__ import annotations

import time
from collections.abc import Iterator

import numpy as np

from spectrace.core.base.phases import phase
from spectrace.core.engines.native.codegen.timing import TimingCompiler
from spectrace.core.engines.native.jit.compiled import find_halt_flags
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.jit.objects import build_module
from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.calls import allocate_successors, wrap_function
from spectrace.core.engines.native.searching.halt import HaltFlag
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.plan import CanonicalPlan
from spectrace.core.engines.native.searching.projections import share_variables
from spectrace.core.engines.native.searching.worker import Rows, first_cap
from spectrace.core.engines.profiles import (
    MAX_SECONDS,
    SAMPLE,
    STEPS_PER_STATE,
    Profile,
    share_time,
    time_rows,
)
from spectrace.core.engines.results import Result
from spectrace.core.spec.semantics.bounds import describes_cut
from spectrace.core.system.clocks import perf_counter


@phase("profile")
def measure_profile(exploration: Exploration, result: Result) -> Profile | None:
    """Profiles a search whose states are still stored. Returns None without any, or at Ctrl-C."""
    if exploration.search is None or not result.distinct_states:
        return None
    layout = exploration.compiled.layout
    # The hidden variables that describe a step out of the state constraint are left out.
    masks = {name: layout.mask([name]) for name in layout.types if not describes_cut(name)}
    try:
        timer = _Timer(exploration)
        shares = share_time(timer.measure_parts(result))
        variables, is_exact = share_variables(
            exploration.search.states(), masks, result.distinct_states
        )
    except KeyboardInterrupt:
        return None
    return Profile(shares, variables, len(timer.states), is_exact)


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

    def measure_parts(self, result: Result) -> Iterator[tuple[str, str, float]]:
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
            # This loop takes the function for canonical forms and its data in place of sources.
            addresses = np.array([get_kernels("search/canon").address("canonical"), plan.address])
            yield "symmetry", "symmetry", moves * self._time("time_symmetry", successors, addresses)
            successors = np.array([plan(row) for row in successors], np.uint64)
        if not len(successors):  # make up sources that differ in all bits, so nothing is skipped
            successors = self.states
            sources = ~self.states
        for i, predicate in enumerate(self.program.predicates):
            seconds = self._time(f"time_predicate{i}", successors, sources)
            yield "property", predicate.name, seconds * _share_of_states(predicate.name, result)

    def _sample_steps(self) -> tuple[Rows, Rows, float]:
        """Samples steps that change the state.

        Returns their sources, their successors, and the average number of such steps from a state.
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
        with self._halt(perf_counter() + MAX_SECONDS):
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
        loop = wrap_function(self._engine.get_function_address(name), 4)
        out = np.zeros(self.words, np.uint64)

        def run(count: int) -> float:
            addresses = address_of(rows), address_of(olds), count, address_of(out)
            started = time.thread_time()
            loop(*addresses)
            return time.thread_time() - started

        with self._halt(perf_counter() + MAX_SECONDS):
            seconds = time_rows(run, len(rows))
        self._end_halt()
        return seconds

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
