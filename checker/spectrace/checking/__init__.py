"""`check` and `test` from request to answer: instances, saved searches, unused parts of a spec,
reports for CI.
"""
