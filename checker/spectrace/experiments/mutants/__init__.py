"""Mutation testing of a spec: which small changes does no property notice?

edits.py and changes.py make the changes. trials.py tries them on one instance, and compiles only
the actions that differ. With all instances (instances.py), each judges many changes at once
(verdicts.py), which are merged into one spec for that (schemata.py).
"""
