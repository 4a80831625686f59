"""Finds the sizes that a spec leaves out (spec/typed/capacities.py).

The native engine and the solver need a finite *capacity* for every number and collection. Where the
spec gives none, the checker guesses one, and widens it whenever a value overflows (widening.py).
usage.py measures how much of each was needed, and proofs/trial_sizes.py picks them for the solver.
"""
