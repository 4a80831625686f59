"""Kernels of the breadth-first search.

- bfs.py, expansion.py, insertion.py: expanding states, and storing the new ones.
- parallel.py: the same with several threads.
- pool.py: waking these threads.
- packing.py, packed_rows.py: compressing old states in memory, and reading them.
- canon.py, forget.py: canonical forms under symmetry, and representatives for `--reduce`.
- blocks.py: sorting and compression for the search from disk.
"""
