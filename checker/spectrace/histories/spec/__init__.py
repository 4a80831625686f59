"""A `.spec` model as the sequential object against which `spectrace linearizable` checks a log.

Each logged operation is a call of one of the spec's actions. instance.py fills the spec's sorts
with the values in the log, objects.py offers it to the search, and single_value.py prunes that
search for objects like a register.
"""
