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

A clause has one variable for a whole message or stored record, however many fields that has, as in
`forall m in sent Fill. m.token <= issued`. So its size does not grow with the possible messages.

The loop:
- find.py runs the command, status.py shows its progress, and report.py and saving.py its result.
  obstacles.py, suspects.py, parameters.py and gaps.py explain a failure.
- rounds.py alternates between search.py, which is the loop above, and the prover (proving.py).
- facts.py, elections.py and numbering.py have the clauses to begin with (mining.py). pool.py finds
  the cheapest other one against a counterexample (covers.py, costs.py), and writing.py writes them.

What a clause can say:
- variables.py and terms.py define its parts, and flows.py tells which are worth comparing.
- building.py builds the terms, and comparisons.py and grammar.py the conditions on them, the
  *atoms*. Further ones are about quorums (quorums.py, families.py), joins (joins.py) and sums
  (sums.py, quantities.py, linear.py), or are copied from the spec (phrases.py, conditions.py,
  patterns.py).

Where states come from:
- instances.py chooses the small instances, with sizes.py and scaling.py.
- samples.py walks through them (starts.py), and tables.py evaluates a term in all those states.
- solver.py finds a counterexample to induction in the encoding of steps.py or slots.py (states.py),
  and causes.py the values in it that matter.
"""
