"""Kernels of the breadth-first search.

- bfs.py, expansion.py, insertion.py: expanding states, and storing the new ones.
- parallel.py: the same with several threads.
- edges.py: keeping the edges, for temporal properties.
- pool.py: waking these threads.
- packing.py, packed_rows.py: compressing old states in memory, and reading them.
- canon.py, forget.py: canonical forms under symmetry, and representatives for `--reduce`.
- macro.py, local_search.py, message_lists.py: the macro steps of `--reduce`.
- blocks.py: sorting and compression for the search from disk.
- keys.py, bytestrings.py: the set of the states of a TLA+ search from disk.

A lookup in the table of states mostly misses the processor's caches. So expansion.py collects the
successors of several states in a *batch*, and prefetches their places in the table, before
insertion.py reads them. Commuting steps soon lead to the same state again, so a small cache of
*recent* rows drops many duplicates first. A row that it has forgotten is still found in the table.
"""
