"""Converts between the values of a spec and those of clients, which are JSON.

The type in the spec says how: a record or a map is an object, and a set or a sequence is a list. A
client normally gives an identity by its name.

A sort *carries data* if the settings list it, as in `data = ["Value"]`. A client may then give any
JSON value but null for it, such as `{"a": 1}`, and gets an equal one back. The spec sees only an
identity, whose index encodes the JSON text (spectrace/core/spec/typed/data.py). So the size of the
sort limits the length of that text.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from spectrace.core.interface.machine import PlainReader, UnreadableValue
from spectrace.core.interface.spec import REST, Display, Id, Instance, Sparse, Value, data, types

to_text = data.to_text


class ValueConverter(PlainReader):
    """Reads JSON as values of one instance of a spec, and writes such values as JSON.

    `data`: the names of the sorts that carry data. `read` is inherited, and calls `read_identity`
    for each sort for which `list_names` returns None.
    """

    def __init__(self, instance: Instance, data: Collection[str]) -> None:
        super().__init__(Display(instance))
        self.data = data

    def list_names(self, t: types.Type) -> Mapping[str, Value] | None:
        is_large = isinstance(t, types.Sort) and types.card(t) > types.MAX_DENSE_KEYS
        is_data = isinstance(t, types.Sort) and t.name in self.data
        return None if is_large or is_data else super().list_names(t)

    def read_identity(self, t: types.Sort, given: Any) -> Id:
        if t.name not in self.data:
            raise UnreadableValue(f"{t.name} is too large to list", "name it in `data`")
        if given is None:
            raise UnreadableValue(f"none is not of type {t.name}")
        try:
            identity = data.make_identity(t.name, given)
        except TypeError, ValueError:
            raise UnreadableValue(f"{self.show(given)} is not a JSON value") from None
        if isinstance(t.size, int) and identity.index >= t.size:
            most = (t.size.bit_length() - 1) // 8 - len(data.MARK)
            raise UnreadableValue(f"a value of {t.name} has at most {max(most, 0):,} bytes of JSON")
        return identity

    def read_member(self, t: types.Type, given: Any) -> Value:
        """Like `read`, but also checks ranges and capacities."""
        value = self.read(t, given)
        if not types.is_member(value, t):
            raise UnreadableValue(f"{self.show(given)} is not of type {types.show(t)}")
        return value

    def write(self, t: types.Type, v: Value, quotes: bool = False) -> Any:
        """The inverse of `read`. With `quotes`, data remains JSON text."""
        match t:
            case _ if v is None:
                return None
            case types.Option(element):
                return self.write(element, v, quotes)
            case types.Sort():
                return self._write_identity(v, quotes)
            case types.Record() if types.is_dict(t):
                return self._write_dictionary(t, v, quotes)
            case types.Record(_, fields):
                return {n: self.write(f, x, quotes) for (n, f), x in zip(fields, v.values)}
            case types.Union(variants):
                variant = next(each for each in variants if each.name == v.name)
                return {"type": v.name, **self.write(variant, v, quotes)}
            case types.Tuple(parts):
                return [self.write(part, x, quotes) for part, x in zip(parts, v)]
            case types.Seq(element):
                return [self.write(element, x, quotes) for x in v]
            case types.Set(element):
                return [self.write(element, x, quotes) for x in self.display.sort(v)]
            case types.BagOf(element):
                items = [x for x in self.display.sort(v) for _ in range(v[x])]
                return [self.write(element, x, quotes) for x in items]
            case types.MapOf(_, cell):
                entries = {REST: v.rest} if isinstance(v, Sparse) else {}
                entries |= {self.display.value(key): x for key, x in v.items()}
                return {key: self.write(cell, x, quotes) for key, x in entries.items()}
        return v

    def _write_dictionary(self, t: types.Type, v: Value, quotes: bool) -> Any:
        """An object if every key is a text or can be read from one, and else a list of pairs."""
        key, value = types.dict_parts(t)
        entries = self.display.list_entries(v)
        pairs = [[self.write(key, k, quotes), self.write(value, x, quotes)] for k, x in entries]
        if isinstance(key, types.Int | types.Bool):
            return {self.display.value(k): x for k, x in pairs}
        return dict(pairs) if all(isinstance(k, str) for k, _ in pairs) else pairs

    def _write_identity(self, v: Id, quotes: bool) -> Any:
        """The data of an identity, or its name if it has none, as when the spec has picked it."""
        plain = data.read_data(v) if v.sort in self.data else None
        if plain is not None:
            return to_text(plain) if quotes else plain
        name = self.display.identity(v)
        return to_text(name) if quotes and v.sort in self.data else name
