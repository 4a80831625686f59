"""Evaluates single states with the machine code: predicates, enabled actions, faults.

For comparison with another engine.
"""

from __future__ import annotations

import ctypes
from collections.abc import Iterator
from dataclasses import dataclass, replace

import numpy as np

from spectrace.engines.native.codegen.compile import compile_program
from spectrace.engines.native.codegen.property_bits import has_shared_bits
from spectrace.engines.native.run import Exploration
from spectrace.engines.results import State
from spectrace.spec.lower.lowering import lower

FIRST_CAPACITY = 64  # initial capacity of the successor buffer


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
        word = ctypes.c_int64
        pointer = ctypes.c_void_p
        self._check = ctypes.CFUNCTYPE(word, pointer, pointer, word)(
            exploration.compiled.addresses["check"]
        )
        self._expand = ctypes.CFUNCTYPE(word, pointer, pointer, word, pointer, pointer)(
            self.compiled.addresses["expand"]
        )
        self._capacity = FIRST_CAPACITY
        self._shared_bits = exploration.shared_bits if has_shared_bits(program) else None

    def __call__(self, state: State) -> NativeEvaluation:
        row = np.array(self.compiled.layout.pack(state), dtype=np.uint64)
        if self._shared_bits:
            hits = sum(
                1 << k for k in self._shared_bits.true_predicates(range(self.predicates), row)
            )
        else:
            hits = self._check(row.ctypes.data, None, (1 << self.predicates) - 1)
        counts = np.zeros(max(1, self.actions), np.int64)
        event = np.zeros(4, np.int64)
        while True:
            # successors that do not fit overwrite the last row
            out = np.zeros((self._capacity + 1, len(row)), np.uint64)
            n = self._expand(
                row.ctypes.data,
                out.ctypes.data,
                self._capacity,
                counts.ctypes.data,
                event.ctypes.data,
            )
            if n <= self._capacity:
                break
            self._capacity = n
            event[:] = 0
        return NativeEvaluation(
            [bool(hits >> k & 1) for k in range(self.predicates)],
            (counts[: self.actions] > 0).tolist(),
            event[1] != 0,
        )


def sample_states(exploration: Exploration, stored: int, count: int) -> Iterator[State]:
    """Up to `count` states, evenly spread over the `stored` ones that the search has stored."""
    if exploration.search is None:
        return
    step = max(1, -(-stored // count))
    at = 0
    for block in exploration.search.states():
        for row in block[-at % step :: step]:
            yield exploration.compiled.layout.unpack([int(w) for w in row])
        at += len(block)


__all__ = ["NativeEvaluation", "NativeEvaluator", "sample_states"]
