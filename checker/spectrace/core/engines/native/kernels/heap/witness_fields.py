"""The layout of a *plan*, by which witnesses.py evaluates a group of predicates."""

# The columns for a predicate: its unit, that of its gate or 0, and its cache. That has a range of
# keys, which is empty if nothing may be cached, a first word, and log2 of its entries.
UNIT, GATE, FIRST_KEY, LAST_KEY, OFFSET, BITS = range(6)

MAX_GROUP = 62  # predicates, each with a bit in a mask
MEMBERS = UNIT  # in the row of a group, which those of its predicates follow
