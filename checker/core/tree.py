"""The base of types and of IR nodes: immutable trees that are often dictionary keys."""

from __future__ import annotations

from typing import Any

from spectrace.checker.core.records import content


class Tree:
    """Base of frozen dataclasses.  The hash and other derived results are cached in attributes that start with `_`.  These are
    not compared, copied or pickled."""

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
        object.__setattr__(self, name, result)  # the dataclasses are frozen; accessing `__dict__` would slow them down

    def __getstate__(self) -> dict[str, Any]:
        if self._hash is None and self._free is None and self._reads is None:
            return self.__dict__
        return {name: x for name, x in self.__dict__.items() if not name.startswith("_")}
