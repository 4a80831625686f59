"""Audits of verdicts that have no trace to replay: the reference interpreter tries to refute them.

search.py is the audit of a search, for every language. It compares a `StateMachine` with an
`Engine` (interface.py), which audit.py implements in ../spec/ and ../tla/.
"""
