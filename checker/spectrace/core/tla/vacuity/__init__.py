"""Finds the parts of a TLA+ model that a search has never used.

A `holds` says little if a branch of `Next` is never taken, or if the invariant `P => Q` holds only
because P is never true. So `check` lists such parts as not checked. The *route* to a part is a
formula that is true when the part is used, such as P for that Q.

Each part gets a state predicate, and a state that satisfies it is a *witness* that the part is
used. Witnesses are sought among the stored states after the search, so the search itself does not
change, and it does not matter whether it had threads, went to disk or was resumed.

- parts.py: the branches of `Next` and the premises of properties, with the routes to them.
- conditions.py: the state predicate for a route.
- switches.py: the constant that explains why a part has no witness.
- fairness.py: whether the fairness conditions may exclude behaviours that `Next` allows.

core/checking/tla/vacuity.py runs these, and core/report/tla/vacuity.py writes the entries.
"""
