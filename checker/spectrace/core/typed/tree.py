"""The base of types and of IR nodes: immutable trees that are often dictionary keys."""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar

from spectrace.base.fast_dataclass import content


class Tree:
    """Base of frozen dataclasses.  The hash and other derived results are cached in attributes that
    start with `_`.  These are not compared, copied or pickled.
    """

    _hash: int | None = None
    _free: frozenset[str] | None = None  # see `traversal.free`
    _reads: frozenset[str] | None = None  # see `traversal.reads`

    def __init_subclass__(cls) -> None:
        cls.__hash__ = Tree.__hash__  # type: ignore[method-assign]  # else `dataclass` adds one that is not cached

    def __hash__(self) -> int:
        found = self._hash
        if found is None:
            found = self._hash = hash((type(self), content(type(self))(self)))
        return found

    def _keep(self, name: str, result: Any) -> None:
        setattr(self, name, result)  # accessing `__dict__` would slow the object down

    def __getstate__(self) -> dict[str, Any]:
        found = self.__dict__.copy()  # another thread may add a cached result meanwhile
        if len(found) == len(self.__dataclass_fields__):  # type: ignore[attr-defined]
            return found
        return {name: x for name, x in found.items() if name[0] != "_"}


T = TypeVar("T")
R = TypeVar("R")


def memoized_in_tree(function: Callable[[T], R]) -> Callable[[T], R]:
    """Memoizes a function of a tree in the tree itself: a cache would hash and compare trees.

    None is not memoized.
    """
    name = sys.intern(f"_{function.__module__}.{function.__name__}")

    @wraps(function)
    def result(tree: T) -> R:
        found = getattr(tree, name, None)
        if found is None:
            setattr(tree, name, found := function(tree))
        return found

    return result
