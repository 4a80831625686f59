"""The inner loops that are the same for every spec.

Numba compiles them in advance, to the LLVM IR in `generated`.
"""
