"""Translates a TLA+ model with arbitrary constants into the language that `prove` works on.

That *typed language* is the one of spectrace's `.spec` files. The result is text, because the lemma
search quotes and extends the text of a spec; spec.py shows an example. The stages:

1. abstraction.py turns bags into sets where it can. rewriting.py and infinite.py reduce the terms
   to few operators, and to finite sets.
2. paths.py splits the actions at their disjunctions.
3. inference.py finds the types of the variables (types.py), whose ranges have symbolic bounds
   (bounds.py).
4. spec.py and statements.py write the actions and properties. They use formulas.py, sets.py,
   values.py and access.py for expressions, and declarations.py for names and types. bags.py adds
   lemmas about counts.

Invariant: wherever a translated expression has no evaluation error, it has the value of the TLA+
expression. The prover shows that there is no such error, also when a value is stored. So the type
of a variable may be a guess, and a translation may be stricter than TLA+.
"""
