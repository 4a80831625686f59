"""The *kernels*: inner loops of the native engine that are the same for every spec.

Numba compiles them in advance, to the LLVM IR in `generated`, so users need no Numba. After any
change of their sources, run `python tests/generate_kernels.py`.

A kernel takes its many arguments as one array of words. The `*fields.py` modules name the indices;
they and kernel_code.py are all that the rest of spectrace imports, because the others need Numba.

Each folder has the kernels of one job. They share the hash table of packed states (table.py) and
access to raw memory (instructions.py).
"""
