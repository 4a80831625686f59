"""Reads JSON values of a log as values of the spec, by the expected type.

Numbers, bools, members of enums and names of identities stand for themselves; null is none; lists
are sequences, sets and tuples; objects are records and maps. `[values.TYPE]` of a binding
translates other notations.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.conformance.logs.tables import ROUNDED
from spectrace.core.typed import types
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.values import REST, Bag, Id, Map, Rec, Sparse, Value

NUMBER = re.compile(r"-?\d{1,400}", re.ASCII)  # some programs write numbers as strings
DECIMAL = re.compile(r"-?\d{1,400}(\.\d{1,400})?([eE][+-]?\d\d?)?", re.ASCII)
MAX_CACHED = 1000  # values for each field

FieldReader = Callable[[Any, Any], Value]


class UnreadableValue(Exception):
    """The JSON value is not of the expected type."""

    def __init__(self, text: str, hint: str | None = None) -> None:
        super().__init__(text)
        self.hint = hint


class ForeignValue(UsageError):
    """A value that no state of the spec can have, in a field that was readable on other lines.

    This means that the log contradicts the spec, not that the binding is wrong.
    """


def text_of(encoded: Any) -> str:
    """A JSON scalar as a key of `[values.TYPE]` or as the name of an identity."""
    if encoded is None:
        return "null"
    if isinstance(encoded, bool):
        return "true" if encoded else "false"
    return str(encoded)


class Decoder:
    """Reads JSON as values of one instance.

    `written`: type → notation in the log → notation in the spec.
    """

    def __init__(self, instance: Instance, written: dict[str, dict[str, str]]) -> None:
        self.written = written
        self.readers: dict[int, tuple[types.Type, Callable[[Any], Value]]] = {}
        # the fields that were readable at least once, each with the name of the type
        self.readable_fields: set[tuple[str, str | None]] = set()
        # With one instance for each key, every name of this sort is the only identity.
        self.key_sort: str | None = None
        self.keys_read: set[str] = set()
        self.identities = {
            s: {name: Id(s, i) for i, name in enumerate(_names(instance, s))}
            for s in instance.model.sorts
        }

    def read(self, t: types.Type, encoded: Any) -> Value:
        """The value of type t. Ranges are not checked. Raises UnreadableValue."""
        cached = self.readers.get(id(t))  # keyed by id, as hashing a type is slow
        if cached is None:
            cached = self.readers[id(t)] = t, self._reader(t)
        return cached[1](encoded)

    def field(self, event: Any, t: types.Type, encoded: Any, text: str) -> Value:
        """The value of a field of the event `at`.

        `text`: the field as the binding writes it. If the value is not of type t, raises
        ForeignValue, or UsageError if the field was never readable.
        """
        key = (text, _type_name(t))
        try:
            value = self.read(t, encoded)
        except UnreadableValue as why:
            kind = ForeignValue if key in self.readable_fields else UsageError
            raise kind(f"{event.place}: `{text}`: {why}", why.hint) from None
        self.readable_fields.add(key)
        return value

    def field_reader(self, t: types.Type, text: str) -> FieldReader:
        """`field` for one field, as a faster function of the event and the JSON value."""
        cache: dict[Any, Value] = {}
        is_number = isinstance(t, types.Int) and t.name not in self.written
        key = (text, _type_name(t))

        def read_field(event: Any, encoded: Any) -> Value:
            kind = type(encoded)
            if kind is str or kind is bool or encoded is None:  # numbers would collide: True == 1
                if encoded in cache:
                    return cache[encoded]
                value = self.field(event, t, encoded, text)
                if len(cache) < MAX_CACHED and not self.keys_read:
                    cache[encoded] = value
                return value
            if kind is int and is_number and key in self.readable_fields:
                return encoded
            return self.field(event, t, encoded, text)

        return read_field

    def _reader(self, t: types.Type) -> Callable[[Any], Value]:
        """A reader for one type, with fast paths for the common cases."""
        if getattr(t, "name", None) in self.written:
            return lambda encoded: self._read(t, encoded)
        match t:
            case types.Int():
                return lambda encoded: encoded if type(encoded) is int else self._read(t, encoded)
            case types.Sort(s, _) | types.Enum(s, _):
                by_name = (
                    self.identities[s] if isinstance(t, types.Sort) else {m: m for m in t.members}
                )
                return lambda encoded: (
                    by_name[encoded]
                    if type(encoded) is str and encoded in by_name
                    else self._read(t, encoded)
                )
            case types.Option(e) if getattr(e, "name", None) not in self.written:
                inner = self._reader(e)
                return lambda encoded: None if encoded is None else inner(encoded)
            case types.Record(name, fields):
                field_readers = [(n, self._reader(f)) for n, f in fields]
                return lambda encoded: (
                    Rec(
                        name,
                        tuple([f(x) for (_, f), x in zip(field_readers, encoded, strict=True)]),
                    )
                    if type(encoded) is list and len(encoded) == len(field_readers)
                    else self._read(t, encoded)
                )
            case types.Seq(e, _):
                read_item = self._reader(e)
                return lambda encoded: (
                    tuple([read_item(x) for x in encoded])
                    if type(encoded) is list
                    else self._read(t, encoded)
                )
        return lambda encoded: self._read(t, encoded)

    def _read(self, t: types.Type, encoded: Any) -> Value:
        name = _type_name(t)
        if name in self.written and not isinstance(encoded, list | dict):
            other = self.written[name].get(text_of(encoded))
            if other is not None:
                return self._literal(t, other)
        match t:
            case types.Option(e):
                return None if encoded is None else self.read(e, encoded)
            case types.Bool() if isinstance(encoded, bool):
                return encoded
            case types.Int() if isinstance(encoded, int) and not isinstance(encoded, bool):
                return encoded
            case types.Int() if isinstance(encoded, float) and encoded.is_integer():
                return int(encoded)
            case types.Int() if isinstance(encoded, str) and NUMBER.fullmatch(encoded):
                return int(encoded)
            case types.Int() if isinstance(encoded, str) and _is_whole_number(encoded):
                return int(Decimal(encoded))
            case types.Enum(_, members):
                if encoded in members:
                    return encoded
                raise UnreadableValue(
                    f"{_abbreviate(encoded)} is not of type {types.show(t)}",
                    self._hint(name, encoded, members),
                )
            case types.Sort(s, _):
                return self._identity(s, encoded)
            case _ if isinstance(encoded, list | dict):
                return self._structure(t, encoded)
        raise UnreadableValue(f"{_abbreviate(encoded)} is not of type {types.show(t)}")

    def _literal(self, t: types.Type, text: str) -> Value:
        if text == "none" and isinstance(t, types.Option):
            return None
        t = t.elem if isinstance(t, types.Option) else t
        if isinstance(t, types.Int):
            return int(text)
        if isinstance(t, types.Bool):
            return text == "true"
        return self._identity(t.name, text) if isinstance(t, types.Sort) else text

    def _identity(self, sort: str, encoded: Any) -> Id:
        if sort == self.key_sort and encoded is not None and not isinstance(encoded, list | dict):
            self.keys_read.add(text_of(encoded))
            return Id(sort, 0)
        by_name = self.identities[sort]
        identity = None
        if isinstance(encoded, str):
            identity = by_name.get(encoded)
        elif not isinstance(encoded, list | dict):
            identity = by_name.get(text_of(encoded))
        if identity is None:
            raise UnreadableValue(
                f"{_abbreviate(encoded)} is not of type {sort}", self._hint(sort, encoded, by_name)
            )
        return identity

    def _hint(self, name: str | None, encoded: Any, names: Any) -> str:
        suggestion = suggest_name(text_of(encoded), names)
        listed = ", ".join(list(names)[:12]) + (" …" if len(names) > 12 else "")
        return f"{suggestion or f'there are {listed}'}; `[values.{name}]` maps other spellings"

    def _structure(self, t: types.Type, encoded: Any) -> Value:
        match t:
            case types.Record(name, fields) if isinstance(encoded, dict) and all(
                f in encoded for f, _ in fields
            ):
                return Rec(name, tuple(self.read(ft, encoded[f]) for f, ft in fields))
            case types.Record(name, fields) if isinstance(encoded, list) and len(encoded) == len(
                fields
            ):
                return Rec(
                    name,
                    tuple(self.read(ft, x) for (_, ft), x in zip(fields, encoded, strict=True)),
                )
            case types.Tuple(es) if isinstance(encoded, list) and len(encoded) == len(es):
                return tuple(self.read(e, x) for e, x in zip(es, encoded, strict=True))
            case types.Seq(e, _) if isinstance(encoded, list):
                return tuple(self.read(e, x) for x in encoded)
            case types.Set(e, _) if isinstance(encoded, list):
                return frozenset(self.read(e, x) for x in encoded)
            case types.BagOf(e, _) if isinstance(encoded, list):
                bag = Bag()
                for x in encoded:
                    bag = bag.add(self.read(e, x))
                return bag
            case types.MapOf(k, v) if isinstance(encoded, dict) and types.is_sparse(t):
                pairs = {
                    self.read(k, int(x)): self.read(v, y) for x, y in encoded.items() if x != REST
                }
                if REST in encoded:
                    return Sparse(self.read(v, encoded[REST]), pairs)
                raise UnreadableValue(
                    f"{_abbreviate(encoded)} lacks the value of all other keys, `{REST}`"
                )
            case types.MapOf(k, v) if isinstance(encoded, dict):
                entries = {
                    self.read(k, int(x) if isinstance(k, types.Int) else x): self.read(v, y)
                    for x, y in encoded.items()
                }
                if len(entries) == types.card(k):
                    return Map(entries)
                raise UnreadableValue(
                    f"{_abbreviate(encoded)} should have each {types.show(k)} as a key"
                )
        raise UnreadableValue(f"{_abbreviate(encoded)} is not of type {types.show(t)}")


def _type_name(t: types.Type) -> str | None:
    return getattr(t.elem if isinstance(t, types.Option) else t, "name", None)


def _is_whole_number(text: str) -> bool:
    """Is this an integer in another notation, as `12.00` or `1e3`?

    1.79801E+18 does not count, as it was rounded.
    """
    if not DECIMAL.fullmatch(text) or ROUNDED.fullmatch(text):
        return False
    return Decimal(text) == int(Decimal(text))


def _names(instance: Instance, sort: str) -> list[str]:
    given = instance.names.get(sort, ())
    return [given[i] if i < len(given) else f"{sort}{i + 1}" for i in range(instance.sizes[sort])]


def _abbreviate(encoded: Any) -> str:
    import msgspec

    text = msgspec.json.encode(encoded, enc_hook=repr).decode()  # enc_hook: a part may be MISSING
    return text if len(text) <= 60 else text[:58] + " …"
