"""Limits on the depth of Python's recursion while a spec is read, and bound to its sizes.

All passes over expressions are recursive. These two early ones may nest fewer calls than later
passes. So an expression that is nested too deeply is rejected early, and later passes do not
overflow the stack.
"""

from spectrace.core.base.thread_stack import limit_call_depth

READ_DEPTH = 900  # nested calls to read a spec
BIND_DEPTH = 1800  # nested calls to bind it

__all__ = ["BIND_DEPTH", "READ_DEPTH", "limit_call_depth"]
