"""Translates PlusCal to TLA+, with the names and the formulas of the official translator.

`translate` runs the passes in this order:

- `tokens` and `parse` read the algorithm into the tree of `syntax`. Expressions stay text.
- `macros` expands macros, `labels` adds or demands labels, and `names` renames what clashes.
- `steps` cuts bodies at their labels, and turns control flow into assignments to `pc` and `stack`.
- `actions` writes a formula for each step, and `specification` the definitions around them.

The layout is also the official one, so that translating a file again changes as little as possible.

The parser is our own, because PlusCal is defined on tokens: an expression is whatever comes before
the next delimiter, and need not be TLA+ until the arguments of macros have been substituted.
"""
