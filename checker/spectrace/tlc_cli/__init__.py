"""`spectrace tlc`: TLC's command line, output and exit codes, on top of spectrace's own search.

Scripts and editors that start TLC, and parse what it prints, can then use spectrace unchanged.

    arguments ─ flags.py ─▶ session.py ─▶ search.py or simulation.py ─▶ messages.py, dump.py

sany.py and translate.py stand in for TLC's parser and for the PlusCal translator, and java_home.py
for the `java` that starts them. This package extends the search, so it may import the internals of
the core.

Tests: python -m pytest tests/tlc_cli
"""
