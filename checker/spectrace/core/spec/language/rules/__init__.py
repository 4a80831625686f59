"""The typing rules: functions that take a `TypeChecker` and a syntax node, and return its IR.

The IR (typed/ir.py) is the typed expression tree that the rest of spectrace works on. infer.py has
the table that maps each kind of syntax node to its rule.
"""
