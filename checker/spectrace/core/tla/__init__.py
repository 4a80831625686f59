"""Everything that reads and evaluates TLA+ in Python, as TLC does.

language/     parses modules and a configuration into a `Model` of terms
semantics/    the terms and values, and the reference evaluator, which interprets them
pluscal/      translates PlusCal to TLA+
algorithms/   decides whether a module's algorithm or its written translation is checked
reduction/    finds the symmetry of a model for `--reduce`
vacuity/      finds the parts of a model that a search has never used
modules/      the built-in modules that are written in TLA+
replay.py     confirms the traces that a search reports
effects.py    says what operators such as `TLCSet` mean for temporal properties
"""
