"""Many runs that answer one question: `sweep` varies sizes, faults and seeds, `weaken` the spec.

    sweep file ─ sweeps/ ─▶ runs of `check`, `prove`, `simulate` or `run` ─▶ tables and plots
    spec ─ mutants/ ─▶ changed specs ─▶ searches ─▶ the changes that no property notices

mutants/ extends the search, so it may import the internals of the core.

Tests: python -m pytest tests/experiments
"""
