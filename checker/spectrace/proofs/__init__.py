"""Proofs with Z3: `prove`, `export --to smt2` and `check --crosscheck`.

    module ─ tla/ ─▶ spec ─ smt/ ─▶ queries ─ induction.py ─▶ proof ─ audit.py ─▶ report.py
                       └─ lemmas/ finds what the induction lacks, from sampled states (kernels/)

strategy.py chooses the proofs, api.py runs one, and any_size.py does that for any size.

Tests: python -m pytest tests/proofs

A query is one proof obligation, such as that an action preserves an invariant. A TLA+ module is
first translated to a `.spec`. The audit searches for a counterexample to a finished proof with
the reference interpreter, to catch bugs of the prover.
"""
