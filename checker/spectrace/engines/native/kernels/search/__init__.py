"""Kernels of the breadth-first search.

- bfs.py, insertion.py: expanding states, and storing the new ones.
- canon.py, forget.py: canonical forms under symmetry, and representatives for `--reduce`.
- blocks.py: sorting and compression for the search from disk.
"""
