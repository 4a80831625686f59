"""Finds lemmas for proofs by induction, from the reachable states of small instances.

A proof of a true property fails because induction starts from states that cannot be reached. So
the search takes such a state, and looks for the simplest clause that is false in it but true in all
sampled reachable states. That clause must be proved in turn, until no proof fails.

For example, a client enters when it receives `Grant`, and at most one may be inside. Induction
fails in a state where one is inside and a `Grant` is under way. No sample has both, which gives
`forall c: Client. inside[c] implies not sent Grant`. The proof of that fails in a state with two
grants, which gives the next lemma.

Invariant: every clause that is kept holds in all samples. But nothing here is trusted: the result
is text, which is proved like written lemmas. A bug in the search can only miss a proof.

- sizes.py and walks.py choose the instances and sample them.
- The conditions in a clause come from the types of the variables (vocabulary.py), from the spec's
  text (terms.py, phrases.py), and from what holds in the samples (relations.py, derived.py).
- pool.py finds a clause. The bad state fixes the polarity of every literal, so this is a small
  hitting-set problem, and no candidates are listed as in DuoAI (Yao et al., OSDI 2022).
- backward.py runs the loop above, and search.py allows longer clauses when it is stuck. If it is
  swamped by false ones, it begins again with the atoms that focus.py selects for each bad state.
- find.py tries the proof for any size. If that fails, it adds larger instances, and then does
  without the lemma that failed.

These clauses have a variable for each field. messages/ finds those with one for each message.
"""
