"""Values, and the operators on them.

Booleans, numbers and `none` are Python's. A set is a frozenset, and tuples and sequences are
tuples. An optional value is the value itself, or None.
"""

from __future__ import annotations

import operator
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import combinations
from typing import NamedTuple

ANY = ...  # the value of `_`, and of an argument or address that is left out


class Fault(Exception):
    """An evaluation error."""


class Misfit(Fault):
    """A value is not of the type that it needs, as a field or a key."""


class Invalid(Exception):
    """The spec or its instance must be refused."""


class Unspecified(Exception):
    """The manual allows several results."""


class Identity(NamedTuple):
    sort: str
    number: int


@dataclass(frozen=True)
class Member:
    """A member of an enum, or a value of a program counter."""

    name: str
    position: int = field(default=0, compare=False)


@dataclass(frozen=True)
class Record:
    name: str
    fields: Map
    declaration: object = field(compare=False, repr=False)


class Map(dict):
    """It is never changed once it is built."""

    def __hash__(self) -> int:
        return hash(frozenset(self.items()))

    def updated(self, key, value) -> Map:
        copy = Map(self)
        copy[key] = value
        return copy


class Bag(frozenset):
    """Has the pairs (x, 0), (x, 1), ... for the copies of x, so the empty bag equals `{}`."""


def ensure(condition: object, kind: type[Fault] = Fault) -> None:
    if not condition:
        raise kind


def make_bag(items: Iterable) -> Bag:
    return Bag((x, copy) for x, count in Counter(items).items() for copy in range(count))


def list_elements(collection) -> list:
    """A set of numbers is listed in ascending order, since it may be a range."""
    if isinstance(collection, Bag):
        return [x for x, _ in collection]
    if isinstance(collection, frozenset) and all(type(x) is int for x in collection):
        return sorted(collection)
    return list(collection)


def list_subsets(items, most: int | None = None) -> list[frozenset]:
    sizes = range(1 + (len(items) if most is None else most))
    return [frozenset(chosen) for size in sizes for chosen in combinations(items, size)]


def rank(value) -> tuple:
    """The key by which `<` compares."""
    match value:
        case None:
            return ()
        case Member():
            return (value.position,)
        case Record():
            return rank(tuple(value.fields.values()))
        case tuple():
            return ([rank(part) for part in value],)
    return (value,)


def matches(pattern: Iterable, values: Iterable) -> bool:
    return all(wanted is ANY or wanted == value for wanted, value in zip(pattern, values))


def get_part(whole, key):
    """A field, an entry, an element or a component."""
    ensure(whole is not None)
    parts = whole.fields if isinstance(whole, Record) else whole
    if isinstance(whole, Map):
        ensure(key in parts, Misfit)
    ensure(key in (parts if isinstance(parts, Map) else range(len(parts))))
    return parts[key]


def replace_part(whole, path: Sequence, value):
    if not path:
        return value
    key, *rest = path
    part = replace_part(get_part(whole, key), rest, value)
    if isinstance(whole, Record):
        return Record(whole.name, whole.fields.updated(key, part), whole.declaration)
    if isinstance(whole, Map):
        return whole.updated(key, part)
    return (*whole[:key], part, *whole[key + 1 :])


def _nonzero(number: int) -> int:
    ensure(number != 0)
    return number


def _nonempty(collection) -> list:
    ensure(len(collection) > 0)
    return list_elements(collection)


def _the(value):
    ensure(value is not None)
    return value


def _only(collection):
    ensure(len(set(collection)) == 1)
    return next(iter(collection))


def _remove(bag: Bag, x) -> Bag:
    elements = list_elements(bag)
    ensure(x in elements)
    elements.remove(x)
    return make_bag(elements)


def _as_nodes(value) -> frozenset:
    return value if isinstance(value, frozenset) else frozenset([value]) - {None}


def _reachable(start, relation) -> frozenset:
    if isinstance(relation, Map):
        relation = [(a, b) for a, targets in relation.items() for b in _as_nodes(targets)]
    reached = _as_nodes(start)
    while new := {b for a, b in relation if a in reached} - reached:
        reached |= new
    return reached


OPERATORS = {
    "==": operator.eq,
    "!=": operator.ne,
    "<": lambda a, b: rank(a) < rank(b),
    "<=": lambda a, b: rank(a) <= rank(b),
    ">": lambda a, b: rank(a) > rank(b),
    ">=": lambda a, b: rank(a) >= rank(b),
    "+": lambda a, b: a | b if isinstance(a, frozenset) else a + b,
    "-": operator.sub,
    "*": operator.mul,
    "//": lambda a, b: a // _nonzero(b),
    "%": lambda a, b: a % _nonzero(b),
    "|": operator.or_,
    "&": operator.and_,
    "subset": operator.le,
    "..": lambda low, high: frozenset(range(low, high + 1)),
}
FUNCTIONS = {
    "abs": abs,
    "all": all,
    "any": any,
    "len": len,
    "range": lambda *ends: frozenset(range(*ends)),
    "min": lambda first, *more: min((first, *more) if more else _nonempty(first), key=rank),
    "max": lambda first, *more: max((first, *more) if more else _nonempty(first), key=rank),
    "sum": lambda numbers: sum(list_elements(numbers)),
    "subsets": lambda items: frozenset(list_subsets(items)),
    "union": lambda sets: frozenset().union(*sets),
    "intersection": lambda sets: frozenset.intersection(*_nonempty(sets)),
    "reachable": _reachable,
    "only": _only,
    "the": _the,
    "keys": frozenset,
    "values": lambda mapping: frozenset(mapping.values()),
    "elems": lambda collection: frozenset(list_elements(collection)),
    "indices": lambda sequence: frozenset(range(len(sequence))),
    "last": lambda sequence: _nonempty(sequence)[-1],
    "reversed": lambda sequence: tuple(reversed(list_elements(sequence))),
    "sorted": lambda collection: tuple(sorted(list_elements(collection), key=rank)),
    "enumerate": lambda sequence: tuple(enumerate(list_elements(sequence))),
    "zip": lambda first, second: tuple(zip(list_elements(first), list_elements(second))),
    "starts_with": lambda sequence, prefix: sequence[: len(prefix)] == prefix,
    "count": lambda bag, x: list_elements(bag).count(x),
    "add": lambda bag, x: make_bag([*list_elements(bag), x]),
    "remove": _remove,
}
