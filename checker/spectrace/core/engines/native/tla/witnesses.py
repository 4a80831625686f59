"""Looks for stored states that satisfy some predicates, with machine code.

Each predicate is dropped at its first witness. Many are true only deep in a search, so thin samples
of all levels come first, and only rare or false predicates are evaluated in every state.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import closing
from functools import partial

import numpy as np

from spectrace.core.engines.native.liveness.chunks import run_in_chunks
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.graph import NO_EDGES, ROUND
from spectrace.core.engines.native.tla.heap import STEPS
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.tla.semantics.terms import Term

STRIDES = (1021, 31)  # of the samples; primes, since states often come in regular patterns
MIN_SAMPLE = 64  # states
PIECE = 1 << 12  # states that stay in the processor's cache for all predicates


def find_never_true(
    machine: Machine, search: StateStore, threads: int, predicates: Collection[Term]
) -> set[Term]:
    """The predicates that are false, without an error, in all stored states.

    Raises NotCompilable, TimeLimitExceeded, MemoryLimitExceeded, KeyboardInterrupt.
    """
    units = dict(zip(predicates, machine.add_formulas(predicates), strict=True))

    def sweep(rows: Rows, _thread: int, chunk: range) -> int:
        with machine.borrow() as context:
            for first in chunk[::PIECE]:
                states = np.arange(first, min(first + PIECE, chunk.stop), dtype=np.int32)
                truths = np.zeros(len(states), np.bool_)
                for predicate, unit in units.copy().items():
                    arrays = rows, states, NO_EDGES, truths
                    done = STEPS.evaluate_formula(context.address, unit, *arrays)
                    if done < len(states) or truths.any():
                        units.pop(predicate, None)
        return chunk.stop

    unoptimised = 0  # states
    with closing(Pool(threads)) as pool, search.halting():
        for rows in _list_rounds(search):
            run_in_chunks(pool, range(len(rows)), partial(sweep, rows))
            machine.raise_error()
            search.check_halt(True)
            if not units:
                break
            machine.heap.make_room()
            unoptimised += len(rows)
            if unoptimised >= ROUND:
                unoptimised = 0
                machine.optimise()
    return set(units)


def _list_rounds(search: StateStore) -> Iterator[Rows]:
    count = sum(search.level_sizes)
    samples = [search.thin_out(stride) for stride in STRIDES if count >= MIN_SAMPLE * stride]
    for blocks in (*samples, search.states()):
        for block in blocks:
            for first in range(0, len(block), ROUND):
                yield np.ascontiguousarray(block[first : first + ROUND])
