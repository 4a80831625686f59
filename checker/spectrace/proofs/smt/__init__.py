"""Specs as Z3 terms, for bounded model checking and induction.

An instance becomes a Boolean formula. Each module builds on those before it: `bits` (truth values),
`terms` and `values` (symbolic values), `expr`, `cells` (states as bits), `rules` (actions) and
`template` (the transition relation). `bmc` and `induction` ask the solver about paths of it.
`unbounded` encodes the same queries for any size, in first-order logic.
"""
