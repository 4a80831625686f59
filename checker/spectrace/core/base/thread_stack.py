"""Sets how deep the calls of one thread may nest, whatever the recursion limit of the process is.

The passes over a spec recurse along its syntax tree, and a deeply nested spec needs more than
Python's default limit. But `sys.setrecursionlimit` acts on all threads, so a library must not call
it. CPython counts the calls that remain for each thread in its `PyThreadState`. The blocks here
find this counter with ctypes, add to it, and take that back at their end.

With a newer Python than LATEST_KNOWN, or where the counter is not found, they raise the limit of
the process instead. Raise LATEST_KNOWN once tests/library/test_process_state.py passes on the new
version.

The passes stay recursive because explicit stacks would make the reference interpreter hard to read,
and with the caller's limit the library would refuse specs that the command accepts. Earlier passes
get tighter limits, so a spec that is too deep is refused early, with its location.
"""

from __future__ import annotations

import ctypes
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from functools import cache, wraps
from types import FrameType, FunctionType

PASS_DEPTH = 6000  # nested calls that any pass over an accepted spec can need
SEARCHED_INTS = 20  # the counter is among the first fields of a PyThreadState
LATEST_KNOWN = (3, 15)

# Without the counter: the limit that each thread needs, and under None that of the program.
_limits: dict[int | None, int] = {}
_limits_lock = threading.RLock()


def limit_call_depth(calls: int) -> AbstractContextManager[None]:
    """Allows this thread `calls` nested calls within the block; more raise RecursionError."""
    return _set_process_limit(calls) if _counter_offset() is None else _set_counter(calls)


@contextmanager
def _set_counter(calls: int) -> Iterator[None]:
    remaining = _counter()
    added = calls - remaining.value
    remaining.value += added
    try:
        yield
    finally:
        remaining.value -= added


@contextmanager
def _set_process_limit(calls: int) -> Iterator[None]:
    """Allows `calls` nested calls in the block by the recursion limit of the whole process.

    That limit is the largest that any thread needs, and never below the program's own.
    """
    thread = threading.get_ident()
    outer = _limits.get(thread)
    _need_limit(thread, _measure_depth() + calls)
    try:
        yield
    finally:
        _need_limit(thread, outer)


def _need_limit(thread: int, limit: int | None) -> None:
    with _limits_lock:
        _limits.setdefault(None, sys.getrecursionlimit())
        if limit is None:
            del _limits[thread]
        else:
            _limits[thread] = limit
        sys.setrecursionlimit(max(_limits.values()))
        if len(_limits) == 1:
            _limits.clear()


def _measure_depth() -> int:
    depth = 0
    frame: FrameType | None = sys._getframe()
    while frame:
        depth += 1
        frame = frame.f_back
    return depth


def with_deep_stack[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Decorates an entry point, so that it can nest at least PASS_DEPTH calls."""

    @wraps(function)
    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        with limit_call_depth(max(PASS_DEPTH, _count_remaining_calls())):
            return function(*args, **kwargs)

    return call


def deepen_methods(cls: type) -> None:
    """Applies `with_deep_stack` to the public methods and properties of a class."""
    for name, member in list(vars(cls).items()):
        if name.startswith("_"):
            continue
        if isinstance(member, FunctionType):
            setattr(cls, name, with_deep_stack(member))
        elif isinstance(member, property) and member.fget:
            setattr(cls, name, member.getter(with_deep_stack(member.fget)))


def _count_remaining_calls() -> int:
    if _counter_offset() is None:
        return sys.getrecursionlimit() - _measure_depth()
    return _counter().value


def _counter() -> ctypes.c_int:
    """The counter of the current thread."""
    return ctypes.c_int.from_address(_thread_state_getter()() + (_counter_offset() or 0))


@cache
def _thread_state_getter() -> Callable[[], int]:
    return ctypes.PYFUNCTYPE(ctypes.c_void_p)(("PyThreadState_Get", ctypes.pythonapi))


@cache
def _counter_offset() -> int | None:
    """The offset of the counter in a PyThreadState, which depends on the Python version.

    It is the int that falls by one with each nested call, and that the recursion limit follows."""
    if sys.version_info[:2] > LATEST_KNOWN:
        return None
    try:
        fields = (ctypes.c_int * SEARCHED_INTS).from_address(_thread_state_getter()())
    except AttributeError:  # not CPython, or its C API is hidden
        return None

    def read_fields(depth: int) -> list[int]:
        return read_fields(depth - 1) if depth else list(fields)

    shallow = read_fields(0)
    deep = read_fields(3)
    for i in range(SEARCHED_INTS - 1):
        if shallow[i] - deep[i] == 3 and shallow[i + 1] == deep[i + 1] == sys.getrecursionlimit():
            return i * ctypes.sizeof(ctypes.c_int)
    return None
