"""Finds lemmas for proofs by induction, from the reachable states of small instances.

Random walks sample the instances: for a proof of any size, several near three nodes, and one with
five if there are quorums. For each counterexample to induction, the search takes the simplest
clause that excludes it and holds in all samples. The counterexample fixes the polarity of every
literal, so this is a small hitting-set problem, and no candidates are listed as in DuoAI (Yao et
al., OSDI 2022).

A state that no clause excludes becomes a sample, and its successors refute all doomed clauses at
once. If one of them violates a property, the next larger language is tried. Atoms with the size of
a set come last: in a small instance they give pigeonhole arguments that the proof for any size
cannot follow.

The clauses that were used are then proved, and those that the others can do without are dropped. If
the proof for any size fails, the search adds larger instances, and then does without the lemma that
failed.
"""
