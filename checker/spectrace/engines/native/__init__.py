"""The native engine: compiles an instance to machine code, and explores its states (run.py)."""
