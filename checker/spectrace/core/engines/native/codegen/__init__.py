"""From a lowered program to LLVM IR: the functions that the search calls (compile.py)."""
