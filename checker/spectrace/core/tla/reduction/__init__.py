"""Finds the sets of names in which a TLA+ model is symmetric, for `check --reduce`.

A *name* is a model value or a string. Numbers that are only compared become model values first
(numbers.py).

A term is symmetric if permuting the names in its inputs permutes its own value. If the steps, the
constraints and the properties are symmetric, all permutations of a state have the same future, and
the search needs only the first that it finds. By induction, a term is symmetric if

- the permutations leave its constant parts as they are (constants.py), and
- each of its other operators ignores the order of model values (operators.py), or has no choice
  among values that contain permuted ones. The search checks that as it goes (guards.py).

Such a check during the search is a *guard*: for example, that a CHOOSE among nodes has only one
candidate. A guard is symmetric itself, so if it passes in the stored states, it passes in all.
sets.py keeps the sets that remain, and the reason why each other one was given up.
"""
