"""The base of types and of IR nodes: immutable trees that are often dictionary keys.

They cache their hashes and other derived results in their own attributes. That works although they
are `frozen`, which for these dataclasses only the type checker enforces (base/fast_dataclass.py).
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import wraps
from typing import Any

from spectrace.core.base.fast_dataclass import content


class Tree:
    """Base of frozen dataclasses that cache their hash.

    The attributes for cached results start with `_`. They are not compared, copied or pickled.
    """

    _hash: int | None = None
    _free: frozenset[str] | None = None  # see `traversal.free_names`
    _reads: frozenset[str] | None = None  # see `traversal.reads`

    def __init_subclass__(cls) -> None:
        cls.__hash__ = Tree.__hash__  # type: ignore[method-assign]  # else `dataclass` adds one that is not cached

    def __hash__(self) -> int:
        value = self._hash
        if value is None:
            value = self._hash = hash((type(self), content(type(self))(self)))
        return value

    def __getstate__(self) -> dict[str, Any]:
        state = self.__dict__.copy()  # another thread may add a cached result meanwhile
        if len(state) == len(self.__field_table__):  # type: ignore[attr-defined]
            return state
        return {name: x for name, x in state.items() if name[0] != "_"}


def memoized_in_tree[T, R](function: Callable[[T], R]) -> Callable[[T], R]:
    """Memoizes a function of a tree in an attribute of that tree, unless its result is None.

    A dictionary would have to hash and compare trees.
    """
    name = sys.intern(f"_{function.__module__}.{function.__name__}")

    @wraps(function)
    def memoized(tree: T) -> R:
        result = getattr(tree, name, None)
        if result is None:
            result = function(tree)
            setattr(tree, name, result)
        return result

    return memoized
