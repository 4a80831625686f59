"""Checks histories of transactions against isolation levels, as Adya's thesis (1999) defines them.

`transactions` reads the history, `versions` finds out who read whose write, `graph` holds the
dependencies, `orders` decides the order of writes that nobody observed, and `check` joins them.
"""
