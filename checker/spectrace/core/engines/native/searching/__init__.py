"""Breadth-first search in memory and from disk.

The search knows nothing of specs: it sees rows, and the addresses of compiled functions.

In memory, all threads share one array of states and one hash table. The states get the order in
which one thread would find them (parallel.py), so no result depends on the number of threads. A
level is always finished before the search stops. All but the newest states may be compressed
(arena.py).

When memory is full, the finished levels are sorted and stored in compressed blocks. From then on,
each thread reads a part of the last level and collects its successors in a separate table. At the
end of the level they are sorted, merged, and compared with the blocks of all earlier levels
(delayed duplicate detection: Korf, 2003). Parents are not stored, so a counterexample is found
backwards, level by level.

A check that needs all states at once, as for liveness, starts again instead (checking/paging.py).
It is the same search as in memory, but its large arrays are mapped files (paging.py).

Terms:

- row: a state packed into 64-bit words.
- level: the states at one depth.
- partition: an *arena* (array of rows) with its hash table. From disk, each thread has one.
- worker: the buffers, memos and counters of a thread.
- event: a violation, evaluation error or deadlock. It ends the search after its level.
- witness: the first state in which a watched predicate is true.

`MemorySearch` (search.py) and `DiskSearch` (external.py) extend `Search` (running.py), and
offer the queries of `StateStore` (states.py). Their levels are saved by checkpoint.py and levels.py
respectively.
"""
