"""Compiles the functions from which symmetry reduction computes the canonical form of a state.

A *sort* is a set of interchangeable *identities*, such as the servers of a protocol. Renaming them
gives an equivalent state, so each state is replaced by the canonical representative of its orbit.

Identities are sorted by a hash of their role in the state (signatures.py). The hash covers the
process variables first, and the messages only if there is a tie. A search tree resolves any
remaining ties (McKay, Practical graph isomorphism, 1981; kernels/search/canon.py). A renaming
(symmetry.py) moves all entries of a word with a few shifts (moves.py), and sorts sets and bags
again (slots.py). For few identities, optimised code sorts them itself, and leaves only the tree to
the kernel (ranking.py).
"""
