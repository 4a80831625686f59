"""Proofs with Z3: `prove`, `export --to smt2` and `check --crosscheck`.

    module ─ tla/ ─▶ spec ─ smt/ ─▶ queries ─ induction.py ─▶ proof ─ audit.py ─▶ report.py
                       └─ lemmas/ finds what the induction lacks, from sampled states (kernels/)

api.py chooses the method, and any_size.py does the work of `--unbounded`.

Tests: python -m pytest tests/proofs
"""
