"""`spectrace prove` for TLA+ modules.

The prover only reads spectrace's own *typed language*, that of `.spec` files. So a module is
translated into it, and the results are translated back. The TLA+ evaluator, which is the
interpreter that `spectrace check` uses, checks both directions.

- api.py runs the whole, and result.py is what it returns.
- constants.py decides which constants are arbitrary, and assumptions.py guesses facts about them.
  translation/ writes the model for the prover.
- instances.py maps states back, so that the evaluator can replay each counterexample, and audit.py
  compares the translation with the module after each proof.
- theorem.py says what was proved, and account.py what was not.
- printing.py writes found lemmas in TLA+, lemma_module.py stores them, and tlc_check.py writes
  files with which TLC can test the induction.
"""
