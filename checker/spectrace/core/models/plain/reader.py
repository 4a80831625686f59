"""Converts plain values into the values of a `.spec` model, guided by the expected type.

A plain value is the JSON of a log or a Python object of the code under test. It must be converted
before it can be compared with the spec's state: for the type `set[RM]`, `["RM1", "RM2"]` becomes a
frozenset of two identities. A converter is built once for each type, from those of its parts.

A value may have any usual form (docs/reference/values.md): a list for a set, a dataclass for a
record, a member of an `Enum` for a name. What could hide a bug is refused, such as 1 for `true` or
a partial map. Ranges and capacities are not checked: a value outside them can be read, and is then
reported as a step that the spec does not allow.
"""

from __future__ import annotations

import enum
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, KeysView, Mapping, Sequence, ValuesView
from collections.abc import Set as AbstractSet
from functools import partial
from numbers import Number
from typing import Any

from spectrace.core.base.arguments import suggest_name
from spectrace.core.models.plain.scalars import (
    ConversionError,
    find_name,
    is_bool,
    read_integer,
    read_whole_number,
    show_plain,
)
from spectrace.core.report.display import Display
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.values import REST, Bag, Id, Map, Rec, Sparse, Value, make_dict

TYPE = "type"  # the key for the name of a message or record; no field can have this name
MAX_LISTED = 8  # names in a message
# The types of keys that `_MapConverter` looks up directly. Others could be confused: a dict finds
# the key 1 under True and 1.0, too.
KEY_TYPES = frozenset({int, str})

Converter = Callable[[Any], Value]


class UnreadableValue(Exception):
    """A report, a field or a result cannot be read."""

    def __init__(self, text: str, hint: str | None = None) -> None:
        super().__init__(text)
        self.hint = hint


class _WrongType(ConversionError):
    """A ConversionError that knows the type of the wrong part.

    `wanted` says in words what the value should have been. `has_shape` means that it is of the
    right kind, as a misspelt name is, so that the code under test may be at fault and not its
    driver.
    """

    def __init__(self, given: object, t: types.Type, wanted: str, has_shape: bool = False) -> None:
        super().__init__(given, wanted, has_shape)
        self.type = t


class PlainReader:
    """Makes a converter for each type of one instance. These raise ConversionError.

    A sort is a type such as `Node`, whose members are its identities. Subclasses say which
    identities there are, and add the notations of their own source, such as a log or a driver.
    """

    is_strict = False
    """Refuse 7.0 and "7" for 7, and duplicates in a set. Straight from code, these are bugs."""

    def __init__(self, display: Display) -> None:
        self.display = display
        self._converters: dict[int, tuple[types.Type, Converter]] = {}

    def read(self, t: types.Type, given: Any) -> Value:
        """The value of type `t`. Raises UnreadableValue."""
        cached = self._converters.get(id(t))  # keyed by id, as hashing a type is slow
        if cached is None:
            cached = self._converters[id(t)] = t, self.of(t)
        try:
            return cached[1](given)
        except _WrongType as error:
            text = f"{self.show(error.given)} is not of type {types.show(error.type)}"
            raise UnreadableValue(text, self.suggest(error.type, error)) from None
        except ConversionError as error:
            raise UnreadableValue(f"{self.show(error.given)} is not {error.wanted}") from None

    def show(self, given: Any) -> str:
        return show_plain(given)

    def suggest(self, t: types.Type, error: ConversionError) -> str:
        names = self.list_names(t) or ()
        return suggest_name(str(error.given), names) or f"it must be {error.wanted}"

    def list_names(self, t: types.Type) -> Mapping[str, Value] | None:
        """The members of an enum or the identities of a sort, unless any name may be one."""
        if isinstance(t, types.Sort):
            return {self.display.identity(x): x for x in types.values(t)}
        return {name: name for name in t.members} if isinstance(t, types.Enum) else None

    def read_identity(self, t: types.Sort, given: Any) -> Id:
        """Reads an identity of a sort for which a subclass's `list_names` returns None."""
        raise NotImplementedError

    def complete_sparse(self, t: types.MapOf, given: Any, entries: dict[Value, Value]) -> Map:
        """Returns a map over a huge range from some of its entries, if a subclass allows that."""
        raise _WrongType(given, t, f"a dict with the value of all other keys under `{REST}`")

    def of_part(self, t: types.Type) -> Converter:
        """Builds the converter for a field, an item of a tuple or sequence, or a value of a map.

        It is separate from `of` so that a driver's reader can accept `...` there, as unknown.
        """
        return self.of(t)

    def of(self, t: types.Type) -> Converter:
        """Builds the converter for a type."""
        match t:
            case types.Bool():
                return partial(_convert_bool, t)
            case types.Int():
                return _make_int_converter(t, read_integer if self.is_strict else read_whole_number)
            case types.Enum() | types.Sort() if (names := self.list_names(t)) is not None:
                return partial(_convert_name, t, names)
            case types.Sort():
                return partial(self.read_identity, t)
            case types.Option(element):
                convert = self.of(element)
                return lambda given: None if given is None else convert(given)
            case types.Record() if types.is_dict(t):
                key, value = types.dict_parts(t)
                convert_key = partial(_convert_key, key, self.of(key))
                return partial(_convert_dictionary, t, convert_key, self.of(value))
            case types.Record(_, fields):
                return partial(_convert_record, t, {n: self.of_part(part) for n, part in fields})
            case types.Union(variants):
                return partial(_convert_variant, t, {v.name: self.of(v) for v in variants})
            case types.Tuple(parts):
                return partial(_convert_tuple, t, [self.of_part(part) for part in parts])
            case types.Seq(element):
                return partial(_convert_sequence, t, self.of_part(element))
            case types.Set(element):
                return partial(_convert_set, t, self.of(element), self.is_strict)
            case types.BagOf(element):
                return partial(_convert_bag, t, self.of(element), self.of(types.Int()))
            case types.MapOf():
                return _MapConverter(t, self)
        return partial(_refuse, t)


def is_sequence(given: Any) -> bool:
    return isinstance(given, Sequence) and not isinstance(given, str | bytes | bytearray)


def is_collection(given: Any) -> bool:
    return isinstance(given, list | AbstractSet | KeysView | ValuesView) or is_sequence(given)


def _refuse(t: types.Type, given: Any) -> Value:
    """Rejects every value. It is the converter for a type that has no plain form."""
    raise _WrongType(given, t, "absent", has_shape=True)


def _convert_bool(t: types.Type, given: Any) -> bool:
    if given is True or given is False or is_bool(given):
        return bool(given)
    raise _WrongType(given, t, "True or False")


def _make_int_converter(t: types.Type, read_number: Callable[[Any], int | None]) -> Converter:
    def convert(given: Any) -> int:
        if type(given) is int:
            return given
        if (number := read_number(given)) is None:
            raise _WrongType(given, t, "an int")
        return number

    return convert


def _convert_name(t: types.Type, named: Mapping[str, Value], given: Any) -> Value:
    if type(given) is str and given in named:
        return named[given]
    name = find_name(repr(given) if isinstance(given, Id) else given, named)
    if name is not None:
        return named[name]
    names = ", ".join(map(repr, list(named)[:MAX_LISTED]))
    more = ", …" if len(named) > MAX_LISTED else ""
    has_shape = isinstance(given, str | enum.Enum)
    raise _WrongType(given, t, f"a name of {types.show(t)}: {names}{more}", has_shape)


def _convert_part(convert: Converter, given: Any, part: str) -> Value:
    """Converts a part of a value. An error gets `part`, such as `[2]`, put before its location."""
    try:
        return convert(given)
    except ConversionError as error:
        raise error.within(part) from None


def split_tagged(given: Any, names: Collection[str]) -> tuple[Any, Any]:
    """Splits a message or a variant of a union into its name and the value that has its fields.

        {"type": "Vote", "term": 1}    "Vote" and the same dict
        ["Vote", 1]                    "Vote" and [1]
        "Stop"                         "Stop" and ()
        Vote(term=1)                   its attribute `type` or else its class name, and the object

    The caller must check the name, which may be None or not among `names`. These serve only to find
    the name for a member of an `Enum`.
    """
    if type(given) is dict and type(name := given.get(TYPE)) is str:  # the usual case
        return name, given
    if isinstance(given, Rec):
        return given.name, given.values
    if type(given) in (tuple, list):
        name, given = (given[0], given[1:]) if given else (None, given)
    elif isinstance(given, Mapping):
        name = given.get(TYPE)
    elif isinstance(given, str | enum.Enum):
        name, given = given, ()
    else:
        name = getattr(given, TYPE, None)
        if not isinstance(name, str | enum.Enum):
            name = type(given).__name__
    if isinstance(name, enum.Enum):
        name = find_name(name, names) or name.name
    return name, given


def convert_fields(name: str, converters: Mapping[str, Converter], given: Any) -> tuple[Value, ...]:
    """Converts the fields of a record from a dict, a tuple or an object.

    A dict or an object may have further fields, which are ignored.
    """
    parts = given if type(given) is list else _list_fields(converters, given)
    if parts is None or len(parts) != len(converters):
        fields = ", ".join(f"`{field}`" for field in converters)
        wanted = f"{name} with the fields {fields}" if fields else f"{name} without fields"
        raise _WrongType(given, types.Record(name, ()), wanted)
    values = []
    for field, part in zip(converters, parts):
        try:
            values.append(converters[field](part))
        except ConversionError as error:
            raise error.within(f".{field}") from None
    return tuple(values)


def _list_fields(fields: Collection[str], given: Any) -> Sequence[Any] | None:
    """Returns the values of `fields` in a plain record, in that order; None if it lacks one."""
    try:
        if type(given) is dict or isinstance(given, Mapping):
            return [given[field] for field in fields]
        if type(given) is tuple:
            return given
        if isinstance(given, Rec):
            return given.values
        if given is None or isinstance(given, str | bytes | Number):
            return None
        return [getattr(given, field) for field in fields]
    except KeyError, AttributeError:
        # A named tuple with other names is read by position, unless one of its names is at another
        # position in the spec: `(dst, src)` must not be read as `(src, dst)`.
        pairs = zip(getattr(given, "_fields", ()), fields)
        is_misplaced = any(own != field and own in fields for own, field in pairs)
        return given if isinstance(given, list | tuple) and not is_misplaced else None


def _convert_record(t: types.Record, converters: Mapping[str, Converter], given: Any) -> Rec:
    return Rec(t.name, convert_fields(t.name, converters, given))


def _convert_variant(t: types.Type, variants: Mapping[str, Converter], given: Any) -> Value:
    tag, fields = split_tagged(given, variants)
    name = find_name(tag, variants) or type(given).__name__
    if name not in variants:
        raise _WrongType(given, t, f'a record whose "{TYPE}" is {" or ".join(variants)}')
    return variants[name](fields)


def _convert_tuple(t: types.Type, converters: Sequence[Converter], given: Any) -> tuple[Value, ...]:
    if not is_sequence(given) or len(given) != len(converters):
        raise _WrongType(given, t, f"a tuple of {len(converters)} values")
    return tuple(_convert_part(converters[i], x, f"[{i}]") for i, x in enumerate(given))


def _convert_sequence(t: types.Type, convert: Converter, given: Any) -> tuple[Value, ...]:
    if type(given) is not list and not is_sequence(given):
        raise _WrongType(given, t, "a list")
    items = []
    try:
        for item in given:
            items.append(convert(item))
    except ConversionError as error:
        raise error.within(f"[{len(items)}]") from None
    return tuple(items)


def _convert_set(t: types.Type, convert: Converter, is_strict: bool, given: Any) -> Value:
    if not is_collection(given):
        raise _WrongType(given, t, "a set")
    elements = frozenset([_convert_part(convert, x, "{…}") for x in given])
    if is_strict and len(elements) != len(given):
        raise _WrongType(given, t, "a set, without duplicates", has_shape=True)
    return elements


def _convert_bag(t: types.Type, convert: Converter, convert_count: Converter, given: Any) -> Bag:
    counts: Counter[Value] = Counter()
    if isinstance(given, Mapping):
        for x, written in given.items():
            part = f"[{show_plain(x)}]"
            if (count := _convert_part(convert_count, written, part)) < 0:
                raise ConversionError(written, "a count", has_shape=True).within(part)
            counts[_convert_part(convert, x, "{…}")] += count
    elif is_collection(given):
        counts.update(_convert_part(convert, x, "{…}") for x in given)
    else:
        raise _WrongType(given, t, "a Counter or a list")
    return Bag(counts)


def _convert_key(t: types.Type, convert: Converter, key: Any) -> Value:
    """JSON has only strings as keys, so even a strict reader takes "7" or "true" for one."""
    inner = t.elem if isinstance(t, types.Option) else t
    if type(key) is str and isinstance(inner, types.Int):
        number = read_whole_number(key)
        key = key if number is None else number
    elif type(key) is str and isinstance(inner, types.Bool):
        key = {"true": True, "false": False}.get(key, key)
    return _convert_part(convert, key, ".keys()")


def _convert_dictionary(
    t: types.Type, convert_key: Converter, convert_value: Converter, given: Any
) -> Rec:
    pairs = given.items() if isinstance(given, Mapping) else given
    if not (is_collection(pairs) and all(is_sequence(x) and len(x) == 2 for x in pairs)):
        raise _WrongType(given, t, "a dict, or a list of pairs")
    entries = {
        convert_key(key): _convert_part(convert_value, value, f"[{show_plain(key)}]")
        for key, value in pairs
    }
    if len(entries) < len(pairs):
        raise _WrongType(given, t, "a dict that has each key once", has_shape=True)
    return make_dict(entries)


class _MapConverter:
    """Converts a dict, a list of pairs, or a list that is indexed from 0, into a map.

    Every key must be given, except in a sparse map, one over a huge range, where the key `REST`
    has the value of all others. The same keys tend to come again and again, so they are remembered
    in `usual_keys`, each with its plain form, and then only the values are converted.
    """

    def __init__(self, t: types.MapOf, reader: PlainReader) -> None:
        self.type = t
        self.reader = reader
        self.convert_key = reader.of(t.key)
        self.convert_value = reader.of_part(t.val)
        self.has_int_keys = isinstance(t.key, types.Int)
        self.is_sparse = types.is_sparse(t)
        self.wanted = f"a dict with one entry for each {types.show(t.key)}"
        # Keys are remembered only if a plain key always stands for the same value.
        self.has_fixed_keys = self.has_int_keys or reader.list_names(t.key) is not None
        # The pairs (key, its plain form in the last complete map), in the order of the key type.
        self.usual_keys: list[tuple[Value, Any]] = []

    def __call__(self, given: Any) -> Map:
        usual = self.usual_keys
        is_usual = usual and type(given) is dict and len(given) == len(usual)
        if is_usual and KEY_TYPES.issuperset(map(type, given)):
            convert = self.convert_value
            try:
                return Map({key: convert(given[plain]) for key, plain in usual})
            except KeyError, ConversionError:
                pass  # other keys, or an error that needs its location
        return self._convert(given)

    def _convert(self, given: Any) -> Map:
        t = self.type
        entries = {}
        written = {}
        for key, value in self._list_items(given):
            own_key = self._convert_key(key)
            is_rest = own_key is REST and self.is_sparse
            if own_key in entries or not (is_rest or types.is_member(own_key, t.key)):
                raise _WrongType(given, t, self.wanted, has_shape=True)
            written[own_key] = key
            try:
                entries[own_key] = self.convert_value(value)
            except ConversionError as error:
                raise error.within(f"[{show_plain(key)}]") from None
        if self.is_sparse and REST in entries:
            return Sparse(entries.pop(REST), entries)
        if self.is_sparse:
            return self.reader.complete_sparse(t, given, entries)
        if len(entries) < types.card(t.key):
            self._add_defaults(given, entries)
        elif self.has_fixed_keys and KEY_TYPES.issuperset(map(type, written.values())):
            self.usual_keys = [(key, written[key]) for key in types.values(t.key)]
        return Map((key, entries[key]) for key in types.values(t.key))

    def _convert_key(self, key: Any) -> Value:
        # JSON has only strings as keys, so even a strict reader takes "7" or "true" here.
        if self.has_int_keys and type(key) is str:
            if self.is_sparse and key == REST:
                return REST
            if self.reader.is_strict and (number := read_whole_number(key)) is not None:
                key = number
        elif type(key) is str and isinstance(self.type.key, types.Bool):
            key = {"true": True, "false": False}.get(key, key)
        return _convert_part(self.convert_key, key, ".keys()")

    def _add_defaults(self, given: Any, entries: dict[Value, Value]) -> None:
        """Fills the gaps of a `defaultdict` or `Counter`; in another dict they are errors."""
        for key in types.values(self.type.key):
            if key in entries:
                continue
            if isinstance(given, Counter):
                entries[key] = self.convert_value(0)
            elif isinstance(given, defaultdict) and given.default_factory:
                entries[key] = self.convert_value(given.default_factory())
            else:
                wanted = f"{self.wanted}, also for {self.reader.display.value(key, self.type.key)}"
                raise _WrongType(given, self.type, wanted, has_shape=True)

    def _list_items(self, given: Any) -> Iterable[tuple[Any, Any]]:
        if isinstance(given, Mapping):
            return given.items()
        if isinstance(given, list | tuple):
            are_pairs = all(isinstance(x, list | tuple) and len(x) == 2 for x in given)
            is_indexed = isinstance(self.type.key, types.Int) and self.type.key.lo == 0
            if is_indexed and not (are_pairs and self._are_entries(given)):
                return enumerate(given)
            if are_pairs:
                return given
        raise _WrongType(given, self.type, self.wanted)

    def _are_entries(self, pairs: Sequence[Any]) -> bool:
        """Returns whether a list of pairs has the entries [key, value] of a map with keys from 0.

        `[[0, 5], [1, 7]]` is ambiguous: it may be {0: 5, 1: 7}, or {0: [0, 5], 1: [1, 7]}. The
        second reading wins if each pair can be converted to a value of the map.
        """
        t = self.type.val
        if types.is_scalar(t.elem if isinstance(t, types.Option) else t):
            return True
        try:
            for pair in pairs:
                self.convert_value(pair)
        except ConversionError:
            return all(key == REST or read_whole_number(key) is not None for key, _ in pairs)
        return False
