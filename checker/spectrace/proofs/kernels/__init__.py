"""Numba kernels for the inner loops of `prove --find-lemmas` (../lemmas/).

circuits.py samples reachable states by random walks, and covers.py finds clauses that hold in them.
"""
