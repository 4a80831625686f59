"""Proofs by induction for all sizes (`prove --unbounded`), in first-order logic.

A sort such as `Node` is uninterpreted, so nothing can be listed: a set is a relation, and a
quantifier of the spec is a quantifier for the solver. The encoding allows every real state and
step, and possibly more. So what is impossible in it is impossible at every size.

- terms/ has the symbolic values, and the symbols of an arbitrary state.
- operators.py and evaluate.py translate expressions, and expr.py says when they are defined.
- steps.py runs actions symbolically, with writing.py, loops.py and removal.py.
- encoding.py builds the queries. induction.py answers them, with small.py, matching.py and solving/
  where the solver does not succeed alone.
- messages.py and copies.py have the formulas about the network.
- fixed/ uses all this for the bounded check of one large instance.
- consistency.py tests the encoding against real steps of a small instance.
"""
