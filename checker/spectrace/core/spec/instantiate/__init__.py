"""Turns a model and its sizes into a finite instance.

bind.py is the entry point. binder.py retypes expressions and statements for the sizes; the other
modules turn networks, faults, bounds and scenarios into ordinary variables and actions.
"""
