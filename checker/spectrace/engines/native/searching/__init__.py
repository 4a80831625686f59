"""Breadth-first search in memory and from disk.

The search knows nothing of specs: it sees rows, and the addresses of compiled functions.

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
