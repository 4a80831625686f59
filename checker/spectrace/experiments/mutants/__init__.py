"""Mutation testing of a spec: which small changes does no property notice?

edits.py and changes.py make the changes. trials.py tries them on one instance, and compiles only
the actions that differ. With all instances (instances.py), each judges many changes at once
(verdicts.py), which are merged into one spec for that (schemata.py).

For TLA+, tla_changes.py makes the changes, and tla_trials.py tries them with tla_search.py. The
loop over the changes (api.py) and the report (result.py) serve both languages.
"""
