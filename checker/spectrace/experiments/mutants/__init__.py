"""Mutation testing of a spec (`spectrace weaken`): which small changes does no property notice?

`holds` means little if the properties would also hold for a broken protocol. So each *change*, or
*mutant*, breaks the protocol in one place, for example by dropping a guard, and is model checked.
It is *noticed* if that check fails. The others point to properties that may be missing.

edits.py and changes.py make the changes. There are three ways to try them:

- On one instance (a finite configuration of the spec): trials.py, which compiles only the actions
  that differ (variants.py).
- On all instances: instances.py. Each judges many changes at once (verdicts.py), which are merged
  into one spec for that (schemata.py) and compiled once (native_schemata.py).
- For TLA+, tla_changes.py makes the changes, and tla_trials.py tries them with tla_search.py.

The loop over the changes (api.py) and the report (result.py) serve both languages.
"""
