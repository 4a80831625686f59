"""Converts the values of a `.spec` to and from ITF, the JSON trace format of Apalache and Quint.

    7          {"#bigint": "7"}
    a set      {"#set": [...]}, and likewise "#tup" for a tuple
    a map      {"#map": [[key, value], ...]}
    an option  a variant, such as {"tag": "Some", "value": ...}; so is a message

Each value is written in one form, but other tools use several. So reading depends on the expected
type: a tuple may be a list, a record may be a map from strings, and an option may be a variant of
any name.

An identity is written as its name. A sparse map lists only the keys whose values differ from a
default, as `{"else": default, "keys": {"#map": [...]}}`. A unit is the empty content of a variant
such as `None`.
"""

from __future__ import annotations

import json
import re
from typing import Any

import msgspec

from spectrace.core.base.errors import UsageError
from spectrace.core.report.display import Display
from spectrace.core.report.export.names import identifier
from spectrace.core.report.trace.tla import parse_tla_value
from spectrace.core.report.units import format_count, truncate
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.data import make_identity
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec, Sparse, Value, make_dict

UNIT = "U_OF_UNIT"  # Apalache's empty value: its records and tuples have at least one field
ITF_NONE = {"tag": "None", "value": UNIT}
ELSE = "else"  # the field of a sparse map that holds its default value
KEYS = "keys"  # the field that holds its other entries
MAX_LISTED = 1 << 20  # the identities of a larger sort are not enumerated

NONE_NAMES = ("none", "null", "nil")  # common names for "no value" in TLA+ modules


class TlcList(list[Any]):
    """A list in TLC's JSON, which may be a set."""


class TypeMismatchError(ValueError):
    """A value does not fit a type. Of the DECODING_ERRORS, only its text is shown to the user."""


DECODING_ERRORS = (KeyError, TypeError, ValueError, IndexError, AttributeError, UsageError)


class ItfCodec:
    """Converts values of one instance to and from ITF.

    The private decoders assume the shape that they expect, so other JSON raises one of the
    DECODING_ERRORS. They catch these to try another form, and `decode` turns them into a message.
    """

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.display = Display(instance)
        self.variable = ""  # the variable that is being decoded; states.py sets it
        self.identities: dict[str, dict[str, Id]] = {}  # by sort, then by any of their names
        # The tag that an option was first written with, by variable, type, and whether it is none.
        self.option_tags: dict[tuple[str, types.Type, bool], str] = {}

    # ── encoding ──

    def encode(self, t: types.Type, value: Value) -> Any:
        match t:
            case types.Bool() | types.Enum():
                return value
            case types.Int():
                return {"#bigint": str(value)}
            case types.Sort():
                return self.display.identity(value)
            case types.Option(e):
                return (
                    ITF_NONE if value is None else {"tag": "Some", "value": self.encode(e, value)}
                )
            case types.Record() if types.is_dict(t):
                entries = Map(self.display.list_entries(value))
                return self.encode(types.MapOf(*types.dict_parts(t)), entries)
            case types.Record():
                return self._encode_fields(t, value)
            case types.Union():
                return {
                    "tag": value.name,
                    "value": self._encode_fields(t.variants[t.index(value.name)], value),
                }
            case types.Tuple(element_types):
                return {
                    "#tup": [self.encode(e, x) for e, x in zip(element_types, value, strict=True)]
                }
            case types.Set(e, _):
                return {"#set": [self.encode(e, x) for x in self.display.sort(value)]}
            case types.BagOf(e, _):
                return {
                    "#map": [
                        [self.encode(e, x), {"#bigint": str(value[x])}]
                        for x in self.display.sort(value)
                    ]
                }
            case types.MapOf(k, e):
                pairs = {"#map": [[self.encode(k, x), self.encode(e, y)] for x, y in value.items()]}
                return (
                    {ELSE: self.encode(e, value.rest), KEYS: pairs}
                    if isinstance(value, Sparse)
                    else pairs
                )
            case types.Seq(e, _):
                return [self.encode(e, x) for x in value]
        raise AssertionError(t)

    def _encode_fields(self, t: types.Record, record: Rec) -> Any:
        fields = zip(t.fields, record.values, strict=True)
        return {
            name: self.encode(field_type, value) for (name, field_type), value in fields
        } or UNIT

    # ── decoding ──

    def decode(self, t: types.Type, data: Any) -> Value:
        """Decodes a value of type t. Raises UsageError."""
        try:
            return self._decode(t, data)
        except DECODING_ERRORS as error:
            message = f"`{_quote(data)}` is not a value of type {types.show(t)}"
            if isinstance(error, TypeMismatchError):
                message += f": {error}"
            raise UsageError(message, self._list_members(t)) from None
        except RecursionError:
            raise UsageError(f"a value of type {types.show(t)} is nested too deeply") from None

    def _list_members(self, t: types.Type) -> str | None:
        """A hint that lists the members of each sort and enum in a type; None if it has neither."""
        parts = dict.fromkeys(types.walk_type(t))
        named = [x for x in parts if isinstance(x, types.Sort | types.Enum)]
        return "; ".join(f"{types.show(x)} is {', '.join(self._members(x))}" for x in named) or None

    def _members(self, t: types.Sort | types.Enum) -> list[str]:
        if isinstance(t, types.Enum):
            return list(t.members)
        if (t.size or 0) > MAX_LISTED:
            return ["too large to list"]
        return [self.display.identity(Id(t.name, i)) for i in range(t.size or 0)]

    def _decode(self, t: types.Type, data: Any) -> Value:
        if isinstance(data, dict) and "#unserializable" in data:
            raise TypeMismatchError("the tool that wrote it could not write this value")
        match t:
            case types.Bool():
                return _expect(data, bool)
            case types.Enum(_, members):
                return members[members.index(_as_tag(data))]
            case types.Int():
                return decode_integer(data)
            case types.Sort():
                return self._decode_identity(t, _as_tag(data))
            case types.Option():
                return self._decode_option(t, data)
            case types.Record() if types.is_dict(t):
                return self._decode_dictionary(t, data)
            case types.Record():
                return self._decode_record(t, data)
            case types.Union():
                tag, value = _as_variant(data)
                return self._decode_payload(t.variants[t.index(tag)], value)
            case types.Tuple(element_types):
                return tuple(
                    self._decode(e, x) for e, x in zip(element_types, _as_items(data), strict=True)
                )
            case types.Set(e, _):
                return self._decode_set(e, data)
            case types.BagOf(e, _):
                counts = self._decode_entries(e, types.Int(1, None), data)
                if any(n < 1 for n in counts.values()):
                    raise TypeMismatchError("counts in a bag are at least 1")
                return Bag(counts)
            case types.MapOf():
                return self._decode_map(t, data)
            case types.Seq(e, _):
                return tuple(self._decode(e, x) for x in _as_items(data))
        raise AssertionError(t)

    def _decode_identity(self, t: types.Sort, name: str) -> Id:
        """Decodes an identity by its name in the spec or in the spec's TLA+ export.

        The name may have Apalache's suffix for its type, as in `n1_OF_NODE`.
        """
        if (t.size or 0) > MAX_LISTED:
            return self._decode_unlisted(t, name)
        if t.name not in self.identities:
            from spectrace.core.report.export.names import Naming

            members = [Id(t.name, i) for i in range(t.size or 0)]
            exported_names = Naming(self.instance, MAX_LISTED).identities
            self.identities[t.name] = {exported_names[x]: x for x in members}
            self.identities[t.name] |= {self.display.identity(x): x for x in members}
        by_name = self.identities[t.name]
        if name not in by_name:
            name = re.sub("_OF_[A-Z_][A-Z0-9_]*$", "", name)
        return by_name[name]

    def _decode_unlisted(self, t: types.Sort, name: str) -> Id:
        """The inverse of `Display.identity`, for a huge sort such as that of a cluster's data."""
        if name in (declared := self.instance.names.get(t.name, ())):
            return Id(t.name, declared.index(name))
        if number := re.fullmatch(rf"{re.escape(t.name)}([1-9]\d*)", name):
            identity = Id(t.name, int(number[1]) - 1)
        else:
            identity = make_identity(t.name, json.loads(name))
        if identity.index >= (t.size or 0):
            raise KeyError(name)
        return identity

    def _decode_option(self, t: types.Option, data: Any) -> Value:
        """Decodes an option in any of these forms, here for an optional integer:

            no value                          the value 7
            null, or one of NONE_NAMES        7
            {"tag": "None", ...}              {"tag": "Some", "value": 7}
            {"tag": "Idle", "value": UNIT}    {"tag": "Busy", "value": 7}

        The content may also be a record with one field, such as {"n": 7}.

        In the last row any tags will do. But a variable must use the same two throughout, or
        different values would be decoded as the same.
        """
        means_none = isinstance(data, str) and data.lower() in NONE_NAMES
        if data is None or (means_none and not self._is_member(t.elem, data)):
            return None
        if not isinstance(data, dict) or not isinstance(data.get("tag"), str):
            return self._decode(t.elem, data)
        tag = data["tag"]
        content = data.get("value")
        if tag not in ("None", "Some"):
            try:
                # The variant may be the plain value: enums, unions and records are variants, too.
                return self._decode(t.elem, data)
            except DECODING_ERRORS:
                if isinstance(t.elem, types.Enum | types.Union):
                    raise
        is_none = tag == "None" or (tag != "Some" and is_unit(content))
        first_tag = self.option_tags.setdefault((self.variable, t, is_none), tag)
        if first_tag != tag:
            raise TypeMismatchError(f"`{first_tag}` and `{tag}` would be the same")
        if is_none:
            return None
        try:
            return self._decode(t.elem, content)
        except DECODING_ERRORS:
            # The variant may wrap the value in a record with one field.
            (only_field,) = _expect(content, dict).values()
            return self._decode(t.elem, only_field)

    def _is_member(self, t: types.Type, name: str) -> bool:
        return isinstance(t, types.Sort | types.Enum) and name in self._members(t)

    def _decode_record(self, t: types.Record, data: Any) -> Rec:
        """Accepts a record, a map from its field names, or a variant with its name."""
        names = [n for n, _ in t.fields]
        if isinstance(data, dict) and isinstance(data.get("#map"), list):
            data = _map_to_record(data["#map"])
        if not names and is_unit(data):
            return Rec(t.name, ())
        if isinstance(data, dict) and set(names) == data.keys():
            return Rec(t.name, tuple(self._decode(f, data[n]) for n, f in t.fields))
        if isinstance(data, list) or data.keys() & {"tag", "#tup"}:
            tag, value = _as_variant(data)
            if tag == t.name:
                return self._decode_payload(t, value)
        missing = [n for n in names if n not in data]
        extra = [n for n in data if n not in names]
        raise TypeMismatchError(
            f"it has no `{missing[0]}`" if missing else f"`{extra[0]}` is not one of its fields"
        )

    def _decode_payload(self, t: types.Record, data: Any) -> Rec:
        """Decodes the content of a variant: a record, its only field, or its fields in order."""
        try:
            return self._decode_record(t, data)
        except DECODING_ERRORS:
            if not t.fields:
                raise
        parts = [data] if len(t.fields) == 1 else _as_items(data)
        return Rec(
            t.name, tuple(self._decode(f, x) for (_, f), x in zip(t.fields, parts, strict=True))
        )

    def _decode_set(self, element_type: types.Type, data: Any) -> frozenset[Value]:
        if not isinstance(data, TlcList):
            return frozenset(self._decode(element_type, x) for x in _expect(data["#set"], list))
        elements = frozenset(self._decode(element_type, x) for x in data)
        if len(elements) != len(data):
            raise TypeMismatchError("an element occurs twice")
        return elements

    def _decode_map(self, t: types.MapOf, data: Any) -> Map:
        if types.is_sparse(t):
            # `else` stands either beside `keys`, as `encode` writes it, or directly beside `#map`.
            exceptions = data[KEYS] if KEYS in data else {"#map": data["#map"]}
            entries = self._decode_entries(t.key, t.val, exceptions)
            return Sparse(self._decode(t.val, data[ELSE]), entries)
        entries = self._decode_entries(t.key, t.val, data)
        # Any other map is total: it must have each value of its key type.
        key_count = types.card(t.key)
        if len(entries) != key_count or not all(types.is_member(key, t.key) for key in entries):
            raise TypeMismatchError(
                f"it has {format_count(len(entries), 'key')} instead of {key_count:,}"
            )
        return Map(entries)

    def _decode_dictionary(self, t: types.Type, data: Any) -> Rec:
        """Accepts a map, or the record of pairs that the export to TLA+ has."""
        if isinstance(data, dict) and (field := identifier(types.PAIRS)) in data:
            pairs = data[field] if isinstance(data[field], list) else data[field]["#set"]
            data = {"#map": list(map(_as_items, pairs))}
        return make_dict(self._decode_entries(*types.dict_parts(t), data))

    def _decode_entries(
        self, key_type: types.Type, value_type: types.Type, data: Any
    ) -> dict[Value, Value]:
        """Accepts a map, a record whose fields are the keys, or a list for the keys 1, 2, …."""
        pairs: list[Any]
        if isinstance(data, list) or "#tup" in data:
            pairs = [({"#bigint": str(n)}, item) for n, item in enumerate(_as_items(data), 1)]
        elif "#map" in data:
            pairs = _expect(data["#map"], list)
        elif isinstance(key_type, types.Sort | types.Enum):
            pairs = list(data.items())
        else:  # TLC writes other keys as strings in its own notation
            pairs = [(parse_tla_value(key), value) for key, value in data.items()]
        entries = {self._decode(key_type, k): self._decode(value_type, v) for k, v in pairs}
        if len(entries) != len(pairs):
            raise TypeMismatchError("a key occurs twice")
        return entries


def _expect(data: Any, kind: type) -> Any:
    if not isinstance(data, kind):
        raise TypeError
    return data


def _quote(data: Any) -> str:
    try:
        text = msgspec.json.encode(data).decode(errors="replace")
    except RecursionError:
        return "…"
    return truncate(text, 80)


def is_unit(data: Any) -> bool:
    """Whether this is one of the empty values that tools write."""
    if isinstance(data, str):
        return data.endswith("_OF_UNIT")
    return data in (None, [], {}, {"#tup": []}) or (
        isinstance(data, dict) and data.get("tag") == "UNIT"
    )


def _as_tag(data: Any) -> str:
    """Reads a name: a string, or a variant without content."""
    if isinstance(data, dict) and is_unit(data.get("value")):
        return str(data["tag"])
    return str(_expect(data, str))


def _as_variant(data: Any) -> tuple[str, Any]:
    """Returns the tag and content of a variant.

    Modules exported for TLC write a variant as the tuple of the two. A tuple of only the tag has a
    unit as its content.
    """
    if isinstance(data, dict) and "tag" in data:
        return str(_expect(data["tag"], str)), data.get("value")
    tag, *rest = _as_items(data)
    (value,) = rest or [UNIT]
    return str(_expect(tag, str)), value


def _as_items(data: Any) -> list[Any]:
    """The items of a list or tuple, or of a function on 1, 2, …."""
    if isinstance(data, list):
        return data
    if "#tup" in data:
        return list(_expect(data["#tup"], list))
    cells = {decode_integer(n): x for n, x in data["#map"]}
    return [cells[n] for n in range(1, len(data["#map"]) + 1)]


def _map_to_record(pairs: list[Any]) -> dict[str, Any]:
    """Converts a map whose keys are strings to a record."""
    record = {_expect(k, str): x for k, x in pairs}
    if len(record) != len(pairs):
        raise TypeMismatchError("a key occurs twice")
    return record


def decode_integer(data: Any) -> int:
    """Decodes `{"#bigint": "7"}` or a plain JSON integer."""
    if isinstance(data, dict):
        data = data["#bigint"]
        if isinstance(data, str) and re.fullmatch("-?[0-9]+", data):
            return int(data)
    if type(data) is not int:  # excludes bools
        raise TypeError
    return data
