"""Compiles LLVM IR to machine code in memory, and caches it between runs.

Code is first built without optimisation. A search that runs long enough replaces it (compiled.py).
"""
