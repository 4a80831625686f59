"""Turns a model and its sizes into a finite instance.

A *model* is a type-checked `.spec` whose sorts and parameters have no values yet. To *bind* it is
to give them values, such as `RM = 3`. The resulting *instance* is the transition system that the
engines search.

bind.py is the entry point. binder.py retypes expressions and statements for the sizes; the other
modules turn networks, faults, bounds and scenarios into ordinary variables and actions.
"""
