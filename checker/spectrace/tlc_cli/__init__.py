"""`spectrace tlc`: TLC's command line, output and exit codes.

    arguments ─ flags.py ─▶ session.py ─▶ search.py or simulation.py ─▶ messages.py, dump.py

It extends the search, so it may import the internals of the core.

Tests: python -m pytest tests/tlc_cli
"""
