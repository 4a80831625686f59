"""Maps with thousands of keys, for logs with thousands of nodes.

A plain `Map` is copied on every update. A `LayeredMap` shares a large base with its
predecessors and copies only a small overlay of recent changes. When the overlay grows to about the
square root of the base's size, the two are merged. It equals the plain map with the same pairs.

A state is hashed and compared with its predecessor after each step, so neither may visit all keys.
The hash is an XOR of the pairs, which an update adjusts. And each map remembers its last few
predecessors, with the keys that were set since.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any
from weakref import ref

from spectrace.core.base import MIN_LAYERED_KEYS, hash_items
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.values import Map, Sparse, Value

MAX_PREDECESSORS = 7  # how many a map remembers, besides the direct one


class LayeredMap(Map):
    """A total map with many keys.

    The dict that it inherits from stays empty, so every lookup goes to `__missing__`. `_made` has
    pairs of a weak reference to a predecessor and the key that was set in it, the latest first.

    Invariant: the keys of `_overlay` are also in `_base`; `_hash` is that of the plain
    map, or None until it is needed.
    """

    __slots__ = ("_base", "_overlay")

    def __init__(
        self,
        base: dict[Value, Value],
        overlay: dict[Value, Value] | None = None,
        total: int | None = None,
    ) -> None:
        self._base = base
        self._overlay = overlay or {}
        self._hash = total

    def __missing__(self, key: Value) -> Value:
        return self._overlay[key] if key in self._overlay else self._base[key]

    def get(self, key: Value, default: Any = None) -> Value:
        return self._overlay[key] if key in self._overlay else self._base.get(key, default)

    def __iter__(self) -> Iterator[Value]:
        return iter(self._base)

    def __len__(self) -> int:
        return len(self._base)

    def __contains__(self, key: object) -> bool:
        return key in self._base

    def __bool__(self) -> bool:
        return True

    def whole(self) -> dict[Value, Value]:
        """All pairs in one dict."""
        return {**self._base, **self._overlay} if self._overlay else self._base

    def flatten(self) -> Map:
        """A plain copy."""
        plain = Map(self._base)
        dict.update(plain, self._overlay)
        return plain

    def keys(self) -> Any:
        return self._base.keys()

    def values(self) -> Any:
        return self.whole().values()

    def items(self) -> Any:
        return self.whole().items()

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Map) or isinstance(other, Sparse):
            return False
        if self is other:
            return True
        if isinstance(other, LayeredMap):
            if self._base is other._base:
                return all(self[k] == other[k] for k in {**self._overlay, **other._overlay})
            return hash(self) == hash(other) and self.whole() == other.whole()
        return self.whole() == dict(other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:  # type: ignore[override]
        if self._hash is None:
            self._hash = hash_items(self.items())
        return self._hash

    def __repr__(self) -> str:
        return f"Map({self.whole()!r})"

    def __reduce__(self) -> tuple[Any, ...]:
        return Map, (self.whole(),)

    def _since(self, old: Map) -> set[Value] | None:
        """The keys that may have changed since a recent predecessor; None if `old` is not one."""
        keys = set()
        for before, key in getattr(self, "_made", ()):
            keys.add(key)
            if before() is old:
                return keys
        return None

    def new(self, old: Map) -> list[tuple[Value, Value]]:
        """Returns the items whose values are not the same objects as in `old`."""
        if (keys := self._since(old)) is not None:
            return [(k, x) for k in keys if (x := self[k]) is not old[k]]
        if isinstance(old, LayeredMap) and self._base is old._base:
            return [
                (k, x) for k in {**old._overlay, **self._overlay} if (x := self[k]) is not old[k]
            ]
        return [(k, x) for k, x in self.items() if x is not old[k]]

    def among(self, new: Mapping[Value, Value]) -> Map:
        """Returns a copy with other values for some keys."""
        result: Map = self
        for key, value in new.items():
            result = result.set(key, value)
        return result

    def set(self, key: Value, value: Value) -> Map:
        old = self[key]
        if old is value:
            return self
        total = None if self._hash is None else self._hash ^ hash((key, old)) ^ hash((key, value))
        overlay = {**self._overlay, key: value}
        if len(overlay) ** 2 > len(self._base):
            recent = LayeredMap({**self._base, **overlay}, None, total)
        else:
            recent = LayeredMap(self._base, overlay, total)
        recent._made = ((ref(self), key), *getattr(self, "_made", ())[:MAX_PREDECESSORS])
        return recent


def layer_large_maps(state: State) -> State:
    """The state with large maps replaced by layered ones."""
    if not [x for x in state.values() if type(x) is Map and len(x) >= MIN_LAYERED_KEYS]:
        return state
    return {
        v: LayeredMap(dict(x)) if type(x) is Map and len(x) >= MIN_LAYERED_KEYS else x
        for v, x in state.items()
    }
