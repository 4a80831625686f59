"""Looks for a *witness* of each of some TLA+ predicates: a stored state in which it is true.

After a search, this tells which branches and premises were never used, and decides `_POSSIBLE`
(vacuity.py and possibilities.py in core/checking/tla/). The predicates are compiled, and run over
the stored states, which are *rows* of ids, in several threads.

Each predicate is dropped at its first witness. Many are true only deep in a search, so it pays to
try a sample of all levels first. Then only rare or false predicates are evaluated in every state.
"""

from __future__ import annotations

import math
import time
from collections.abc import Collection, Iterable, Iterator
from contextlib import closing
from functools import partial

import numpy as np

from spectrace.core.engines.native.liveness.chunks import run_in_chunks
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.graph import NO_EDGES, ROUND
from spectrace.core.engines.native.tla.heap import STEPS
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.search import REPAYING_SECONDS
from spectrace.core.tla.semantics.terms import Term

STRIDES = (1021, 61)  # of the samples; primes, since states often come in regular patterns
MIN_END = 512  # states that a sample takes from each end of the search
PIECE = 1 << 12  # states that stay in the processor's cache for all predicates


def find_witnesses(
    machine: Machine,
    search: StateStore,
    threads: int,
    predicates: Collection[Term],
    is_sample: bool = False,
) -> dict[Term, Rows]:
    """Returns for each predicate a state in which it is true or has an error, if one is found.

    With `is_sample`, only a sample of the stored states is tried.

    Raises NotCompilable, TimeLimitExceeded, MemoryLimitExceeded, KeyboardInterrupt.
    """
    witnesses: dict[Term, Rows] = {}
    if not predicates:
        return witnesses
    units = dict(zip(predicates, machine.add_formulas(predicates), strict=True))

    def sweep(rows: Rows, _thread: int, chunk: range) -> int:
        with machine.borrow() as context:
            for first in chunk[::PIECE]:
                states = np.arange(first, min(first + PIECE, chunk.stop), dtype=np.int32)
                truths = np.zeros(len(states), np.bool_)
                for predicate, unit in units.copy().items():
                    arrays = rows, states, NO_EDGES, truths
                    done = STEPS.evaluate_formula(context.address, unit, *arrays)
                    # The kernel stops at an error, so `done` is then the position of that state.
                    hits = np.flatnonzero(truths[:done])
                    if len(hits) or done < len(states):
                        witnesses[predicate] = rows[first + min(hits, default=done)].copy()
                        if machine.archive:
                            machine.archive.store(witnesses[predicate][None])
                        units.pop(predicate, None)
        return chunk.stop

    swept = 0
    started = time.thread_time()
    total = search.partition.count if isinstance(search, MemorySearch) else math.inf
    due = ROUND  # the number of states after which busy code is optimised next
    with closing(Pool(threads)) as pool, search.halting():
        for rows in _list_rounds(machine, _sample(search) if is_sample else search.states()):
            run_in_chunks(pool, range(len(rows)), partial(sweep, rows))
            machine.raise_error()
            search.check_halt(True)
            if not units:
                break
            machine.heap.make_room()
            swept += len(rows)
            remaining = (time.thread_time() - started) * (total / max(swept, 1) - 1)
            if swept >= due and remaining > REPAYING_SECONDS and not is_sample:
                due = 2 * swept
                machine.optimise()
    return witnesses


def _sample(search: StateStore) -> Iterator[Rows]:
    """Yields a sparse sample, then the first and the last states, then a denser sample.

    The first and the last levels are so small that an even sample would miss them.
    """
    yield from search.thin_out(STRIDES[0])
    if isinstance(search, MemorySearch):
        states = range(search.partition.count)
        size = min(PIECE, MIN_END + len(states) // STRIDES[1])
        for end in (states[:size], states[size:][-size:]):
            yield from search.partition.arena.read_pieces(end) if end else ()
    yield from search.thin_out(STRIDES[1])


def _list_rounds(machine: Machine, blocks: Iterable[Rows]) -> Iterator[Rows]:
    for block in blocks:
        for first in range(0, len(block), ROUND):
            yield from machine.restore_rows(np.ascontiguousarray(block[first : first + ROUND]))
