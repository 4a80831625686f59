"""Finds races: `drive --threads` overlaps the calls of a driver, and the spec is the judge.

    spec ─ scenarios.py ─▶ calls ─ scheduler.py ─▶ one schedule ─ judge.py ─▶ result.py

runner.py repeats this with other seeds. Real threads run one at a time. They may switch wherever a
patch says so: at locks (primitives.py), lines (lines.py), sockets, files and databases (clients/).
specless/ has `spectrace.race`, for which the code itself is the judge.
Users import the public names from `spectrace.testing.concurrent`.

Tests: python -m pytest tests/races
"""
