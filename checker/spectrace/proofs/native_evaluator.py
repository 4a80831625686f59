"""Evaluates single states with the machine code that `check` compiles from a spec.

crosscheck.py compares the results with those of the solver's encoding: which predicates, such as
the violation of an invariant, are true, which actions are enabled, and whether one has an
evaluation error. The machine code takes a state as a *row* of packed words.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from spectrace.core.engines.native.codegen.compile import compile_program
from spectrace.core.engines.native.codegen.property_bits import has_shared_bits
from spectrace.core.engines.native.kernels.event_fields import ERROR_SITE
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.calls import Expander, wrap_function
from spectrace.core.engines.native.traces import pack_row, unpack_row
from spectrace.core.engines.results import State
from spectrace.core.spec.lower.lowering import lower


@dataclass(frozen=True)
class NativeEvaluation:
    """What the machine code says about one state."""

    hits: list[bool]
    """For each predicate, whether it is true."""
    enabled: list[bool]
    """For each action, whether it has a step."""
    faulty: bool
    """Does some action run into an evaluation error?"""


class NativeEvaluator:
    """Calls the machine code of an exploration, without the bound and the step properties."""

    def __init__(self, exploration: Exploration) -> None:
        program = exploration.program
        self.predicates = len(program.predicates)
        self.actions = len(program.actions)
        self.compiled = exploration.compiled
        if exploration.instance.bound is not None or program.steps:
            unbounded = lower(replace(exploration.instance, bound=None))
            self.compiled = compile_program(replace(unbounded, steps=()), False)
        self._check = wrap_function(exploration.compiled.addresses["check"], 3)
        layout = self.compiled.layout
        self._expand = Expander(self.compiled.addresses["expand"], layout.words, self.actions)
        # `check` returns a bit for each predicate. If there are too many, they share bits, and have
        # to be told apart afterwards.
        self._shared_bits = exploration.shared_bits if has_shared_bits(program) else None

    def __call__(self, state: State) -> NativeEvaluation:
        row = pack_row(self.compiled.layout, state)
        indices = range(self.predicates)
        if self._shared_bits:
            hits = sum(1 << k for k in self._shared_bits.true_predicates(indices, row))
        else:
            hits = self._check(row.ctypes.data, 0, (1 << self.predicates) - 1)
        # This counts the successors of each action in `stats`, and records an error in `event`.
        self._expand(row)
        return NativeEvaluation(
            [bool(hits >> k & 1) for k in indices],
            (self._expand.stats[: self.actions] > 0).tolist(),
            self._expand.event[ERROR_SITE] != 0,
        )


def sample_states(exploration: Exploration, stored: int, count: int) -> Iterator[State]:
    """Up to `count` states, evenly spread over the `stored` ones that the search has stored."""
    if exploration.search is None:
        return
    for block in exploration.search.thin_out(max(1, -(-stored // count))):
        yield from (unpack_row(exploration.compiled.layout, row) for row in block)
