"""Emits LLVM code for the values of a spec: how they are held, and the operations on them.

The functions here do not compute values. Each appends instructions to the function under
construction, `gen.fn`, and returns the operand that will hold the result. Start at operands.py.
spec/lower/layout.py says how values are packed into bits.
"""
