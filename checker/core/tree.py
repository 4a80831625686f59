"""The base of types and of IR nodes: immutable trees that are often dictionary keys."""

from __future__ import annotations

from typing import Any

from spectrace.checker.core.records import content


class Tree:
    """Base of frozen dataclasses.  A tree is hashed once; the hash is kept in it, like other results that depend on nothing else
    (names that start with `_`).  They are no part of its value: not compared, not copied, not pickled."""

    _hash: int | None = None
    _free: frozenset[str] | None = None  # see `traversal.free`
    _reads: frozenset[str] | None = None  # see `traversal.reads`

    def __init_subclass__(cls) -> None:
        cls.__hash__ = Tree.__hash__  # type: ignore[method-assign]  # else `dataclass` adds one that goes through the tree

    def __hash__(self) -> int:
        if self._hash is None:
            self._keep("_hash", hash((type(self), content(type(self))(self))))
        return self._hash  # type: ignore[return-value]

    def _keep(self, name: str, result: Any) -> None:
        object.__setattr__(self, name, result)  # the dataclasses are frozen; a look at `__dict__` would make them slower

    def __getstate__(self) -> dict[str, Any]:
        if self._hash is None and self._free is None and self._reads is None:
            return self.__dict__
        return {name: x for name, x in self.__dict__.items() if not name.startswith("_")}
