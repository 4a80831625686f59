"""The search, temporal properties, random walks and audit of TLA+, behind ../interface.py.

loader.py and model.py implement that interface. search.py is the start of a check, temporal.py of
its liveness part, and walks.py of a simulation.
"""
