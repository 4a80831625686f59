"""Checks after a native search that a spec refines its abstract specs (`refines`).

A mapping gives each concrete state an abstract state, its *image*. The image of an initial state
must be initial, and each step must keep the image or be an abstract step. A precompiled kernel
(kernels/liveness/refinement.py) expands the stored states again to test this, and remembers in a
table the abstract steps that it has confirmed. It returns whenever a buffer is full, and is resumed
with a larger one. Its arguments are an array of words, whose indices are the constants `k.*`.

The refinement mapping is compiled to a function that appends the abstract state to a concrete one,
in one *row* of packed words. Abstract steps are computed only from the abstract states that occur.
With symmetry, the steps from one state of each orbit suffice, because the mapping commutes with
permutations.

A product with the abstract spec would put the abstract state into every stored one, and change the
counts. The mapping must define every abstract variable, so each state has one abstract state.

liveness/abstract_fairness.py checks the fairness of the abstract spec. It does so only if the
concrete spec has fair actions, since that check would otherwise fail trivially.
"""

from __future__ import annotations

from functools import partial
from typing import Any

import numpy as np

from spectrace.core.base.deadline import enforce_deadline
from spectrace.core.engines.liveness import remaining_limits
from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.engines.native.kernels.fields import NO_PARENT
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.liveness import refinement_fields as k
from spectrace.core.engines.native.programs import join_layouts, strip_program
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.calls import KernelArguments, allocate_successors
from spectrace.core.engines.native.searching.memory import address_of, allocate_private
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.traces import unpack_row
from spectrace.core.engines.refinement import (
    append_wrong_step,
    comes_first,
    refinements_to_check,
    report_refinement_violation,
    run_refinement_check,
)
from spectrace.core.engines.replay import Disagreement
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.engines.vacuity import describe_idle_refinement
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.lower.packing import StateLayout, state_layout
from spectrace.core.spec.lower.program import Program, ProgramAction
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.core.spec.semantics.refinement import is_abstract_step
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import BoundRefinement
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.system.clocks import perf_counter

KERNELS = get_kernels("liveness/refinement")
SHARED_STATES = 1 << 14  # the fewest states that a thread gets to check
FIRST_CAP = 1 << 8  # the initial capacity for the successors of one state
FIRST_STEPS = 1 << 10  # the initial capacity of the table of abstract steps


def check_refinements(exploration: Exploration, result: Result, limits: Limits | None) -> Result:
    """Returns the result of a search, updated by the refinements, in the time that remains."""
    started = perf_counter()
    seconds = remaining_limits(result, limits).time_limit

    def check_within_limit() -> Result:
        with enforce_deadline(None if seconds is None else started + seconds):
            return _check_all(exploration, result)

    checked = run_refinement_check(exploration.instance.refinements, result, check_within_limit)
    checked.seconds["refinement"] = perf_counter() - started
    return checked


def _check_all(exploration: Exploration, result: Result) -> Result:
    for refinement in refinements_to_check(exploration.instance, result):
        checker = RefinementChecker(exploration, refinement)
        try:
            trace = checker.counterexample()
        except EvaluationError, Disagreement:
            if result.verdict is Verdict.HOLDS:
                raise
            continue  # after a limit, the mapping may be undefined in a state that was not stored
        if trace is not None and comes_first(trace, result):
            return report_refinement_violation(exploration.instance, result, refinement, trace)
        if not checker.steps and result.verdict is Verdict.HOLDS:
            result.omit(describe_idle_refinement(refinement.name, result))
    return result


class RefinementChecker:
    """Checks one refinement on the stored states of a search, in parallel over ranges of them.

    `abstract` is the machine code of the abstract spec, and `mapping` that of the refinement
    mapping. The kernel skips a step that changes none of the bits in `read`, since it keeps the
    image.
    """

    def __init__(self, exploration: Exploration, refinement: BoundRefinement) -> None:
        assert exploration.search
        self.exploration = exploration
        self.search = exploration.search
        self.refinement = refinement
        self.steps = 0  # distinct abstract steps seen
        self.abstract = exploration.compile_further(lower(refinement.abstract))
        program, layout = build_mapping_program(exploration.program, refinement)
        self.mapping = exploration.compile_further(program, layout)
        values = [s.value for s in program.actions[0].body]  # type: ignore[attr-defined]
        # The bits of a concrete row that the mapping reads.
        self.read = exploration.compiled.layout.mask(v for value in values for v in reads(value))

    def counterexample(self) -> Trace | None:
        """A shortest behaviour whose last step the abstract spec does not allow."""
        part = self.search.plain_partition
        initial = np.flatnonzero(part.parent_ids() == NO_PARENT).astype(np.int64)
        with self.search.halting():
            images = self.images(part, RefinementFunctions(self), initial)
            forbidden = initial[self._not_initial(images)]
            # `part` holds the stored states. Those before `part.source` have been expanded, which
            # after a limit is not all of them.
            shares = [] if len(forbidden) else part.pool.split(range(part.source), SHARED_STATES)
            sources = part.pool.map(partial(self._first_violation, part), shares)
        if len(forbidden):
            return self.exploration.trace(int(forbidden[0]))
        source = next((state for state in sources if state is not None), None)
        if source is None:
            return None
        trace = self.exploration.trace(source)
        return append_wrong_step(self.exploration.instance, self.refinement, trace)

    def _first_violation(self, part: Partition, states: range) -> int | None:
        """The first of these states that has a forbidden step, if any."""
        functions = RefinementFunctions(self)
        # The kernel's position and counters, from which the next call continues.
        at = allocate_private(4)
        at[k.NEXT_STATE] = states.start
        at[k.STATES] = states.stop
        while status := KERNELS.check_steps(part.p, functions.q, functions.slots, at):
            if status == k.VIOLATED:
                return int(at[k.NEXT_STATE])
            self.search.check_halt(status != k.HALTED)
            functions.enlarge(status, at, part)
        self.steps += int(at[k.KNOWN_STEPS])
        self.search.check_halt(True)
        return None

    def images(self, part: Partition, functions: RefinementFunctions, states: Any) -> Any:
        """The abstract rows of these states."""
        rows = np.zeros((len(states), self.abstract.layout.words), np.uint64)
        self.search.check_halt(
            KERNELS.images(part.p, functions.q, states, address_of(rows)) == len(states)
        )
        return rows

    def _not_initial(self, rows: Any) -> Any:
        """For each of these abstract states, whether it is not an initial state."""
        distinct, inverse = np.unique(rows, axis=0, return_inverse=True)
        states = (unpack_row(self.abstract.layout, row) for row in distinct)
        wrong = [not is_abstract_step(self.refinement, None, state) for state in states]
        return np.array(wrong, bool)[inverse.reshape(-1)]


class RefinementFunctions(KernelArguments):
    """The arguments `q` of the kernels for one thread: the functions of both specs, and buffers.

    The confirmed abstract steps are in the buffer STEPS, as pairs of rows of `width` words. `slots`
    is the hash table that finds them: an entry is the number of a step + 1, or 0.
    """

    def __init__(self, checker: RefinementChecker) -> None:
        super().__init__(k.Q_FIELDS)
        code = checker.exploration.compiled
        self.words = code.layout.words
        self.width = checker.abstract.layout.words
        mapped_words = checker.mapping.layout.words
        actions = len(checker.exploration.program.actions)
        actions += len(checker.refinement.abstract.actions)
        self.set(
            {
                k.EXPAND: code.addresses["expand"],
                k.ABSTRACT: checker.abstract.addresses["expand"],
                k.MAP: checker.mapping.addresses["expand"],
                k.WIDTH: mapped_words,
                k.READ: np.array(checker.read, np.uint64),
            }
        )
        self.allocate({k.ROW: mapped_words, k.IMAGES: 4 * mapped_words})
        self.allocate(
            {k.STATS: actions, k.EVENT: EVENT_WORDS, k.STEPS: 2 * FIRST_STEPS * self.width}
        )
        self._allocate(k.OUT, k.CAP, self.words, FIRST_CAP)
        self._allocate(k.ABSTRACT_OUT, k.ABSTRACT_CAP, self.width, FIRST_CAP)
        self.slots = np.zeros(2 * FIRST_STEPS, np.int32)

    def _allocate(self, out: int, cap: int, words: int, successors: int) -> None:
        self.set({out: allocate_successors(successors, words), cap: successors})

    def enlarge(self, status: int, at: Any, part: Partition) -> None:
        """Enlarges the buffer or table that `status` reports as full."""
        if status == k.BUFFER_FULL:
            self._allocate(k.OUT, k.CAP, self.words, 2 * int(at[k.NEED]))
        elif status == k.ABSTRACT_FULL:
            self._allocate(k.ABSTRACT_OUT, k.ABSTRACT_CAP, self.width, 2 * int(at[k.NEED]))
        else:
            steps = self.buffers[k.STEPS]
            self.set({k.STEPS: np.pad(steps, (0, 3 * len(steps)))})
            self.slots = np.zeros(4 * len(self.slots), np.int32)
            KERNELS.rehash(part.p, self.q, self.slots, at)


def build_mapping_program(
    program: Program, refinement: BoundRefinement
) -> tuple[Program, StateLayout]:
    """A program whose only action appends the abstract state to a row, and that row's layout."""
    total = TotalExpressions(program.instance).total
    appended = state_layout(
        {f"{name} of {refinement.name}": v.type for name, v in refinement.abstract.vars.items()}
    )
    body = tuple(
        ir.Assign(name, (), total(e))
        for name, e in zip(appended.types, refinement.mapping.values(), strict=True)
    )
    layout = join_layouts(state_layout(program.vars), appended)
    return strip_program(program, layout, actions=(ProgramAction("map", body),)), layout
