"""Measures for `check --profile` which parts of a TLA+ model cost the most time and states.

The search itself times only the symmetry. After it has finished, each other *part* (an action or a
property) is run alone on a sample of the stored states, and its time is scaled to one state.
The compiled formulas are named by fields of the heap of values, such as `h.STEPS` for `Next`, so a
part is run alone by replacing these fields for a while.

Parts are timed without *memos*, the caches of subexpressions, since those of the search already
have the values of the sample. ../profiling.py does the same for `.spec` files, and works out from
the stored states (*rows* of ids) how much each variable adds to their number.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.phases import phase
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.projections import share_variables
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import STEPS, NotCompilable
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.profiles import (
    MAX_SECONDS,
    SAMPLE,
    STEPS_PER_STATE,
    Profile,
    share_time,
    time_rows,
)
from spectrace.core.engines.results import Result
from spectrace.core.system.clocks import perf_counter
from spectrace.core.tla.semantics.model import Action
from spectrace.core.tla.semantics.terms import FALSE, Kind, Term, make

Part = tuple[str, str, float]  # its kind, its name, and its seconds for one stored state


@with_deep_stack
@phase("profile")
def measure_profile(exploration: TlaExploration, result: Result) -> Profile | None:
    """Returns the profile of a search whose states are still stored.

    Returns None without any states, after Ctrl-C, and if there is no room for more values or code.
    """
    if exploration.search is None or not result.distinct_states:
        return None
    masks = _mask_variables(exploration.machine)
    try:
        timer = _Timer(exploration)
        parts = list(timer.measure_parts(result.transitions / result.distinct_states))
        if exploration.model.symmetry:
            parts = _add_symmetry(parts, exploration.symmetry_share, result)
        shares = share_time(parts)
        if exploration.serialised_search:  # its ids do not last, so they cannot be counted
            return Profile(shares, (), len(timer.states), True)
        blocks = exploration.search.states()
        variables, is_exact = share_variables(blocks, masks, result.distinct_states)
    except KeyboardInterrupt, MemoryLimitExceeded, NotCompilable:
        return None
    return Profile(shares, variables, len(timer.states), is_exact)


def _add_symmetry(parts: list[Part], share: float, result: Result) -> list[Part]:
    """Gives symmetry its share of the search's time, and scales the other parts to the rest."""
    per_state = result.cpu_seconds / result.distinct_states
    share = min(share, 1.0)
    scale = (1 - share) * per_state / (sum(seconds for _, _, seconds in parts) or 1)
    scaled = [(kind, name, scale * seconds) for kind, name, seconds in parts]
    return [*scaled, ("symmetry", "symmetry", share * per_state)]


def _mask_variables(machine: Machine) -> dict[str, list[int]]:
    """For each variable, the mask of its bits in a row.

    Without a view, the key of a row is its canonical state.
    """
    first = machine.key_words if machine.model.view else 0
    masks = {}
    for index, variable in enumerate(machine.model.variables):
        masks[variable.name] = [0] * machine.words
        for place in machine.layout.list_places(index):
            masks[variable.name][first + place // 2] |= h.ID_MASK << 32 * (place % 2)
    return masks


def _quantify(action: Action) -> Term:
    """Returns an action within the quantifiers that `Next` puts around it."""
    term = action.term
    for name, domain in reversed(action.binders):
        term = make(Kind.EXISTS, domain, term, data=name)
    return term


class _Timer:
    """Times the parts of a model on a sample of the states of its search."""

    def __init__(self, exploration: TlaExploration) -> None:
        assert exploration.search
        self._exploration = exploration
        self._search = exploration.search
        self._machine = exploration.machine
        self._context = self._machine.make_context(has_memos=False)
        self._context.words[h.UNCHECKED] = 1  # taking steps evaluates no property
        # Specialised code (flat.py) inlines the constraint, and would not notice its replacement.
        self._context.words[h.CODE] = self._machine.heap.words[h.GENERAL_CODE]
        self.states = self._search.sample(SAMPLE)
        self._fields = self._search.describe_rows(self.states)

    def measure_parts(self, steps_per_state: float) -> Iterator[Part]:
        """Yields the kind and the name of each part, and its seconds for one stored state."""
        machine = self._machine
        model = machine.model
        (never,) = machine.add_formulas([FALSE])
        units = machine.add_actions(map(_quantify, model.actions))
        for action, unit in zip(model.actions, units, strict=True):
            # With a false constraint, nothing is done with a successor.
            with self._replacing({h.STEPS: unit, h.CONSTRAINT: never}):
                seconds = self._time(self._expand, len(self.states))
            yield "action", action.name, seconds
        sources = np.arange(len(self.states), dtype=np.int32)
        for formula in model.invariants:
            yield "property", formula.name, self._time_formula(formula.term, sources)
        for formula in model.constraints:
            seconds = self._time_formula(formula.term, sources)
            yield "property", formula.name, seconds * steps_per_state
        sources, successors = self._sample_steps()
        for formula in (*model.action_properties, *model.action_constraints):
            seconds = self._time_formula(formula.term, sources, successors)
            yield "property", formula.name, seconds * steps_per_state

    @contextmanager
    def _replacing(self, fields: dict[int, int]) -> Iterator[None]:
        """Gives fields of the heap other values in a block."""
        shared = self._machine.heap.words
        before = {field: shared[field] for field in fields}
        for field, value in fields.items():
            shared[field] = value
        try:
            yield
        finally:
            for field, value in before.items():
                shared[field] = value

    def _expand(self, count: int) -> None:
        """Takes the steps from the first `count` states of the sample, and stores none."""
        buffer = np.zeros((1, self._machine.words), np.uint64)
        edges = np.zeros(count + 1, np.int64), np.zeros(1, np.int32)
        STEPS.collect_edges(self._context.address, self._fields, buffer, 0, *edges, 0)

    def _sample_steps(self) -> tuple[np.ndarray, Rows]:
        """The positions of some states in the sample, and a successor for each."""
        sources: list[int] = []
        successors = [self.states[:0]]
        with self._halting(), self._machine.borrow() as context:
            for source, row in enumerate(self.states):
                rows = self._exploration.expand_row(row, context)
                if rows is not None:
                    successors.append(rows[:STEPS_PER_STATE])
                    sources += [source] * len(successors[-1])
        return np.array(sources, np.int32), np.concatenate(successors)

    def _time_formula(
        self, term: Term, sources: np.ndarray, successors: Rows | None = None
    ) -> float:
        """Returns the seconds for a formula in one state, or with `successors` on one step."""
        machine = self._machine
        (unit,) = machine.add_formulas([term])
        results = np.zeros(len(sources), np.bool_)
        targets = np.zeros(0, np.int64)
        if successors is not None:
            offsets = machine.words * np.arange(len(sources)) + machine.key_words
            targets = address_of(successors) + 8 * offsets

        def evaluate(count: int) -> None:
            steps = sources[:count], targets, results
            STEPS.evaluate_formula(self._context.address, unit, self.states, *steps)

        return self._time(evaluate, len(sources))

    def _time(self, work: Callable[[int], None], rows: int) -> float:
        """Returns the seconds that `work` takes for one row. `work(n)` handles the first n rows."""

        def run(count: int) -> float:
            started = time.thread_time()
            work(count)
            return time.thread_time() - started

        with self._halting():
            seconds = time_rows(run, rows)
        self._machine.raise_error()
        return seconds

    @contextmanager
    def _halting(self) -> Iterator[None]:
        end = perf_counter() + MAX_SECONDS
        with suppress(TimeLimitExceeded), self._search.halting_at(end):
            yield
