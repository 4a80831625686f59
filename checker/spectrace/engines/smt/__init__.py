"""Specs as Z3 terms, for bounded model checking and induction.

No other engine is imported here.
"""
