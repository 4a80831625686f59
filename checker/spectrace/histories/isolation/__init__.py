"""Checks histories of transactions against isolation levels, as Adya's thesis (1999) defines them.

`transactions` reads the history, `versions` finds out who read whose write, `graph` holds the
dependencies, `orders` decides the order of writes that nobody observed, and `check` joins them.

This is `spectrace linearizable --isolation LEVEL`. A level holds if the transactions' dependencies
(one reads or overwrites another's write, or overwrites what another has read) can be chosen without
a cycle of a kind that the level forbids. Start with check.py.
"""
