"""Checks the calls and replies of clients: `linearizable`, also for isolation levels.

    lines ─ objects/ ─▶ operations ─ choice.py ─▶ subhistories ─ objects/linearize.py ─▶ result.py
                            └─ isolation/ ─▶ dependencies and their cycles ─▶ isolation_result.py

The sequential object is built in (objects/), or a spec of the user's (spec/, tla.py). The part
`logs` reads the files.

Tests: python -m pytest tests/histories
"""
