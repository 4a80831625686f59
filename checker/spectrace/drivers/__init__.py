"""Tests code with a spec: `drive` chooses steps, and the user's `Driver` takes them in the code.

    spec ─ models/ ─▶ graph.py ─ strategies.py ─▶ behaviours ─ player.py ─▶ the code
    what it did ─ tracking.py ─▶ failure ─ shrinking.py ─▶ result.py

runner.py coordinates these. aio/ runs async code in virtual time, and process/ other programs.
Users import the public names from `spectrace.testing`.

Tests: python -m pytest tests/drivers
"""
