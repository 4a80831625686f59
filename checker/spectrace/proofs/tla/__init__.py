"""`prove` for TLA+: a bridge to the prover of the typed language.

`constants` decides which constants are arbitrary, and `translation/` writes the model for the
prover. `instances` maps states back, so that the TLA+ evaluator can replay each counterexample and
`audit` each proof. `theorem` says what was proved, and `printing` writes found lemmas in TLA+.
"""
