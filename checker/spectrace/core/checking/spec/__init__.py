"""The search, the random walks and the audit of `.spec` files, behind ../interface.py.

loader.py and model.py implement that interface, and call the other modules. Unlike TLA+, these
specs are packed into a fixed number of bits. So a search or walk starts again with wider types
whenever a value does not fit.
"""
