"""Axioms about sizes, quorums, sums and sorted sequences, for `prove --unbounded`.

In a proof for any size, a set is a relation over an uninterpreted sort, so the solver cannot count
or add up its elements. Each such notion gets uninterpreted functions, and axioms that are true of
the real ones at every size. The axioms are incomplete, which can lose a proof but cannot give a
wrong one. Start with theory.py, which collects them for a query.
"""
