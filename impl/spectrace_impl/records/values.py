"""Decodes the JSON values in a record, the log of `spectrace run`, into values of the spec.

It is the inverse of `report.trace.JsonEncoder`. The JSON has no type tags, so a reading function is
built once for each type. It also checks that the value belongs to the type.

    set, sequence, tuple   a list
    record                 an object; in a union, its key "record" names the variant
    bag                    [{"element": …, "count": n}, …]
    map                    an object whose keys are the texts of the map's keys
    sparse map             the same, with a default under "else" and only the keys that differ

A sort may be of any size. An identity is written as a name such as "Server2", or as the client's
data that it carries. A very long one has a short name such as "Value~3fa9…", which an earlier or
the same line defines in its key `values`.
"""

from __future__ import annotations

import json
import sys
from base64 import b64decode
from collections.abc import Callable
from functools import lru_cache, partial
from typing import Any

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.reports import truncate
from spectrace.core.interface.spec import (
    REST,
    Bag,
    Id,
    Instance,
    Map,
    Rec,
    Sparse,
    Value,
    data,
    types,
)

# raised where JSON is not a value of the type
READ_ERRORS = TypeError, ValueError, KeyError, AttributeError, RecursionError
MAX_TABLE = 1000  # types with up to this many values are read through a table

Read = Callable[[Any], Value]


class NotAValue(Exception):
    """The JSON is not a value of the expected type."""


def _fail() -> Any:
    """Rejects a value from within an expression, where `raise` cannot stand."""
    raise ValueError


class UnlistedKeys(dict[str, Value]):
    """Maps the texts of keys to the values of a type that is too large to tabulate."""

    def __init__(self, read: Read) -> None:
        self.read = read

    def __missing__(self, text: str) -> Value:
        return self.read(text)

    def get(self, text: str, default: Any = None) -> Any:
        try:
            return self[text]
        except READ_ERRORS:
            return default


class JsonDecoder:
    """Reads values of one instance."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.encoder = JsonEncoder(instance)
        self.display = self.encoder.display
        # For the identities that the instance gives names of their own: sort → name → index.
        self.numbers = {
            s: {n: i for i, n in enumerate(names)} for s, names in instance.names.items()
        }
        self.long: dict[str, Id] = {}  # the very long identities by short name; see `define`
        self.tables: dict[types.Type, dict[str, Value]] = {}  # a cache of `keys`
        # id of a type → the type, which keeps that id in use, and its reader
        self.readers: dict[int, tuple[types.Type, Read]] = {}

    def type(self, var: str) -> types.Type:
        """Returns the type of a variable as its process sees it.

        A `keyed` variable is a map with a cell for each process, which sees only its own cell.
        """
        v = self.instance.vars[var]
        return v.type.val if v.keyed and isinstance(v.type, types.MapOf) else v.type

    def define(self, values: Any) -> None:
        """Learns the identities in the key `values` of a line. Raises one of READ_ERRORS.

        `values` maps each short name to the identity's index, as big-endian bytes in base 64. The
        name must be the digest of that identity.
        """
        for name, encoded in values.items():
            index = int.from_bytes(b64decode(encoded, validate=True), "big")
            identity = Id(name.partition("~")[0], index)
            self.long[name] = identity if identity.digest_name() == name else _fail()

    def read(self, t: types.Type, encoded: Any) -> Value:
        """The value of type t. Raises NotAValue."""
        try:
            return self.reader(t)(encoded)
        except READ_ERRORS:
            text = truncate(repr(encoded), 60)
            raise NotAValue(f"{text} is not of type {types.show(t)}") from None

    def reader(self, t: types.Type) -> Read:
        """A function that reads values of one type. It raises one of READ_ERRORS."""
        cached = self.readers.get(id(t))  # hashing a type is slow
        if cached is None:
            cached = self.readers[id(t)] = t, self._reader(t)
        return cached[1]

    def _reader(self, t: types.Type) -> Read:
        match t:
            case types.Option(e):
                inner = self.reader(e)
                return lambda encoded: None if encoded is None else inner(encoded)
            case types.Bool():
                return lambda encoded: encoded if type(encoded) is bool else _fail()
            case types.Int(int(lo), int(hi)):
                return lambda encoded: (
                    encoded if type(encoded) is int and lo <= encoded <= hi else _fail()
                )
            case types.Int():
                return lambda encoded: encoded if type(encoded) is int else _fail()
            case types.Enum(_, members):
                return {m: m for m in members}.__getitem__
            case types.Sort(s, int(size)) if size <= MAX_TABLE:
                return {self.display.identity(Id(s, i)): Id(s, i) for i in range(size)}.__getitem__
            case types.Sort():
                # Names are cached, since a value that is new to one node soon reaches the others.
                read_name = lru_cache(MAX_TABLE)(partial(self._identity, t))
                is_name = partial(self.encoder.is_name, t.name)
                return lambda x: read_name(x) if is_name(x) else self._read_data(t, x)
            case types.Record() if types.is_dict(t):
                return partial(self._dictionary, t)
            case types.Record(name, fields):
                parts = [(n, self.reader(f)) for n, f in fields]
                return lambda encoded: (
                    Rec(name, tuple([f(encoded[n]) for n, f in parts]))
                    if len(encoded) == len(parts)
                    else _fail()
                )
            case types.Union(variants):
                # A field that is itself called "record" is written as "fields.record".
                named = {r.name: self.reader(r) for r in variants}
                return lambda encoded: named[encoded["record"]](
                    {n.removeprefix("fields."): x for n, x in encoded.items() if n != "record"}
                )
            case types.Tuple(es):
                items = [self.reader(e) for e in es]
                return lambda encoded: (
                    tuple([f(x) for f, x in zip(items, encoded, strict=True)])
                    if type(encoded) is list
                    else _fail()
                )
            case types.Seq(e, cap) | types.Set(e, cap):
                item = self.reader(e)
                collect: Any = tuple if isinstance(t, types.Seq) else frozenset
                max_length = cap if isinstance(cap, int) else sys.maxsize
                return lambda encoded: (
                    collect([item(x) for x in encoded])
                    if type(encoded) is list and len(encoded) <= max_length
                    else _fail()
                )
            case types.BagOf():
                return partial(self._bag, t)
            case types.MapOf(k, e) if types.card(k) <= MAX_TABLE:
                keys = self.keys(k)
                value = self.reader(e)
                return lambda encoded: (
                    Map((keys[x], value(y)) for x, y in encoded.items())
                    if len(encoded) == len(keys)
                    else _fail()
                )
            case types.MapOf():
                return partial(self._large_map, t)
        return lambda encoded: _fail()

    def _identity(self, t: types.Sort, name: str) -> Id:
        """Reads an identity by its short name, its name in the instance, or as in "Server2".

        "Server2" has the index 1. Other spellings of the number, such as "Server02", are refused.
        """
        if long := self.long.get(name):
            return long if long.sort == t.name and long.index < (t.size or 0) else _fail()
        i = self.numbers.get(t.name, {}).get(name)
        if i is None and name.startswith(t.name):
            i = int(name.removeprefix(t.name)) - 1
        if i is None or not 0 <= i < (t.size or 0):
            raise ValueError
        identity = Id(t.name, i)
        return identity if name in (repr(identity), self.display.identity(identity)) else _fail()

    def _read_data(self, t: types.Sort, plain: Any) -> Id:
        """Returns the identity that carries the client's data `plain`, if the sort has it."""
        identity = data.make_identity(t.name, plain)
        is_valid = types.is_member(identity, t) and self.display.data(identity) is not None
        return identity if is_valid else _fail()

    def _read_key(self, t: types.Int | types.Sort, text: str) -> Value:
        """The key of a sparse map, from the text that `Display` gives it."""
        if isinstance(t, types.Int):
            key = self.reader(t)(int(text))
        elif self.encoder.is_name(t.name, text):
            key = self._identity(t, text)
        else:
            key = self._read_data(t, json.loads(text))
        return key if self.display.value(key) == text else _fail()

    def _dictionary(self, t: types.Type, encoded: Any) -> Rec:
        """Reads an object, or a list of pairs."""
        key, value = types.dict_parts(t)
        read_key, read_value = self.reader(key), self.reader(value)
        if type(encoded) is dict:
            plain = key.elem if isinstance(key, types.Option) else key
            pairs = [(self.keys(plain)[text], x) for text, x in encoded.items()]
        else:
            pairs = [(read_key(k), x) for k, x in encoded]
        entries = {k: read_value(x) for k, x in pairs}
        return (
            Rec(types.DICT, (frozenset(entries.items()),))
            if len(entries) == len(encoded)
            else _fail()
        )

    def _bag(self, t: types.BagOf, encoded: list[Any]) -> Bag:
        item = self.reader(t.elem)
        bag = Bag({item(x["element"]): x["count"] for x in encoded})
        return bag if types.is_member(bag, t) else _fail()

    def _large_map(self, t: types.MapOf, encoded: dict[str, Any]) -> Map:
        """Reads a map with more than MAX_TABLE keys.

        A sparse one has its default under the key REST ("else"), and no listed value may equal
        that.
        """
        keys = self.keys(t.key)
        value = self.reader(t.val)
        sparse = types.is_sparse(t)
        pairs = {keys[x]: value(y) for x, y in encoded.items() if not sparse or x != REST}
        if not sparse:
            return Map(pairs) if len(pairs) == types.card(t.key) else _fail()
        rest = value(encoded[REST])
        return Sparse(rest, pairs) if rest not in pairs.values() else _fail()

    def keys(self, t: types.Type) -> dict[str, Value]:
        """The values of a type, keyed by their text."""
        if t not in self.tables:
            if isinstance(t, types.Int | types.Sort) and types.card(t) > types.MAX_DENSE_KEYS:
                return UnlistedKeys(partial(self._read_key, t))
            self.tables[t] = {self.display.value(x): x for x in types.values(t)}
        return self.tables[t]
