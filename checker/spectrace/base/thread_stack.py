"""How deep the calls of one thread may nest, whatever the recursion limit of the process is.

`sys.setrecursionlimit` acts on all threads, so a library must not call it. But CPython counts the
calls that remain for each thread, and the blocks here add to this counter and take it back at their
end (docs/decisions/0030-recursion.md). Where the counter is not found, the limit of the process
applies.
"""

from __future__ import annotations

import ctypes
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache, wraps
from types import FunctionType
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
R = TypeVar("R")

PASS_DEPTH = 6000  # nested calls that any pass over an accepted spec can need
SEARCHED_INTS = 20  # the counter is among the first fields of a PyThreadState


@contextmanager
def limit_call_depth(calls: int) -> Iterator[None]:
    """Allows this thread `calls` nested calls within the block; more raise RecursionError."""
    remaining = _remaining_calls()
    added = calls - remaining.value
    remaining.value += added
    try:
        yield
    finally:
        remaining.value -= added


def with_deep_stack(function: Callable[P, R]) -> Callable[P, R]:
    """Decorates an entry point, so that it can nest at least PASS_DEPTH calls."""

    @wraps(function)
    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        with limit_call_depth(max(PASS_DEPTH, _remaining_calls().value)):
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


def _remaining_calls() -> ctypes.c_int:
    """The counter of the current thread, or a number without effect if there is none."""
    offset = _counter_offset()
    if offset is None:
        return ctypes.c_int()
    return ctypes.c_int.from_address(_thread_state_getter()() + offset)


@cache
def _thread_state_getter() -> Callable[[], int]:
    return ctypes.PYFUNCTYPE(ctypes.c_void_p)(("PyThreadState_Get", ctypes.pythonapi))


@cache
def _counter_offset() -> int | None:
    """The offset of the counter in a PyThreadState, which depends on the Python version.

    It is the int that falls by one with each nested call, and that the recursion limit follows."""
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


__all__ = ["PASS_DEPTH", "deepen_methods", "limit_call_depth", "with_deep_stack"]
