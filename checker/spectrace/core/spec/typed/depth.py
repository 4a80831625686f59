"""Limits on the nesting of expressions. Passes over expressions are recursive.

Reading a spec and binding it may nest fewer calls than later passes, so these do not overflow.
"""

from spectrace.core.base.thread_stack import limit_call_depth

READ_DEPTH = 900  # nested calls to read a spec
BIND_DEPTH = 1800  # nested calls to bind it

__all__ = ["BIND_DEPTH", "READ_DEPTH", "limit_call_depth"]
