"""What a TLA+ model means: its terms, its values, and the reference evaluator.

A `Model` (model.py) consists of terms (terms.py), which evaluate to values (values.py, sets.py).
The *reference evaluator* (evaluator.py) is a Python interpreter that behaves as TLC does, and
against which the compiled search is checked. It is made of expressions.py, which computes values,
actions.py, which finds initial and next states, and library/, which has the built-in operators.
"""
