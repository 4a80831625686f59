"""Converts values to and from ITF.

Each value is written in one form, but other tools use several.  So reading depends on the expected
type: a tuple may be a list, a record may be a map from texts, a value of an option may be a variant
of any name.  Values that do not fit raise Mistake.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.core.typed import types
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.values import Bag, Id, Map, Rec, Sparse, Value
from spectrace.report.display import Display, natural_sort_key

UNIT = "U_OF_UNIT"  # Apalache's empty value: its records and tuples have at least one field
ITF_NONE = {"tag": "None", "value": UNIT}
# ITF fields of a sparse map: the default value, and the exceptions
ELSE = "else"
KEYS = "keys"

NONE_NAMES = ("none", "null", "nil")  # common names for "no value" in TLA+ modules


class TlcList(list[Any]):
    """A list in TLC's JSON, which may be a set."""


class TypeMismatchError(ValueError):
    """A value does not fit a type.

    Unlike that of the other DECODING_ERRORS, its text is shown to the user.
    """


DECODING_ERRORS = (KeyError, TypeError, ValueError, IndexError, AttributeError, UsageError)


class ItfCodec:
    """Converts values of one instance to and from ITF."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.display = Display(instance)
        # sort → name → identity, for all names of an identity
        self.identities: dict[str, dict[str, Id]] = {}
        self.variable = ""  # the variable that is being read
        # (variable, option type, is the value none?) → the tag of the first variant that stood for
        # it
        self.tags: dict[tuple[str, types.Type, bool], str] = {}

    # writing

    def encode(self, t: types.Type, v: Value) -> Any:
        """A value of type t as ITF."""
        match t:
            case types.Bool() | types.Enum():
                return v
            case types.Int():
                return {"#bigint": str(v)}
            case types.Sort():
                return self.display.identity(v)
            case types.Option(e):
                return ITF_NONE if v is None else {"tag": "Some", "value": self.encode(e, v)}
            case types.Record():
                return self._fields(t, v)
            case types.Union():
                return {"tag": v.name, "value": self._fields(t.variants[t.index(v.name)], v)}
            case types.Tuple(es):
                return {"#tup": [self.encode(e, x) for e, x in zip(es, v, strict=True)]}
            case types.Set(e, _):
                return {"#set": [self.encode(e, x) for x in self._sorted(v)]}
            case types.BagOf(e, _):
                return {
                    "#map": [[self.encode(e, x), {"#bigint": str(v[x])}] for x in self._sorted(v)]
                }
            case types.MapOf(k, e):
                pairs = {"#map": [[self.encode(k, x), self.encode(e, y)] for x, y in v.items()]}
                return (
                    {ELSE: self.encode(e, v.rest), KEYS: pairs} if isinstance(v, Sparse) else pairs
                )
            case types.Seq(e, _):
                return [self.encode(e, x) for x in v]
        raise AssertionError(t)

    def _sorted(self, v: Any) -> list[Value]:
        return sorted(v, key=lambda x: natural_sort_key(self.display.value(x)))

    def _fields(self, t: types.Record, v: Rec) -> Any:
        return {n: self.encode(f, x) for (n, f), x in zip(t.fields, v.values, strict=True)} or UNIT

    # reading

    def decode(self, t: types.Type, j: Any) -> Value:
        """Decodes `j` as a value of type t.  Raises UsageError."""
        try:
            return self._decode(t, j)
        except TypeMismatchError as why:
            raise UsageError(
                f"`{_short(j)}` is no value of type {types.show(t)}: {why}", self._names(t)
            ) from None
        except DECODING_ERRORS:
            raise UsageError(
                f"`{_short(j)}` is no value of type {types.show(t)}", self._names(t)
            ) from None
        except RecursionError:
            raise UsageError(f"a value of type {types.show(t)} is nested too deep") from None

    def _names(self, t: types.Type) -> str | None:
        """A hint that lists the members of each sort and enum in a type; None if it has neither."""
        called = {x: self._members(x) for x in _parts(t) if isinstance(x, types.Sort | types.Enum)}
        return (
            "; ".join(f"{types.show(x)} is {', '.join(names)}" for x, names in called.items())
            or None
        )

    def _members(self, t: types.Sort | types.Enum) -> list[str]:
        if isinstance(t, types.Enum):
            return list(t.members)
        return [self.display.identity(Id(t.name, i)) for i in range(t.size or 0)]

    def _decode(self, t: types.Type, j: Any) -> Value:
        if isinstance(j, dict) and "#unserializable" in j:
            raise TypeMismatchError("the tool that wrote it could not write this value")
        match t:
            case types.Bool():
                return _expect(j, bool)
            case types.Enum(_, members):
                return members[members.index(_tag(j))]
            case types.Int():
                return decode_integer(j)
            case types.Sort():
                return self._identity(t, _tag(j))
            case types.Option():
                return self._option(t, j)
            case types.Record():
                return self._record(t, j)
            case types.Union():
                tag, value = _variant(j)
                return self._payload(t.variants[t.index(tag)], value)
            case types.Tuple(es):
                return tuple(self._decode(e, x) for e, x in zip(es, _items(j), strict=True))
            case types.Set(e, _):
                return self._set(e, j)
            case types.BagOf(e, _):
                counts = self._pairs(e, types.Int(1, None), j)
                if any(n < 1 for n in counts.values()):
                    raise TypeMismatchError("counts in a bag are at least 1")
                return Bag(counts)
            case types.MapOf():
                return self._map(t, j)
            case types.Seq(e, _):
                return tuple(self._decode(e, x) for x in _items(j))
        raise AssertionError(t)

    def _identity(self, t: types.Sort, name: str) -> Id:
        if t.name not in self.identities:
            from spectrace.report.tla.names import Naming

            own = [Id(t.name, i) for i in range(t.size or 0)]
            exported = Naming(self.instance).identities  # names in traces of exported modules
            self.identities[t.name] = {exported[x]: x for x in own} | {
                self.display.identity(x): x for x in own
            }
        known = self.identities[t.name]
        # Apalache adds a suffix
        return known[name] if name in known else known[re.sub("_OF_[A-Z_][A-Z0-9_]*$", "", name)]

    def _option(self, t: types.Option, j: Any) -> Value:
        """An option, written as the variants `None` and `Some`, as two variants of other names (the
        same two throughout a variable), or as the plain value.
        """
        if j is None or (
            isinstance(j, str) and j.lower() in NONE_NAMES and not self._is_named(t.elem, j)
        ):
            return None
        if not isinstance(j, dict) or not isinstance(j.get("tag"), str):
            return self._decode(t.elem, j)
        tag = j["tag"]
        value = j.get("value")
        if tag not in ("None", "Some"):
            try:
                return self._decode(t.elem, j)  # an enum or record is a variant, too
            except DECODING_ERRORS:
                if isinstance(t.elem, types.Enum | types.Union):
                    raise
        empty = tag == "None" or (tag != "Some" and is_unit(value))
        if (known := self.tags.setdefault((self.variable, t, empty), tag)) != tag:
            raise TypeMismatchError(f"`{known}` and `{tag}` would be the same")
        if empty:
            return None
        try:
            return self._decode(t.elem, value)
        except DECODING_ERRORS:
            (only,) = _expect(value, dict).values()  # a record with one field
            return self._decode(t.elem, only)

    def _is_named(self, t: types.Type, name: str) -> bool:
        """Is `name` an identity or enum member of type t?"""
        return isinstance(t, types.Sort | types.Enum) and name in self._members(t)

    def _record(self, t: types.Record, j: Any) -> Rec:
        """A record: as a record, a map from its fields, or a variant with its name."""
        names = [n for n, _ in t.fields]
        if isinstance(j, dict) and isinstance(j.get("#map"), list):
            j = _function(j["#map"])
        if not names and is_unit(j):
            return Rec(t.name, ())
        if isinstance(j, dict) and set(names) == j.keys():
            return Rec(t.name, tuple(self._decode(f, j[n]) for n, f in t.fields))
        if isinstance(j, list) or j.keys() & {"tag", "#tup"}:
            tag, value = _variant(j)
            if tag == t.name:
                return self._payload(t, value)
        missing = [n for n in names if n not in j]
        other = [n for n in j if n not in names]
        raise TypeMismatchError(
            f"it has no `{missing[0]}`" if missing else f"`{other[0]}` is no field of it"
        )

    def _payload(self, t: types.Record, j: Any) -> Rec:
        """The content of a variant: a record, the value of its only field, or the values of its
        fields in order.
        """
        try:
            return self._record(t, j)
        except DECODING_ERRORS:
            if not t.fields:
                raise
        parts = [j] if len(t.fields) == 1 else _items(j)
        return Rec(
            t.name, tuple(self._decode(f, x) for (_, f), x in zip(t.fields, parts, strict=True))
        )

    def _set(self, e: types.Type, j: Any) -> frozenset[Value]:
        if not isinstance(j, TlcList):
            return frozenset(self._decode(e, x) for x in _expect(j["#set"], list))
        found = frozenset(self._decode(e, x) for x in j)
        if len(found) != len(j):
            raise TypeMismatchError("an element occurs twice")
        return found

    def _map(self, t: types.MapOf, j: Any) -> Map:
        if types.is_sparse(t):
            # KEYS is optional
            pairs = self._pairs(t.key, t.val, j[KEYS] if KEYS in j else {"#map": j["#map"]})
            return Sparse(self._decode(t.val, j[ELSE]), pairs)
        pairs = self._pairs(t.key, t.val, j)
        if len(pairs) != types.card(t.key) or not all(types.is_member(k, t.key) for k in pairs):
            raise TypeMismatchError(f"it has {len(pairs):,} keys instead of {types.card(t.key):,}")
        return Map(pairs)

    def _pairs(self, k: types.Type, e: types.Type, j: Any) -> dict[Value, Value]:
        """A function: as a map, as a record for text keys, or as a list for the keys 1, 2, …."""
        if isinstance(j, list) or "#tup" in j:
            rows = [({"#bigint": str(n)}, x) for n, x in enumerate(_items(j), 1)]
        elif "#map" in j:
            rows = [(x, y) for x, y in _expect(j["#map"], list)]
        else:
            rows = [
                (x if isinstance(k, types.Sort | types.Enum) else _tla_key(x), y)
                for x, y in j.items()
            ]
        pairs = {self._decode(k, x): self._decode(e, y) for x, y in rows}
        if len(pairs) != len(rows):
            raise TypeMismatchError("a key occurs twice")
        return pairs


def _parts(t: types.Type) -> Iterator[types.Type]:
    """A type and its parts."""
    yield t
    for x in types.children(t):
        yield from _parts(x)


def _expect(j: Any, kind: type) -> Any:
    if not isinstance(j, kind):
        raise TypeError
    return j


def _short(j: Any) -> str:
    try:
        text = msgspec.json.encode(j).decode(errors="replace")
    except RecursionError:
        return "…"
    return text if len(text) <= 80 else text[:78] + " …"


def is_unit(j: Any) -> bool:
    """Is it one of the empty values that tools write?"""
    if isinstance(j, str):
        return j.endswith("_OF_UNIT")
    return j in (None, [], {}, {"#tup": []}) or (isinstance(j, dict) and j.get("tag") == "UNIT")


def _tag(j: Any) -> str:
    """A name: a text, or a variant without content."""
    if isinstance(j, dict) and is_unit(j.get("value")):
        return str(j["tag"])
    return str(_expect(j, str))


def _variant(j: Any) -> tuple[str, Any]:
    """The tag and content of a variant, which is a pair in modules exported for TLC."""
    if isinstance(j, dict) and "tag" in j:
        return str(_expect(j["tag"], str)), j.get("value")
    tag, *rest = _items(j)
    (value,) = rest or [UNIT]
    return str(_expect(tag, str)), value


def _items(j: Any) -> list[Any]:
    """The items of a list or tuple, or of a function on 1, 2, …."""
    if isinstance(j, list):
        return j
    if "#tup" in j:
        return list(_expect(j["#tup"], list))
    cells = {decode_integer(n): x for n, x in j["#map"]}
    return [cells[n] for n in range(1, len(j["#map"]) + 1)]


def _function(rows: list[Any]) -> dict[str, Any]:
    """A map with text keys, as a record."""
    found = {_expect(k, str): x for k, x in rows}
    if len(found) != len(rows):
        raise TypeMismatchError("a key occurs twice")
    return found


def _tla_key(text: str) -> Any:
    """A key that JSON holds as text, in the notation of TLC."""
    from spectrace.report.trace.tla import parse_tla_value

    return parse_tla_value(text)


def decode_integer(j: Any) -> int:
    """A number: `{"#bigint": "7"}`, or a plain JSON integer."""
    if isinstance(j, dict):
        j = j["#bigint"]
        if isinstance(j, str) and re.fullmatch("-?[0-9]+", j):
            return int(j)
    if type(j) is not int:  # excludes bools
        raise TypeError
    return j
