"""Looks for a witness of each of some TLA+ predicates: a stored state in which it is true.

After a search, this tells which branches and premises were never used, and decides `_POSSIBLE`
(vacuity.py and possibilities.py in core/checking/tla/). The predicates are compiled, and run over
the stored states in several threads.

Each predicate is dropped at its first witness. Many are true only deep in a search, so it pays to
try a sample of all levels first. Then only rare or false predicates are evaluated in every state.

Even these are rarely evaluated. Each has a gate, a weaker condition on a few variables like `pc`
(core/tla/vacuity/gates.py). One lookup by the values of these variables tells which of many gates a
state passes. Behind its gate, a predicate is evaluated only if the values that it reads are new.
"""

from __future__ import annotations

import math
import time
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import closing
from functools import partial
from itertools import batched
from random import Random

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.heap import witness_fields as w
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import Context
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.search import REPAYING_SECONDS
from spectrace.core.tla.semantics.terms import TRUE, Term
from spectrace.core.tla.vacuity.gates import group_predicates, weaken

KERNELS = get_kernels("heap/witnesses")

STRIDES = (1021, 61)  # of the samples; primes, since states often come in regular patterns
MIN_END, MAX_END = 512, 4096  # states that a sample takes from each end of the search
PIECE_BYTES = 1 << 21  # of states; with fewer, the threads wait for each other in Python
GATE_BITS, OWN_BITS = 16, 11  # log2 of the entries in the cache of gates, and in a predicate's own
ROUND_PIECES = 8  # for each thread, between two chances to optimise the code

Piece = Callable[[], Rows]
"""Reads some states. Any thread may call it."""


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
    if not predicates:
        return {}
    plan = _Plan(machine, predicates, has_gates=not is_sample)
    # Otherwise reading more states may empty the heap, and give the ids other meanings.
    has_fixed_ids = isinstance(search, MemorySearch) and not machine.archive
    threads = 1 if machine.archive else threads
    witnesses: dict[int, Rows] = {}  # by unit
    settled = np.zeros(len(plan.rows), np.int64)  # -1 for each predicate with a witness
    keys = address_of(plan.keys)
    caches: dict[int, NDArray[np.int64]] = defaultdict(lambda: np.zeros(plan.cache_words, np.int64))

    def examine(context: Context, rows: Rows, cache: NDArray[np.int64]) -> None:
        found = settled.copy()
        if KERNELS.find_witnesses(context.address, rows, plan.rows, keys, address_of(cache), found):
            for member in np.flatnonzero(found > 0):
                witness = witnesses[plan.rows[member, w.UNIT]] = rows[found[member] - 1].copy()
                settled[member] = -1
                if machine.archive:
                    machine.archive.store(witness[None])

    def sweep(thread: int, pieces: Sequence[Piece]) -> int:
        swept = 0
        with machine.borrow() as context:
            for piece in pieces:
                for rows in machine.restore_rows(np.ascontiguousarray(piece())):
                    if not has_fixed_ids:
                        caches.pop(thread, None)
                    examine(context, rows, caches[thread])
                    swept += len(rows)
        return swept

    swept = optimised_at = 0
    started = time.thread_time()
    total = search.partition.count if isinstance(search, MemorySearch) else math.inf
    rounds = _list_sampled(search, threads) if is_sample else _list_rounds(search, threads)
    with closing(Pool(threads)) as pool, search.halting():
        for batch in rounds:
            shares = [batch[thread::threads] for thread in range(min(threads, len(batch)))]
            swept += sum(pool.map(sweep, range(threads), shares))
            machine.raise_error()
            search.check_halt(True)
            if len(witnesses) == len({*plan.units.values()}):
                break
            machine.heap.make_room()
            remaining = (time.thread_time() - started) * (total / max(swept, 1) - 1)
            if swept >= 2 * optimised_at and remaining > REPAYING_SECONDS and not is_sample:
                optimised_at = swept
                machine.optimise()
    return {term: witnesses[unit] for term, unit in plan.units.items() if unit in witnesses}


class _Plan:
    """Compiles predicates, and groups them by the variables that their gates read."""

    def __init__(self, machine: Machine, predicates: Collection[Term], has_gates: bool) -> None:
        self.units = dict(zip(predicates, machine.add_formulas(predicates), strict=True))
        groups = [
            {term: weaken(term, variables) if has_gates else TRUE for term in batch}
            for variables, members in group_predicates(self.units)
            for batch in batched(members, w.MAX_GROUP, strict=False)
        ]
        gates = [gate for group in groups for gate in group.values() if gate is not TRUE]
        gate_units = dict(zip(gates, machine.add_formulas(gates), strict=True))
        self._keys: list[tuple[int, int, int]] = []
        self._random = Random(0)
        rows = []
        self.cache_words = 0
        for group in groups:
            pairs = [(self.units[term], gate_units.get(gate, 0)) for term, gate in group.items()]
            read = {place for _, gate in pairs if gate for place in machine.list_read_places(gate)}
            rows.append((len(pairs), 0, *self._add_cache(read, GATE_BITS if has_gates else 1)))
            for unit, gate in pairs:
                rows.append(
                    (unit, gate, *self._add_cache(machine.list_read_places(unit), OWN_BITS))
                )
        self.rows = np.array(rows, np.int64)
        self.keys = np.array(self._keys, np.uint64)

    def _add_cache(self, places: Collection[int], bits: int) -> tuple[int, int, int, int]:
        masks: dict[int, int] = defaultdict(int)
        for place in places:
            masks[place // 2] |= h.ID_MASK << h.ID_BITS * (place % 2)
        first = len(self._keys)
        self._keys += [(*pair, self._random.getrandbits(64)) for pair in masks.items()]
        offset = self.cache_words
        self.cache_words += len(masks) + 1 << bits
        return first, len(self._keys), offset, bits


def _list_sampled(search: StateStore, threads: int) -> Iterator[Sequence[Piece]]:
    """Yields a sparse sample, then the first and the last states, then a denser sample.

    The first and the last levels are so small that an even sample would miss them.
    """
    yield from _list_rounds(search, threads, STRIDES[0])
    if isinstance(search, MemorySearch):
        states = range(search.partition.count)
        size = min(MAX_END, MIN_END + len(states) // STRIDES[1])
        ends = filter(None, (states[:size], states[size:][-size:]))
        yield [partial(search.partition.arena.read, end) for end in ends]
    yield from _list_rounds(search, threads, STRIDES[1])


def _list_rounds(search: StateStore, threads: int, stride: int = 1) -> Iterator[Sequence[Piece]]:
    """Yields the pieces of each round. They are valid only until the next is read."""
    size = max(1, PIECE_BYTES // (8 * search.kernel.words))
    if isinstance(search, MemorySearch):  # each thread restores the compressed states that it needs
        read, states = search.partition.arena.read, range(0, search.partition.count, stride)
        pieces = (partial(read, states[n : n + size]) for n in range(0, len(states), size))
        yield from batched(pieces, ROUND_PIECES * threads, strict=False)
        return
    for block in search.states() if stride == 1 else search.thin_out(stride):
        views = (block[n : n + size].view for n in range(0, len(block), size))
        yield from batched(views, ROUND_PIECES * threads, strict=False)
