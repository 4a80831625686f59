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


class UnreadableValue(Exception):
    """The JSON value is not of the expected type."""

    def __init__(self, text: str, hint: str | None = None) -> None:
        super().__init__(text)
        self.hint = hint


class ForeignValue(UsageError):
    """A value that no state of the spec can have, in a field that was readable on other lines.

    This means that the log contradicts the spec, not that the binding is wrong.
    """


def text_of(j: Any) -> str:
    """A JSON scalar as a key of `[values.TYPE]` or as the name of an identity."""
    if j is None:
        return "null"
    if isinstance(j, bool):
        return "true" if j else "false"
    return str(j)


class Decoder:
    """Reads JSON as values of one instance.

    `written`: type → notation in the log → notation in the spec.
    """

    def __init__(self, instance: Instance, written: dict[str, dict[str, str]]) -> None:
        self.written = written
        self.readers: dict[int, tuple[types.Type, Callable[[Any], Value]]] = {}
        self.readable_fields: set[str] = set()  # fields that were readable at least once
        self.identities = {
            s: {name: Id(s, i) for i, name in enumerate(_names(instance, s))}
            for s in instance.model.sorts
        }

    def read(self, t: types.Type, j: Any) -> Value:
        """The value of type t. Ranges are not checked. Raises UnreadableValue."""
        known = self.readers.get(id(t))  # keyed by id, as hashing a type is slow
        if known is None:
            known = self.readers[id(t)] = t, self._reader(t)
        return known[1](j)

    def field(self, at: Any, t: types.Type, j: Any, text: str) -> Value:
        """The value of a field of the event `at`.

        `text`: the field as the binding writes it. If the value is not of type t, raises Foreign,
        or UsageError if the field was never readable.
        """
        try:
            value = self.read(t, j)
        except UnreadableValue as why:
            kind = ForeignValue if text in self.readable_fields else UsageError
            raise kind(f"{at.place}: `{text}`: {why}", why.hint) from None
        self.readable_fields.add(text)
        return value

    def _reader(self, t: types.Type) -> Callable[[Any], Value]:
        """A reader for values of one type, which handles the common cases without looking at the
        type.
        """
        if getattr(t, "name", None) in self.written:
            return lambda j: self._read(t, j)
        match t:
            case types.Int():
                return lambda j: j if type(j) is int else self._read(t, j)
            case types.Sort(s, _) | types.Enum(s, _):
                known = (
                    self.identities[s] if isinstance(t, types.Sort) else {m: m for m in t.members}
                )
                return lambda j: known[j] if type(j) is str and j in known else self._read(t, j)
            case types.Option(e) if getattr(e, "name", None) not in self.written:
                inner = self._reader(e)
                return lambda j: None if j is None else inner(j)
            case types.Record(name, fields):
                inside = [(n, self._reader(f)) for n, f in fields]
                return lambda j: (
                    Rec(name, tuple([f(x) for (_, f), x in zip(inside, j, strict=True)]))
                    if type(j) is list and len(j) == len(inside)
                    else self._read(t, j)
                )
            case types.Seq(e, _):
                each = self._reader(e)
                return lambda j: (
                    tuple([each(x) for x in j]) if type(j) is list else self._read(t, j)
                )
        return lambda j: self._read(t, j)

    def _read(self, t: types.Type, j: Any) -> Value:
        name = getattr(t.elem if isinstance(t, types.Option) else t, "name", None)
        if name in self.written and not isinstance(j, list | dict):
            other = self.written[name].get(text_of(j))
            if other is not None:
                return self._literal(t, other)
        match t:
            case types.Option(e):
                return None if j is None else self.read(e, j)
            case types.Bool() if isinstance(j, bool):
                return j
            case types.Int() if isinstance(j, int) and not isinstance(j, bool):
                return j
            case types.Int() if isinstance(j, float) and j.is_integer():
                return int(j)
            case types.Int() if isinstance(j, str) and NUMBER.fullmatch(j):
                return int(j)
            case types.Int() if isinstance(j, str) and _is_whole_number(j):
                return int(Decimal(j))
            case types.Enum(_, members):
                if j in members:
                    return j
                raise UnreadableValue(
                    f"{_shown(j)} is no {types.show(t)}", self._hint(name, j, members)
                )
            case types.Sort(s, _):
                return self._identity(s, j)
            case _ if isinstance(j, list | dict):
                return self._structure(t, j)
        raise UnreadableValue(f"{_shown(j)} is no {types.show(t)}")

    def _literal(self, t: types.Type, text: str) -> Value:
        if text == "none" and isinstance(t, types.Option):
            return None
        t = t.elem if isinstance(t, types.Option) else t
        if isinstance(t, types.Int):
            return int(text)
        if isinstance(t, types.Bool):
            return text == "true"
        return self._identity(t.name, text) if isinstance(t, types.Sort) else text

    def _identity(self, sort: str, j: Any) -> Id:
        known = self.identities[sort]
        identity = None
        if isinstance(j, str):
            identity = known.get(j)
        elif not isinstance(j, list | dict):
            identity = known.get(text_of(j))
        if identity is None:
            raise UnreadableValue(f"{_shown(j)} is no {sort}", self._hint(sort, j, known))
        return identity

    def _hint(self, name: str | None, j: Any, known: Any) -> str:
        close = suggest_name(text_of(j), known)
        listed = ", ".join(list(known)[:12]) + (" …" if len(known) > 12 else "")
        return f"{close or f'there are {listed}'}; `[values.{name}]` says what is written otherwise"

    def _structure(self, t: types.Type, j: Any) -> Value:
        match t:
            case types.Record(name, fields) if isinstance(j, dict) and all(
                f in j for f, _ in fields
            ):
                return Rec(name, tuple(self.read(ft, j[f]) for f, ft in fields))
            case types.Record(name, fields) if isinstance(j, list) and len(j) == len(fields):
                return Rec(
                    name, tuple(self.read(ft, x) for (_, ft), x in zip(fields, j, strict=True))
                )
            case types.Tuple(es) if isinstance(j, list) and len(j) == len(es):
                return tuple(self.read(e, x) for e, x in zip(es, j, strict=True))
            case types.Seq(e, _) if isinstance(j, list):
                return tuple(self.read(e, x) for x in j)
            case types.Set(e, _) if isinstance(j, list):
                return frozenset(self.read(e, x) for x in j)
            case types.BagOf(e, _) if isinstance(j, list):
                bag = Bag()
                for x in j:
                    bag = bag.add(self.read(e, x))
                return bag
            case types.MapOf(k, v) if isinstance(j, dict) and types.is_sparse(t):
                pairs = {self.read(k, int(x)): self.read(v, y) for x, y in j.items() if x != REST}
                if REST in j:
                    return Sparse(self.read(v, j[REST]), pairs)
                raise UnreadableValue(f"{_shown(j)} lacks the value of all other keys, `{REST}`")
            case types.MapOf(k, v) if isinstance(j, dict):
                entries = {
                    self.read(k, int(x) if isinstance(k, types.Int) else x): self.read(v, y)
                    for x, y in j.items()
                }
                if len(entries) == types.card(k):
                    return Map(entries)
                raise UnreadableValue(f"{_shown(j)} should have each {types.show(k)} as a key")
        raise UnreadableValue(f"{_shown(j)} is no {types.show(t)}")


def _is_whole_number(text: str) -> bool:
    """Is this an integer in another notation, as `12.00` or `1e3`?

    1.79801E+18 is a rounded one.
    """
    if not DECIMAL.fullmatch(text) or ROUNDED.fullmatch(text):
        return False
    return Decimal(text) == int(Decimal(text))


def _names(instance: Instance, sort: str) -> list[str]:
    given = instance.names.get(sort, ())
    return [given[i] if i < len(given) else f"{sort}{i + 1}" for i in range(instance.sizes[sort])]


def _shown(j: Any) -> str:
    import msgspec

    text = msgspec.json.encode(j, enc_hook=repr).decode()  # enc_hook: a part may be MISSING
    return text if len(text) <= 60 else text[:58] + " …"
