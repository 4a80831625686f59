"""Breadth-first search in memory and from disk.

The search knows nothing of specs: it sees rows, and the addresses of compiled functions.

Each thread owns the states of one hash partition. In a round, every thread expands its own states
and sends the successors to their owners; then each owner inserts what it received. There are no
locks, and the counts do not depend on the number of threads. A level is always finished before the
search stops.

Which state first reaches another does depend on thread timing. So in every level large enough to
be shared among threads, and in all later ones, a counterexample follows each state's least
predecessor instead of its recorded parent. This makes the counterexample the same with any number
of threads, on disk and on several machines.

When memory is full, the finished levels are sorted and stored in compressed blocks. From then on,
each thread reads a part of the last level and collects its successors in a separate table. At the
end of the level they are sorted, merged, and compared with the blocks of all earlier levels
(delayed duplicate detection: Korf, 2003). Parents are not stored, so a counterexample is found
backwards, level by level.

Terms:

- row: a state packed into 64-bit words.
- level: the states at one depth.
- partition: the states that one thread owns, with their *arena* (array of rows) and hash table.
- lane: a buffer of rows on their way to another partition.
- event: a violation, evaluation error or deadlock. It ends the search after its level.
- witness: the first state in which a watched predicate is true.

`MemorySearch` (search.py) and `DiskSearch` (external.py) extend `Search` (running.py), and
offer the queries of `StateStore` (states.py). Their levels are saved by checkpoint.py and levels.py
respectively.
"""
