"""Reserves memory for Python's frames, so that recursion needs no system calls.

CPython keeps frames in blocks of 16 KB. It maps a new block when a call does not fit, and unmaps
it when that call returns. The passes over expressions cross such a border thousands of times a
second. A frame that is too large for one block gets a block of the next power of two, and the
calls below it use the rest.
"""

from collections.abc import Callable
from typing import TypeVar

from spectrace.base.thread_stack import with_deep_stack

T = TypeVar("T")
# size of the large frame; about as many words remain free in its block. Unused pages take no
# memory.
WORDS = 1 << 16


def call_with_stack(work: Callable[[], T]) -> T:
    """Calls `work` from a large frame, with enough depth for the passes over expressions."""
    return with_deep_stack(work)()


call_with_stack.__code__ = call_with_stack.__code__.replace(co_stacksize=WORDS)
