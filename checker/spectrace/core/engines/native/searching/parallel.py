"""Expands a range of states with several threads, with exactly the result of one thread.

One thread numbers the states in the order in which it finds them. If several did so, the numbers,
and with them the counterexamples, would depend on their timing. So threads only *stage* what they
find, and the states get their numbers afterwards.

A *round* has these two phases (../kernels/search/parallel.py). First the threads take chunks of the
range, and stage the successors that are new. Then they move these to the arena in the order of
their parents, and evaluate the predicates in them. A thread without work sleeps.

Invariant: the hash table has one slot for each state. During a round, the slot of a new state names
the record with the least parent so far. Between rounds no records exist, and the arena and the
parents are those that one thread would have written.

For example, state 0 has the successors A and B, and state 1 has C and B. The thread of state 1 is
faster, and stages (1, C) and (1, B). The other thread stages (0, A), finds B in the table, and
replaces its record by (0, B). In the order of their parents, A, B and C become states 2, 3 and 4.

The sizes of rounds and chunks depend on measured times, but the order of the states does not.

A *record* is a staged state with its parent, and the *arena* is the array of all stored states.
Threads allocate records in *pages*, each of which belongs to one chunk. So sorting the pages by
their first parent puts all records in order.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.search import round_fields as s
from spectrace.core.engines.native.searching.memory import Region, address_of, allocate_private
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.searching.worker import Kernel, Rows, Worker

PARALLEL_KERNELS = get_kernels("search/parallel")

STAGED_BYTES = 1 << 19  # that a thread should stage in a round
LEAST_SHARES = 8  # of that size in a round, or its serial part would weigh too much
MEMORY_SHARE = 1 / 16  # of the limit, for the buffers of the threads; as much again for staging
HALVINGS = 6  # of the size of chunks within a phase


def count_workers(store: Partition, threads: int) -> int:
    """How many of these threads the memory limit allows."""
    return min(threads, 1 + int(MEMORY_SHARE * store.memory) // store.buffer_bytes)


class Rounds:
    """Runs the rounds of one search, with a *worker* for each thread: its buffers and counters.

    The first worker is `store`, which also has the states, and collects the counters of the others.
    `_r` has the words that the kernels share (../kernels/search/round_fields.py).
    """

    def __init__(self, store: Partition) -> None:
        self.store = store
        self.workers: list[Worker] = [store]
        self.used_bytes = 0  # beside those of the store
        self._max_staged_bytes = int(MEMORY_SHARE * store.memory) // 2
        self._record_bytes = 8 * (store.words + 1)
        self._page_bits = store.batch.bit_length() - 1
        self._records = Region(0)
        self._page_table = np.zeros((0, s.PAGE_WORDS), np.int64)
        self._r = allocate_private(s.WORDS)
        self._r[s.STORE] = address_of(store.p)
        self._r[s.PAGE_BITS] = self._page_bits

    @property
    def records(self) -> int:
        """The address of the last round's records, which stay readable until the next."""
        return self._records.address

    def take_workers(self, kernel: Kernel, threads: int) -> list[Worker]:
        """One worker for each thread. Missing workers are created."""
        while len(self.workers) < threads:
            worker = Worker(kernel, self.store.halt)
            worker.recent[:] = self.store.recent  # stored rows only
            self.workers.append(worker)
        return self.workers[:threads]

    def plan_rows(self, threads: int) -> int:
        """How many new states a round should have. Near a limit they are few, or none."""
        size = max(threads, LEAST_SHARES) * STAGED_BYTES
        staged = min(size, self._max_staged_bytes) // self._record_bytes
        return min(max(1, staged), self.store.rows_left // 3)

    def run(self, workers: list[Worker], sources: int, expected: int) -> int | None:
        """Expands up to so many of the next states, which may have `expected` new successors.

        Returns a status as `Partition.explore` does; None if the memory is too small to begin.
        """
        store = self.store
        r = self._r
        first = store.source
        end = store.end
        self._page_table[: r[s.PAGES]] = 0
        r[s.PAGES] = 0
        self._divide(range(first, first + sources), len(workers))
        # Half as many records again as expected, and a partly filled page for each chunk.
        r[s.ENOUGH_PAGES] = r[s.CHUNKS] + (3 * expected // 2 >> self._page_bits)
        store.grow(expected // 2)
        if not self._reserve(workers, int(r[s.ENOUGH_PAGES])):
            return None
        store.restore_sources(sources)
        store.restore_events(workers)
        store.put(END=first)  # no chunk yet
        try:
            status = self._expand(workers)
            expanded = int(self._bounds[min(r[s.NEXT_CHUNK], r[s.CHUNKS])])
        finally:  # the table must not keep records
            store.put(SOURCE=first, END=end)
            self._commit(workers)
        if store.full:
            return k.STATE_LIMIT
        if status != k.RUNNING:
            return status
        store.put(SOURCE=expanded)
        return k.LEVEL_DONE if expanded == end else k.BUDGET_SPENT

    def append(self, workers: list[Worker], rows: Rows, parents: NDArray[np.uint32]) -> int:
        """Stores distinct new states in which nothing has to be evaluated, in parallel.

        Returns a status, as `Partition.absorb` does.
        """
        store = self.store
        if not store.grow(len(rows)):
            return k.ARENA_FULL
        arrays = address_of(self._r), address_of(rows), address_of(parents)
        shares = zip(workers, store.pool.split(range(len(rows))), strict=False)
        calls = [(worker.p, *arrays, share.start, share.stop) for worker, share in shares]
        store.pool.call(PARALLEL_KERNELS.address("append"), calls)
        store.put(COUNT=store.count + len(rows))
        self._collect_counters(workers)
        return k.RUNNING

    def _divide(self, items: range, threads: int) -> None:
        """Divides items into chunks for the next phase.

        Large chunks come first, for locality, and small ones last, so that the threads end
        together.
        """
        sizes = np.repeat(0.5 ** np.minimum(np.arange(HALVINGS + 1), HALVINGS - 1), threads)
        ends = np.cumsum(sizes) / sizes.sum() * len(items)
        bounds = sorted({0, *ends.astype(np.int64).tolist(), len(items)})
        self._bounds = items.start + np.array(bounds, np.int64)
        self._r[s.BOUNDS] = address_of(self._bounds)
        self._r[s.CHUNKS] = len(bounds) - 1
        self._r[s.NEXT_CHUNK] = 0

    def _run_phase(self, kernel: str, workers: list[Worker]) -> list[int]:
        """Calls a kernel on all workers at once, as `Worker.call` does on one."""
        shared = address_of(self._r)
        calls = [(worker.p, shared) for worker in workers]
        before = [worker.copy_events() for worker in workers]
        try:
            return self.store.pool.call(PARALLEL_KERNELS.address(kernel), calls)
        finally:
            for worker, events in zip(workers, before, strict=True):
                worker.undo_if_halted(events)

    def _expand(self, workers: list[Worker]) -> int:
        """Runs the first phase, and makes room whenever it needs more.

        Returns RUNNING if each chunk that was begun is finished, and else the status of a limit.
        """
        store = self.store
        while True:
            statuses = self._run_phase("expand_chunks", workers)
            if store.halt[0]:
                return k.BUDGET_SPENT
            if not any(statuses):
                return k.RUNNING
            self._collect_counters(workers)
            for worker, status in zip(workers, statuses, strict=True):
                if status == k.BUFFER_FULL and not worker.enlarge_within(store.memory // 2):
                    return k.ARENA_FULL
            pages = int(self._r[s.PAGES])
            if store.count + self._count_new(pages).sum() > store.quota:
                return k.STATE_LIMIT
            if not (self._reserve(workers, 2 * pages) or self._reserve(workers, pages)):
                return k.ARENA_FULL

    def _reserve(self, workers: list[Worker], pages: int) -> bool:
        """Makes space for so many pages, and one more batch of each worker. False if it cannot.

        Records take slots of the hash table, so that may have to grow too. The memory for them, and
        for the buffers of the other workers, is deducted from the store's limit.
        """
        store = self.store
        spare = sum((worker.batch + worker.cap >> self._page_bits) + 1 for worker in workers)
        rows = pages + spare << self._page_bits
        size = max(self._records.size, rows * self._record_bytes)
        more = size + sum(worker.buffer_bytes for worker in self.workers[1:]) - self.used_bytes
        if rows > s.MAX_RECORDS or store.used_bytes + more > store.memory:
            return False
        store.set_aside(more)
        if store.headroom < rows and not store.grow(rows):
            store.set_aside(-more)
            return False
        self.used_bytes += more
        if size > self._records.reserved:
            used = int(self._r[s.PAGES]) * self._record_bytes << self._page_bits
            staged = self._records.view(np.uint8, used)
            self._records = Region(4 * size, size, scattered=True)
            self._records.view(np.uint8, used)[:] = staged
        self._records.grow(size)
        if len(self._page_table) < pages + spare:
            self._page_table = np.pad(self._page_table, ((0, pages + spare), (0, 0)))
        self._r[s.RECORDS] = self._records.address
        self._r[s.PAGE_TABLE] = address_of(self._page_table)
        self._r[s.MAX_PAGES] = pages
        return True

    def _count_new(self, pages: int) -> NDArray[np.int64]:
        """Returns for each of the first pages the number of its records that were not replaced."""
        return self._page_table[:pages, s.FILL] - self._page_table[:pages, s.REPLACED]

    def _commit(self, workers: list[Worker]) -> None:
        """Runs the second phase: numbers the staged states, and moves them to the arena."""
        store = self.store
        pages = self._page_table[: self._r[s.PAGES]]
        order = np.argsort(pages[:, s.FIRST_PARENT], kind="stable")
        targets = np.cumsum(np.append(store.count, self._count_new(len(pages))[order]))
        pages[order, s.TARGET] = targets[:-1]
        self._r[s.ORDER] = address_of(order)
        self._divide(range(len(pages)), len(workers))
        try:
            self._run_phase("commit_chunks", workers)
        finally:
            store.put(COUNT=min(targets[-1], store.quota), FULL=targets[-1] > store.quota)
            self._collect_counters(workers)

    def _collect_counters(self, workers: list[Worker]) -> None:
        for worker in workers[1:]:
            PARALLEL_KERNELS.collect_counters(self.store.p, worker.p)
