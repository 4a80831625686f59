"""A `.spec` instance compiled to Python, which takes given steps and checks what they change.

Unlike model checking, following a log takes few steps from each state, but the states can be large:
thousands of ids, or sequences with thousands of items. So this package avoids work that grows with
the size of the state. steps.py runs actions. properties.py, clauses.py and keyed.py check
properties incrementally. layered.py and shared.py have large maps and sequences that are cheap to
update.
"""
