"""Translates a TLA+ model with arbitrary constants into the typed language of the prover.

The result is text, because the lemma search quotes and extends the text of a spec. The stages:

1. `abstraction` turns bags into sets where it can. `rewriting` and `infinite` reduce the terms to
   few operators, and to finite sets.
2. `paths` splits the actions at their disjunctions.
3. `inference` finds the `types` of the variables, whose ranges have symbolic `bounds`.
4. `spec` writes the actions and properties. It uses `formulas`, `sets`, `values` and `access` for
   expressions, and `declarations` for names and types. `bags` adds lemmas about counts.

Invariant: wherever a translated expression has no evaluation error, it has the value of the TLA+
expression. The prover shows that there is no such error, also when a value is stored. So the type
of a variable may be a guess, and a translation may be stricter than TLA+.
"""
