"""Checks each key, such as each order of a shop, in a small instance of its own.

A log of a million orders cannot be checked in an instance with a million orders. With `per`, the
user of `validate` or `watch` names a sort, whose identities are the *keys*. If keys cannot affect
each other, the steps of each are checked separately, in an instance with one key.

independence.py decides whether that is sound for a spec, with the help of dependence.py,
key_types.py and stuttering.py. keyed_binding.py and keyed_search.py then validate a log.
"""
