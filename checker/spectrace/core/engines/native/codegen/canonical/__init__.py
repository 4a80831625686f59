"""Compiles the functions from which the canonical form of a state is computed.

Each state is replaced by the canonical representative of its orbit. Identities are sorted by a
hash of their role in the state. The hash covers the process variables first, and the messages only
if there is a tie. A search tree resolves any remaining ties (McKay, Practical graph isomorphism,
1981). A renaming moves all entries of a word with a few shifts.
"""
