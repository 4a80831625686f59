"""Finds lemmas about whole messages and stored elements, for designs of requests and replies.

A lemma such as `forall m in sent Fill. m.token <= issued` has one variable, however many fields the
message has. All other values in it are terms. So its size, and the cost of finding it, do not grow
with the number of possible messages.

- flows.py tells which values are worth comparing. building.py and grammar.py build the terms
  (terms.py) and atoms over some variables (variables.py).
- samples.py walks through instances, and tables.py evaluates terms in all those states at once.
- solver.py finds a counterexample to induction with a few messages (steps.py), and causes.py the
  values in it that matter.
- pool.py finds the simplest clause that excludes it and holds in the samples.
- search.py repeats that until the clauses are inductive, and writing.py turns them into text.

Nothing here is trusted: find.py hands the text to the prover of written lemmas.
"""
