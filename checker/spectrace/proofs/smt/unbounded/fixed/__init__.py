"""Bounded model checking of an instance whose numbers or states are too large for Boolean terms.

It uses the encoding for any size, in which numbers are integers and sets are relations. theory.py
fixes the sizes, listing.py removes the quantifiers that this makes finite, unrolling.py chains the
steps, and replay.py confirms a counterexample with the reference interpreter. cti.py takes one such
step from an arbitrary state, to show why an induction fails.
"""
