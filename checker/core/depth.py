"""Limits on the nesting of expressions.  Passes over expressions are recursive.

Reading a spec and binding it have lower limits than Python's stack allows, so later passes do not overflow.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager

READ_DEPTH, BIND_DEPTH, PASS_DEPTH = 900, 1800, 6000  # recursion limits: to read a spec, to bind it, for all later passes


@contextmanager
def at_most(calls: int) -> Iterator[None]:
    """Limits the nested calls within the block; more raise RecursionError.  Afterwards the limit is at least PASS_DEPTH."""
    before, frame = sys.getrecursionlimit(), sys._getframe()
    depth = 1
    while frame.f_back is not None:
        frame, depth = frame.f_back, depth + 1
    sys.setrecursionlimit(depth + calls)
    try:
        yield
    finally:
        sys.setrecursionlimit(max(before, PASS_DEPTH))
