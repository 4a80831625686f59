"""Reads the JSON values of a log as values of the spec, with the notations of `[values.TYPE]`.

A converter is a function from a logged value (`given`) to a value of one type of the spec, and
raises ConversionError if there is none. `PlainReader` makes a converter for each type, and
`FieldDecoder` turns its errors into messages about a field of an event. `Decoder` adds what logs
need:

- The binding may translate spellings: under `[values.RMState]`, `done = "committed"`.
- Some other notations are understood, such as null for an empty collection.
- With `validate --per Order`, each order (a key) is checked in an instance that has only one. So
  every name of an order is read as that one identity, and is noted in `keys_read`.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from spectrace.core.interface.errors import suggest_name
from spectrace.core.interface.files import TomlFile
from spectrace.core.interface.machine import (
    ConversionError,
    Converter,
    PlainReader,
    find_members,
    find_name,
    find_tla_value,
    name_of,
)
from spectrace.core.interface.reports import truncate
from spectrace.core.interface.spec import Display, Id, Instance, Value, types
from spectrace.logs.compiled.valuations import fits_declared_type
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.values import FieldDecoder, FieldReader, OutOfRange
from spectrace.logs.files.lines import json_text

MAX_CACHED = 1000  # values for each field


class Decoder(PlainReader, FieldDecoder):
    """Reads JSON as values of one instance.

    written: the binding's `[values.TYPE]` tables, which map a spelling in the log to one in the
        spec, as in `{"RMState": {"done": "committed"}}`.
    """

    reads_logs = True  # it also takes the notations of `_read_otherwise`

    def __init__(self, instance: Instance, written: dict[str, dict[str, str]]) -> None:
        PlainReader.__init__(self, Display(instance))
        self.instance = instance
        self.written = written
        FieldDecoder.__init__(self)
        self.key_sort: str | None = None
        self.keys_read: set[str] = set()
        self._repeated_set: Any = None

    def check_notations(self, binding: TomlFile) -> None:
        """Raises UsageError if `[values.TYPE]` names an unknown type or value."""
        model = self.instance.model
        declared = (*model.types.values(), types.BOOL, types.INT)
        named = {name: t for t in declared if (name := _type_name(t))}
        known = [*named, *model.sorts, *model.processes]
        for name, table in self.written.items():
            if name not in known:
                hint = suggest_name(name, known) or f"there are {', '.join(dict.fromkeys(known))}"
                what = f"[values.{name}]: {model.name} has no such enum, sort or range"
                raise binding.error(what, f"values.{name}", hint)
            t = named.get(name)
            t = t.elem if isinstance(t, types.Option) else t
            if not isinstance(t, types.Enum | types.Bool | types.Int):
                continue  # which identities there are may depend on the log
            for text in table.values():
                try:
                    self._literal(types.Option(t), text)
                except ConversionError as error:
                    what = f"[values.{name}]: {self.show(text)} is not of type {name}"
                    raise binding.error(what, str(text), super().suggest(t, error)) from None

    def read_as_keys(self, sort: str) -> None:
        """Reads every name of a sort as its only identity, since each key has an instance."""
        self.key_sort = sort
        self._converters.clear()

    def list_names(self, t: types.Type) -> Mapping[str, Value] | None:
        """Returns the values of a type by their names, or None if it has no fixed list of names.

        For the sort of the keys it is None, so that `read_identity` reads them.
        """
        is_key = isinstance(t, types.Sort) and t.name == self.key_sort
        return None if is_key else super().list_names(t)

    def read_identity(self, t: types.Sort, given: Any) -> Id:
        """Reads a key. Other sorts have their names in `list_names`, and do not get here."""
        if given is None or isinstance(given, list | dict):
            raise ConversionError(given, f"of type {t.name}")
        self.keys_read.add(name_of(given))
        return Id(t.name, 0)

    def show(self, given: Any) -> str:
        return "a missing value" if given is MISSING else truncate(json_text(given), 60)

    def suggest(self, t: types.Type, error: ConversionError) -> str:
        """Returns the hint for the message about a value that is not of type `t`; it may be
        empty."""
        if not self.gives_hints:
            return ""
        if error.given is MISSING:
            return "an item lacks a field that this expression reads; `get(x, default)` allows that"
        if isinstance(t, types.Bool) and isinstance(error.given, str):
            return 'it is a text; `[values.bool]` maps such spellings, as in `True = "true"`'
        hint = super().suggest(t, error)
        if self.list_names(t) is None:
            return hint
        return f"{hint}; `[values.{_type_name(t)}]` maps other spellings"

    def of(self, t: types.Type) -> Converter:
        """Returns the converter for a type. A translation of the binding takes precedence."""
        convert = super().of(t)
        if isinstance(t, types.Set):
            convert = partial(self._convert_set, convert)
        if self.reads_logs and not isinstance(t, types.Int | types.Option):
            convert = _with_notations(t, convert)
        written = self._find_notations(t)
        if not written:
            return convert

        def translate(given: Any) -> Value:
            spelling = find_name("null" if given is None else given, written)
            return convert(given) if spelling is None else self._literal(t, written[spelling])

        return translate

    def _convert_set(self, convert: Converter, given: Any) -> Value:
        """Converts a set, and remembers if the log has listed an element twice."""
        elements = convert(given)
        # Different names may stand for one value, as with `read_as_keys`.
        if len(elements) < len(given) and len({*map(repr, given)}) < len(given):
            self._repeated_set = given
        return elements

    def find_repeated_set(self) -> Any:
        return self._repeated_set

    def _find_notations(self, t: types.Type) -> dict[str, str] | None:
        """Returns the `[values.TYPE]` table for a type, or for the value of an option, if any.

        For a range of numbers, the table with its declared name precedes `[values.int]`.
        """
        element = t.elem if isinstance(t, types.Option) else t
        declared = element.declared if isinstance(element, types.Int) else None
        return self.written.get(declared or "") or self.written.get(_type_name(t) or "")

    def _literal(self, t: types.Type, text: str) -> Value:
        """Reads the right side of an entry of `[values.TYPE]`, without translating it again."""
        if isinstance(t, types.Option):
            return None if text == "none" else self._literal(t.elem, text)
        if isinstance(t, types.Bool) and text in ("true", "false"):
            return text == "true"
        return super().of(t)(text)

    def check_range(self, event: Any, t: types.Type, value: Value, text: str) -> Value:
        if not fits_declared_type(value, t):
            shown = truncate(self.display.value(value, t), 60)
            raise OutOfRange(f"{event.place}: `{text}`: {shown} is not of type {types.show(t)}")
        return value

    def _name_type(self, t: types.Type) -> str | None:
        return _type_name(t)

    def field_reader(self, t: types.Type, text: str) -> FieldReader:
        """Returns a faster form of the method `field` for one field, which caches its values."""
        cache: dict[Any, Value] = {}
        is_number = isinstance(t, types.Int) and not self._find_notations(t)
        key = (text, _type_name(t))

        def read_field(event: Any, encoded: Any) -> Value:
            kind = type(encoded)
            if kind is str or kind is bool or encoded is None:  # numbers would collide: True == 1
                if encoded in cache:
                    return cache[encoded]
                value = self.field(event, t, encoded, text)
                # A key must be read each time, so that it is noted in `keys_read`.
                if len(cache) < MAX_CACHED and not self.keys_read:
                    cache[encoded] = value
                return value
            # Once the field has been read successfully, a number needs no conversion.
            if kind is int and is_number and key in self.readable_fields:
                return encoded
            return self.field(event, t, encoded, text)

        return read_field


def _with_notations(t: types.Type, convert: Converter) -> Converter:
    """Returns a converter that tries again with `_read_otherwise` whenever `convert` fails."""

    def convert_either(given: Any) -> Value:
        try:
            return convert(given)
        except ConversionError:
            if (other := _read_otherwise(t, given)) is None:
                raise
        return convert_either(other)

    return convert_either


def _read_otherwise(t: types.Type, given: Any) -> Any:
    """Rewrites a value in an unusual notation to the usual one; returns None if there is none.

    These are null for a collection, an object for a set, and a text in TLA+ syntax.
    """
    match t, given:
        case types.Seq() | types.Set() | types.BagOf(), None:
            return []
        case types.Record(), None if types.is_dict(t):
            return []
        case types.Set(), dict():
            return find_members(given)
        case types.MapOf(), tuple():  # TLA+ writes a function over 1..n as a sequence
            return dict(enumerate(given, 1))
    return find_tla_value(given)


def _type_name(t: types.Type) -> str | None:
    """Returns the TYPE by which `[values.TYPE]` refers to a type, or None if it has no name."""
    match t:
        case types.Option(element):
            return _type_name(element)
        case types.Bool():
            return "bool"
        case types.Int(name=None):
            return "int"
    return getattr(t, "name", None)
