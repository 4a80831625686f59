"""Converts between the values of a typed spec and plain Python values.

The code may give a value in any usual form: a list for a set, a dataclass for a record, a member
of an `Enum` for a name. What could hide a bug is refused, such as 1 for `true` or a partial map.
"""

from __future__ import annotations

import enum
import operator
import re
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterable, KeysView, Mapping, Sequence, ValuesView
from collections.abc import Set as AbstractSet
from functools import partial
from typing import Any

from spectrace.core.typed import types
from spectrace.core.typed.values import Bag, Id, Map, Rec, Sparse, Value
from spectrace.report.display import Display
from spectrace.testing.values import SCALARS, TYPE, ConversionError, Record, show_plain

MAX_LISTED = 8  # names in a message
SEQUENCES = (list, tuple, deque, range)
COLLECTIONS = (AbstractSet, KeysView, ValuesView, *SEQUENCES)

Converter = Callable[[Any], Value]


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
    """The conversions for one type."""

    def __init__(self, t: types.Type, display: Display) -> None:
        self.type = t
        self._display = display
        self._convert = _Converters(display).of_part(t)

    def show(self, value: Value) -> str:
        return self._display.value(value, self.type)

    def from_plain(self, given: Any, like: Value = None) -> Value:
        return self._convert(given)

    def to_plain(self, value: Value) -> Any:
        if type(value) in SCALARS:
            return value
        return self._to_plain(value, self.type, False)

    def _to_plain(self, value: Value, t: types.Type, is_key: bool) -> Any:
        """`is_key`: the result has to be hashable."""
        if isinstance(value, Id):
            return self._display.identity(value)
        if isinstance(value, bool | int | str | None):
            return value
        convert = partial(self._to_plain, is_key=is_key)
        match t:
            case types.Option(element):
                return convert(value, element)
            case types.Union(variants):
                return Record({TYPE: value.name, **convert(value, variants[t.index(value.name)])})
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


class SingleProcessShape:
    """The address of a `single process`. The code may call it anything but another process."""

    def __init__(self, name: str, others: Iterable[Any]) -> None:
        self._name = name
        self._others = [other for other in others if other != name]

    def show(self, value: Value) -> str:
        return str(value)

    def from_plain(self, given: Any, like: Value = None) -> Value:
        if given in self._others:
            raise ConversionError(given, f"the process {self._name}", has_shape=True)
        return self._name

    def to_plain(self, value: Value) -> Any:
        return value


class _Converters:
    """Makes the function that converts plain values to those of a type."""

    def __init__(self, display: Display) -> None:
        self.display = display

    def of_part(self, t: types.Type) -> Converter:
        """Like `of`, but it accepts `...`."""
        convert = self.of(t)
        if convert is _convert_int:  # the most frequent type, in one call
            return lambda given: given if type(given) is int else _convert_known(convert, given)
        return partial(_convert_known, convert)

    def of(self, t: types.Type) -> Converter:
        match t:
            case types.Bool():
                return _convert_bool
            case types.Int():
                return _convert_int
            case types.Enum(name, members):
                return partial(_convert_name, name, {member: member for member in members})
            case types.Sort(name):
                identities = {self.display.identity(x): x for x in types.values(t)}
                return partial(_convert_name, name, identities)
            case types.Option(element):
                convert = self.of(element)
                return lambda given: None if given is None else convert(given)
            case types.Record(name, fields):
                converters = {field: self.of_part(part) for field, part in fields}
                return partial(_convert_record, name, converters)
            case types.Union(variants):
                fields_of = {v.name: {n: self.of_part(f) for n, f in v.fields} for v in variants}
                return partial(_convert_variant, fields_of)
            case types.Tuple(parts):
                return partial(_convert_tuple, [self.of_part(part) for part in parts])
            case types.Seq(element):
                return partial(_convert_sequence, self.of_part(element))
            case types.Set(element):
                return partial(_convert_set, self.of(element))
            case types.BagOf(element):
                return partial(_convert_bag, self.of(element))
            case types.MapOf():
                return _MapConverter(t, self.of(t.key), self.of_part(t.val), self.display)
        return _refuse


def _convert_known(convert: Converter, given: Any) -> Value:
    return UNKNOWN if given is ... else convert(given)


def _refuse(given: Any) -> Value:
    raise ConversionError(given, "absent", has_shape=True)


def _convert_bool(given: Any) -> bool:
    if given is True or given is False or type(given).__name__ in ("bool", "bool_"):  # of NumPy
        return bool(given)
    raise ConversionError(given, "True or False")


def _convert_int(given: Any) -> int:
    if type(given) is int:
        return given
    if isinstance(given, bool) or not hasattr(given, "__index__"):
        raise ConversionError(given, "an int")
    return operator.index(given)


def _convert_name(kind: str, named: Mapping[str, Value], given: Any) -> Value:
    if type(given) is str and given in named:
        return named[given]
    spellings: list[object] = [given]
    if isinstance(given, enum.Enum):
        spellings = [given.name, given.value]
        spellings += [name for name in named if name.lower() == given.name.lower()]
    elif isinstance(given, Id):
        spellings = [repr(given)]
    for spelling in spellings:
        if isinstance(spelling, str) and spelling in named:
            return named[spelling]
    names = ", ".join(map(repr, list(named)[:MAX_LISTED]))
    more = ", …" if len(named) > MAX_LISTED else ""
    has_shape = isinstance(given, str | enum.Enum)
    raise ConversionError(given, f"a name of {kind}: {names}{more}", has_shape)


def _convert_part(convert: Converter, given: Any, part: str) -> Value:
    try:
        return convert(given)
    except ConversionError as error:
        raise error.within(part) from None


def split_tagged(given: Any) -> tuple[Any, Any]:
    """The name of a message or variant, and the value that has its fields."""
    if type(given) is dict and type(name := given.get(TYPE)) is str:  # the usual case
        return name, given
    if isinstance(given, Rec):
        return given.name, given.values
    if isinstance(given, Mapping):
        name = given.get(TYPE)
    elif type(given) in (tuple, list):
        name, given = (given[0], given[1:]) if given else (None, given)
    elif isinstance(given, str | enum.Enum):
        name, given = given, ()
    else:
        name = getattr(given, TYPE, None)
        if not isinstance(name, str | enum.Enum):
            name = type(given).__name__
    return (name.name if isinstance(name, enum.Enum) else name), given


def convert_fields(name: str, converters: Mapping[str, Converter], given: Any) -> tuple[Value, ...]:
    """The fields of a record, from a dict, a tuple or an object. It may have further ones."""
    if isinstance(given, Rec):
        given = given.values
    parts: Sequence[Any] = given
    try:
        if isinstance(given, Mapping):
            parts = [given[field] for field in converters]
        elif type(given) not in (tuple, list):
            parts = [getattr(given, field) for field in converters]
    except (KeyError, AttributeError):
        parts = ()
    if len(parts) != len(converters):
        fields = ", ".join(f"`{field}`" for field in converters)
        wanted = f"{name} with the fields {fields}" if fields else f"{name} without fields"
        raise ConversionError(given, wanted)
    values = []
    for (field, convert), part in zip(converters.items(), parts):
        try:
            values.append(convert(part))
        except ConversionError as error:
            raise error.within(f".{field}") from None
    return tuple(values)


def _convert_record(name: str, converters: Mapping[str, Converter], given: Any) -> Rec:
    return Rec(name, convert_fields(name, converters, given))


def _convert_variant(variants: Mapping[str, Mapping[str, Converter]], given: Any) -> Rec:
    name, fields = split_tagged(given)
    if not isinstance(name, str) or name not in variants:
        raise ConversionError(given, f'a record whose "{TYPE}" is {" or ".join(variants)}')
    return _convert_record(name, variants[name], fields)


def _convert_tuple(converters: Sequence[Converter], given: Any) -> tuple[Value, ...]:
    if not isinstance(given, SEQUENCES) or len(given) != len(converters):
        raise ConversionError(given, f"a tuple of {len(converters)} values")
    return tuple(_convert_part(converters[i], x, f"[{i}]") for i, x in enumerate(given))


def _convert_sequence(convert: Converter, given: Any) -> tuple[Value, ...]:
    if not isinstance(given, SEQUENCES):
        raise ConversionError(given, "a list")
    return tuple(_convert_part(convert, x, f"[{i}]") for i, x in enumerate(given))


def _convert_set(convert: Converter, given: Any) -> frozenset[Value]:
    if not isinstance(given, COLLECTIONS):
        raise ConversionError(given, "a set")
    elements = frozenset(_convert_part(convert, x, "{…}") for x in given)
    if len(elements) != len(given):
        raise ConversionError(given, "a set, without duplicates", has_shape=True)
    return elements


def _convert_bag(convert: Converter, given: Any) -> Bag:
    counts: Counter[Value] = Counter()
    if isinstance(given, Mapping):
        for x, count in given.items():
            part = f"[{show_plain(x)}]"
            if _convert_part(_convert_int, count, part) < 0:
                raise ConversionError(count, "a count", has_shape=True).within(part)
            counts[_convert_part(convert, x, "{…}")] += count
    elif isinstance(given, COLLECTIONS):
        counts.update(_convert_part(convert, x, "{…}") for x in given)
    else:
        raise ConversionError(given, "a Counter or a list")
    return Bag(counts)


class _MapConverter:
    def __init__(self, t: types.MapOf, key: Converter, value: Converter, display: Display) -> None:
        self.type = t
        self.convert_key = key
        self.convert_value = value
        self.display = display
        self.has_int_keys = isinstance(t.key, types.Int)
        self.plain_keys: list[tuple[Value, Any]] = []
        if isinstance(t.key, types.Int | types.Enum | types.Sort) and not types.is_sparse(t):
            self.plain_keys = [
                (x, display.identity(x) if isinstance(x, Id) else x) for x in types.values(t.key)
            ]

    def __call__(self, given: Any) -> Map:
        if type(given) is dict and self.plain_keys and len(given) == len(self.plain_keys):
            convert = self.convert_value
            try:
                return Map({key: convert(given[plain]) for key, plain in self.plain_keys})
            except (KeyError, ConversionError):
                pass  # other keys, or an error that needs its location
        return self._convert(given)

    def _convert(self, given: Any) -> Map:
        entries = {}
        for key, value in self._list_items(given):
            if self.has_int_keys and type(key) is str and re.fullmatch(r"-?[0-9]{1,18}", key):
                key = int(key)  # from JSON
            own_key = _convert_part(self.convert_key, key, ".keys()")
            if own_key in entries or not types.is_member(own_key, self.type.key):
                wanted = f"a dict with one entry for each {types.show(self.type.key)}"
                raise ConversionError(given, wanted, has_shape=True)
            try:
                entries[own_key] = self.convert_value(value)
            except ConversionError as error:
                raise error.within(f"[{show_plain(key)}]") from None
        if types.is_sparse(self.type):
            return _PartialSparse(entries)
        if len(entries) < types.card(self.type.key):
            self._add_defaults(given, entries)
        return Map((key, entries[key]) for key in types.values(self.type.key))

    def _add_defaults(self, given: Any, entries: dict[Value, Value]) -> None:
        """Fills the gaps of a `defaultdict` or `Counter`; in another dict they are errors."""
        missing = [key for key in types.values(self.type.key) if key not in entries]
        for key in missing:
            if isinstance(given, Counter):
                entries[key] = self.convert_value(0)
            elif isinstance(given, defaultdict) and given.default_factory:
                entries[key] = self.convert_value(given.default_factory())
            else:
                wanted = (
                    f"a dict with an entry for each {types.show(self.type.key)}, "
                    f"also for {self.display.value(key, self.type.key)}"
                )
                raise ConversionError(given, wanted, has_shape=True)

    def _list_items(self, given: Any) -> Iterable[tuple[Any, Any]]:
        if isinstance(given, Mapping):
            return given.items()
        if isinstance(given, list | tuple):
            are_pairs = all(isinstance(x, list | tuple) and len(x) == 2 for x in given)
            is_indexed = isinstance(self.type.key, types.Int) and self.type.key.lo == 0
            if is_indexed and not (are_pairs and types.is_scalar(self.type.val)):
                return enumerate(given)
            if are_pairs:
                return given
        raise ConversionError(given, f"a dict with an entry for each {types.show(self.type.key)}")


class _PartialSparse(Map):
    """The entries that the code has of a map with a huge range of keys."""

    __slots__ = ()
    __hash__ = Map.__hash__

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Sparse):
            return False
        has_all_listed = all(key in self for key in other)
        return has_all_listed and all(value == other[key] for key, value in self.items())
