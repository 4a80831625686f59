"""Specs as Z3 terms, for bounded model checking and induction (`spectrace prove`).

An *instance*, which is a spec with fixed sizes, has finitely many states. So it becomes a purely
Boolean formula, in which a number has one bit for each of its values. Each module builds on those
before it: `bits` (truth values), `terms` and `values` (symbolic values), `expr` (expressions),
`cells` (states as bits), `rules` (actions) and `template` (the transition relation). `bmc` and
`induction` ask the solver about paths of it.

`plan` lists the queries of a proof by induction, and `unbounded` encodes the same queries for any
size, in first-order logic.
"""
