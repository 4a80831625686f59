"""Lowers an instance, a spec with finite sizes, to the simple program that engines generate code
from.

In that program (program.py, made by lowering.py) expressions are total: each operation that could
fail is preceded by an explicit check. layout.py and packing.py say how its states are packed into
64-bit words.
"""
