"""State space reduction (`--reduce`).

It drops messages that can never be used again, and merges local states that no step or property can
distinguish.

Both are computed before the search, from each process's graph of local states. Merged states are
bisimilar, so verdicts and the lengths of shortest counterexamples are preserved; only the number of
states shrinks.
"""
