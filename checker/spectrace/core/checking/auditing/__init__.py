"""Audits of verdicts that have no trace to replay: the reference interpreter tries to refute them.

The search runs as generated machine code, in which a bug could give a wrong `holds`. The reference
interpreter is the slow Python code that defines what a spec means.

search.py is the audit of a search, for every language. It compares a `StateMachine` with an
`Engine` (interface.py), which audit.py implements in ../spec/ and ../tla/.
"""
