"""Decides what is checked in a module that has a PlusCal algorithm.

The algorithm stands in a comment, and its translation to TLA+ is pasted into the same file. TLC
reads only the translation, even if the algorithm was edited since. This package notices a stale or
missing translation (comparison.py), and can make a new one in memory (reading.py). loading.py is
the entry point. The translator itself is in ../pluscal/.
"""
