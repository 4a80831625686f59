"""Reads *plain* values: the JSON of a log or a history, and the Python objects of code under test.

To be compared with a spec's state they must become values of the spec. Drivers, `watch`, `validate`
and the history checkers share the rules for that, which docs/reference/values.md lists.
"""
