"""Audits of verdicts that have no trace to replay: the reference interpreter tries to refute them.

search.py is the audit of a search, for every language. It is written against interface.py, which
audit.py and audit_reference.py implement in ../spec/ and ../tla/.
"""
