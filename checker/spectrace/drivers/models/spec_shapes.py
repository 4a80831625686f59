"""Converts between the values of a `.spec` file and the Python values of code that `drive` tests.

A *shape* does that for one type. The code gets a `set` for a set, a `Counter` for a bag, a `dict`
for a map, and a name for an identity. Elements of sets and keys of maps get hashable forms instead.

What the code gives is converted only to be compared with `==`, and two special values rely on that.
`...` becomes UNKNOWN, which equals everything, so `[1, ...]` fits any sequence of two items that
begins with 1. And of a map with a huge range of keys, the code need only give the entries that
differ from the default.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any

from spectrace.core.interface.machine import (
    TYPE,
    ConversionError,
    Converter,
    PlainReader,
    find_name,
)
from spectrace.core.interface.spec import Display, Id, Map, Sparse, Value, data, types
from spectrace.drivers.models.shapes import Record
from spectrace.drivers.values import SCALARS


class _Unknown:
    """Stands for `...`, which the code gives for a part that it cannot observe."""

    def __eq__(self, other: object) -> bool:
        return True

    def __hash__(self) -> int:
        return 0

    def __str__(self) -> str:
        return "…"


UNKNOWN = _Unknown()


class TypedShape:
    """The conversions for one type.

    unlisted: the identities without data that a recorded run has used, by their sorts and names.
    """

    def __init__(
        self, t: types.Type, display: Display, unlisted: Mapping[tuple[str, str], Id] = {}
    ) -> None:
        self.type = t
        self._display = display
        self._convert = _DriverReader(display, unlisted).of_part(t)

    def show(self, value: Value) -> str:
        return self._display.value(value, self.type)

    def from_plain(self, given: Any, like: Value = None) -> Value:
        return self._convert(given)

    def to_plain(self, value: Value) -> Any:
        if type(value) in SCALARS:
            return value
        return self._to_plain(value, self.type, False)

    def to_key(self, value: Value) -> Any:
        """Like `to_plain`, but hashable."""
        return self._to_plain(value, self.type, True)

    def _to_plain(self, value: Value, t: types.Type, is_key: bool) -> Any:
        """Converts a value of the spec for the code. `is_key`: the result has to be hashable."""
        if isinstance(value, Id):
            plain = self._display.data(value)
            if plain is not None:
                return _freeze(plain) if is_key else plain
            return self._display.identity(value)
        if isinstance(value, bool | int | str | None):
            return value
        convert = partial(self._to_plain, is_key=is_key)
        match t:
            case types.Option(element):
                return convert(value, element)
            case types.Union(variants):
                return Record({TYPE: value.name, **convert(value, variants[t.index(value.name)])})
            case types.Record() if types.is_dict(t):
                value, t = (
                    dict(self._display.list_entries(value)),
                    types.MapOf(*types.dict_parts(t)),
                )
            case types.Record(_, fields):
                return Record({n: convert(x, f) for (n, f), x in zip(fields, value.values)})
            case types.Tuple(parts):
                return tuple(map(convert, value, parts))
            case types.Seq(element):
                return (tuple if is_key else list)(convert(x, element) for x in value)
            case types.Set(element):
                elements = (self._to_plain(x, element, True) for x in value)
                return frozenset(elements) if is_key else set(elements)
            case types.BagOf(element):
                counts = {self._to_plain(x, element, True): value[x] for x in value}
                return Map(counts) if is_key else Counter(counts)
        assert isinstance(t, types.MapOf)
        items = {self._to_plain(k, t.key, True): convert(x, t.val) for k, x in value.items()}
        if is_key:
            return Map(items)
        if isinstance(value, Sparse):
            return defaultdict(partial(convert, value.rest, t.val), items)
        return items


def _freeze(plain: Any) -> Any:
    """A JSON value in a hashable form."""
    if isinstance(plain, dict):
        return Record({key: _freeze(x) for key, x in plain.items()})
    return tuple(map(_freeze, plain)) if isinstance(plain, list) else plain


class SingleProcessShape:
    """The address of a `single process`. The code may call it anything but another process."""

    def __init__(self, name: str, others: Iterable[Any]) -> None:
        self._name = name
        self._others = {other for other in others if other != name}

    def show(self, value: Value) -> str:
        return str(value)

    def from_plain(self, given: Any, like: Value = None) -> Value:
        if find_name(given, self._others) is not None:
            raise ConversionError(given, f"the process {self._name}", has_shape=True)
        return self._name

    def to_plain(self, value: Value) -> Any:
        return value


class _DriverReader(PlainReader):
    """Converts the code's values to the spec's.

    Unlike its base class, it accepts `...` for a part, and some entries of a map with a huge range
    of keys.
    """

    is_strict = True

    def __init__(self, display: Display, unlisted: Mapping[tuple[str, str], Id]) -> None:
        super().__init__(display)
        self.unlisted = unlisted

    def of_part(self, t: types.Type) -> Converter:
        convert = self.of(t)
        usual = int if isinstance(t, types.Int) else None  # the most frequent type, in one call
        return lambda given: (
            given if type(given) is usual else UNKNOWN if given is ... else convert(given)
        )

    def list_names(self, t: types.Type) -> Mapping[str, Value] | None:
        is_huge = isinstance(t, types.Sort) and types.card(t) > types.MAX_DENSE_KEYS
        return None if is_huge else super().list_names(t)

    def read_identity(self, t: types.Sort, given: Any) -> Id:
        """Reads an identity of a sort that is not listed, which only a recorded run has.

        The code gives data, or a name that it has got.
        """
        if isinstance(given, str) and (t.name, given) in self.unlisted:
            return self.unlisted[t.name, given]
        try:
            return data.make_identity(t.name, given)
        except TypeError, ValueError:
            raise ConversionError(given, "a JSON value") from None

    def complete_sparse(self, t: types.MapOf, given: Any, entries: dict[Value, Value]) -> Map:
        return _PartialSparse(entries)


class _PartialSparse(Map):
    """The entries that the code has of a map with a huge range of keys."""

    __slots__ = ()
    __hash__ = Map.__hash__

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Sparse):
            return False
        has_all_listed = all(key in self for key in other)
        return has_all_listed and all(value == other[key] for key, value in self.items())
