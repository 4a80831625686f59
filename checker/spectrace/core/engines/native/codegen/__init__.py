"""Generates the LLVM IR of the functions that the native search calls for one spec.

The input is a *program*: a spec with fixed sizes, lowered to total expressions, explicit checks and
assignments (spec/lower/). The code works on *rows*, states packed into 64-bit words.

Start at compile.py, which lists the functions. actions.py compiles statements, expressions.py
expressions, predicates.py the properties, and canonical/ the symmetry reduction. They build on
values/ (operations on packed values) and llvm/ (the text of the IR). Most other modules are
optimisations that do not change any result.
"""
