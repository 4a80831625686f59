"""Divides the work on a state graph among threads. The results are those of one thread.

Liveness checking evaluates conditions in all stored states, and computes all their edges. Threads
take that work in *chunks* of consecutive items. Work may stop early, as at a time limit or an
error. The result is then the first item that is not done, and all before it are.

The edges of state n are those from ends[n] to ends[n + 1], in one or more *columns*, such as the
array of targets. So the place of a chunk's edges is known only when all earlier chunks are done.
`join_edges` therefore works in *rounds*: the threads collect some chunks in arrays of their own,
and then copy them to their places. That bounds the extra memory.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import NamedTuple

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.engines.native.liveness.graph import MAX_NODES, Array
from spectrace.core.engines.native.searching.pool import Pool

MIN_CHUNK = 1 << 11  # fewer states or steps are not worth waking a thread
CHUNKS_PER_THREAD = 4  # states differ in their cost, so a thread that is done takes more
ROUND_BYTES = 1 << 19  # of the edges that a thread collects before they are moved to their place

Work = Callable[[int, range], int]
"""Takes the number of its thread and a chunk. Returns the first item that it has not done."""


class EdgeChunk(NamedTuple):
    """The edges of consecutive states, numbered from 0."""

    ends: Array
    columns: Sequence[Array]
    """Each has an entry for every edge, and perhaps unused ones."""


def run_in_chunks(pool: Pool, items: range, work: Work) -> int:
    """Runs `work` on all items, in the threads of a pool. Returns the first item not done."""
    parts = 1 if pool.threads == 1 else CHUNKS_PER_THREAD * pool.threads
    size = max(MIN_CHUNK, -(-len(items) // parts))
    pending = deque(items[first : first + size] for first in range(0, len(items), size))

    def take_chunk() -> range | None:
        with suppress(IndexError):
            return pending.popleft()
        return None

    def serve(thread: int) -> int:
        try:
            while chunk := take_chunk():
                if (done := work(thread, chunk)) < chunk.stop:
                    return done
            return items.stop
        finally:
            pending.clear()  # all earlier chunks have been taken

    return min(pool.map(serve, range(min(pool.threads, len(pending)))), default=items.stop)


def join_edges(
    pool: Pool,
    whole: EdgeChunk,
    collect: Callable[[int, range], EdgeChunk],
    after_round: Callable[[], None],
) -> int:
    """Fills the arrays of a graph, and returns the number of states that have their edges.

    It ends where `collect` has given fewer states than it was asked for, or the columns are full.
    """
    ends, columns = whole
    count = len(ends) - 1
    if count > MAX_NODES:
        raise MemoryLimitExceeded
    size = ends.nbytes + sum(column.nbytes for column in columns)
    step = pool.threads * max(MIN_CHUNK, ROUND_BYTES * count // size)
    chunks: dict[int, EdgeChunk] = {}

    def collect_chunk(thread: int, states: range) -> int:
        chunk = chunks[states.start] = collect(thread, states)
        return states.start + len(chunk.ends) - 1

    def move_chunk(first: int, last: int) -> None:
        chunk = chunks.pop(first)
        ends[first + 1 : last] = ends[first] + chunk.ends[1 : last - first]
        for column, part in zip(columns, chunk.columns, strict=True):
            column[ends[first] : ends[last]] = part[: ends[last] - ends[first]]

    for start in range(0, count, step):
        states = range(start, min(count, start + step))
        run_in_chunks(pool, states, collect_chunk)
        after_round()
        # Find where each chunk begins and ends in the whole. Only chunks that follow each other
        # without a gap count, and only as many states as the columns have room for.
        bounds = [start]
        for first, chunk in sorted(chunks.items()):
            if first == bounds[-1]:
                room = len(columns[0]) - ends[first]
                fitting = int(np.searchsorted(chunk.ends[1:], room, "right"))
                ends[first + fitting] = ends[first] + chunk.ends[fitting]
                bounds.append(first + fitting)
        pool.map(move_chunk, bounds, bounds[1:])
        if bounds[-1] < states.stop:
            return bounds[-1]
    return count


def enlarge(columns: Sequence[Array], length: int) -> list[Array]:
    """Returns longer copies of some columns, whose further entries are undefined."""
    longer = [np.empty((length, *column.shape[1:]), column.dtype) for column in columns]
    for new, old in zip(longer, columns, strict=True):
        new[: len(old)] = old
    return longer
