"""TLC's order of TLA+ values, which decides CHOOSE and the order of successors.

TLC goes through a set in sorted order, and CHOOSE takes the first element that fits. To give the
same values and traces, the evaluator sorts in the same way. `Order.key` maps a value to a tuple
that Python compares as TLC compares the value. It starts with the kind: 3 has the key
`(_NUMBER, 3)`, and a set has `(_SET, size, sorted keys of its elements)`.

The order of strings depends on the model and the run, so each model has its own `Order`. It starts
with the strings of the spec (language/tlc_order.py), and a string that is computed later comes
after them. The position of a string is its *rank*.
"""

from __future__ import annotations

from bisect import bisect
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import lru_cache
from typing import Any, Protocol

from spectrace.core.tla.semantics.values import (
    Boolean,
    Function,
    LazyFunction,
    LazySet,
    ModelValue,
    Value,
)

_CACHE_SIZE = 200_000
_MANY_STRINGS = 20_000

# TLC cannot compare values of two kinds, except that model values come first
_MODEL_VALUE, _BOOLEAN, _NUMBER, _STRING, _FUNCTION, _SET, _INFINITE = range(7)


@lru_cache(maxsize=64)
def _position_keys(length: int) -> list[tuple[int, int]]:
    return [(_NUMBER, position) for position in range(1, length + 1)]


class TextTable(Protocol):
    """Ranks texts in the order in which it gets them. Compiled code shares it with `Order`."""

    def rank(self, text: str) -> int: ...

    def list_texts(self) -> list[str]: ...


class Order:
    """The order of the values of one model.

    Strings and model values are ordered by when TLC first sees their text. Sets and functions are
    ordered by size, and then by their sorted contents: for functions first all keys, then all
    values.
    """

    def __init__(self, names: Iterable[str] = ()) -> None:
        self._ranks: dict[str, int] = {}
        self._keys: dict[Value, Any] = {}
        self._sorted: dict[frozenset[Value], tuple[Value, ...]] = {}
        self._is_closed = False  # are there so many strings that new ones get no stored rank?
        self.table: TextTable | None = None
        """The table of compiled code, if any. It has all known texts, and ranks the new ones."""
        for name in names:
            self.rank(name)

    @contextmanager
    def activate(self) -> Iterator[None]:
        """Makes this the order in which comparisons look for the first difference."""
        token = _ACTIVE.set(self)
        try:
            yield
        finally:
            _ACTIVE.reset(token)

    def rank(self, text: str) -> int:
        """The position of a string. One that has not been seen comes after all others."""
        if text in self._ranks:
            return self._ranks[text]
        if self._is_closed:
            # The text read as a number: after all stored ranks, and different for each text.
            return len(self._ranks) + int.from_bytes(b"\1" + text.encode(errors="surrogatepass"))
        return self._ranks.setdefault(
            text, self.table.rank(text) if self.table else len(self._ranks)
        )

    def forget(self) -> None:
        """Empties the caches. After very many strings, new ones are ordered by their text."""
        self._keys.clear()
        self._sorted.clear()
        self._is_closed = len(self._ranks) > _MANY_STRINGS

    def list_texts(self) -> list[str]:
        """The strings and names that have been seen, in their order."""
        return self.table.list_texts() if self.table else list(self._ranks)

    def key(self, value: Value) -> Any:
        """What to sort by."""
        if type(value) is int:
            return (_NUMBER, value)
        key = self._keys.get(value)
        if key is None:
            if len(self._keys) > _CACHE_SIZE:
                self._keys.clear()
            key = self._keys[value] = self._make_key(value)
        return key

    def _make_key(self, value: Value) -> Any:
        kind = type(value)
        if kind is str:
            return (_STRING, self.rank(value))
        if kind is ModelValue:
            return (_MODEL_VALUE, self.rank(value.name))
        if kind is Boolean:
            return (_BOOLEAN, value.truth)
        if kind is tuple:
            return (_FUNCTION, len(value), _position_keys(len(value)), list(map(self.key, value)))
        if kind is Function:
            domain = frozenset(value)
            items = [self.key(value[key]) for key in self.sort(domain)]
            return (_FUNCTION, len(value), self.key(domain)[2], items)
        if kind is frozenset:
            return (_SET, len(value), sorted(map(self.key, value)))
        assert isinstance(value, LazySet | LazyFunction), value
        return self._make_key(value.expand()) if value.is_finite() else (_INFINITE, repr(value))

    def sort(self, elements: frozenset[Value]) -> tuple[Value, ...]:
        """The elements of a set, least first."""
        ordered = self._sorted.get(elements)
        if ordered is None:
            if len(self._sorted) > _CACHE_SIZE:
                self._sorted.clear()
            ordered = self._sorted[elements] = tuple(sorted(elements, key=self.key))
        return ordered

    def insert(self, new: Value, elements: frozenset[Value]) -> frozenset[Value]:
        """The set with one more element. It inherits the sorted order of the old one."""
        larger = elements | {new}
        if len(self._sorted) <= _CACHE_SIZE and (ordered := self._sorted.get(elements)):
            position = bisect(ordered, self.key(new), key=self.key)
            self._sorted[larger] = (*ordered[:position], new, *ordered[position:])
        return larger

    def items(self, function: tuple[Value, ...] | Function) -> Sequence[tuple[Value, Value]]:
        """The keys and values of a function, least key first."""
        if isinstance(function, tuple):
            return list(enumerate(function, 1))
        return [(key, function[key]) for key in self.sort(frozenset(function))]


_ACTIVE: ContextVar[Order] = ContextVar("order")


def active_order() -> Order:
    """The order of the model that is being evaluated."""
    return _ACTIVE.get(None) or Order()
