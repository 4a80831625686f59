"""Inspects, copies and encodes the *plain* values that `drive` exchanges with the code under test.

These are ordinary Python values, as opposed to those of the spec. The code may change them after it
has passed them, so what is kept for later is a `snapshot` or a `fingerprint`. In an observed value,
`...` stands for a part that is not to be compared.
"""

from __future__ import annotations

import copy
import dataclasses
import marshal
from collections import Counter, deque
from collections.abc import Collection, Mapping
from enum import Enum
from typing import Any

SCALARS = frozenset({bool, int, str, float, bytes, type(None), type(...)})
KNOWN_SCALARS = SCALARS - {type(...)}
# Values of these types are their own fingerprints, since no two of the types have equal values.
OWN_FINGERPRINTS = frozenset({int, str, type(None)})


def fingerprint(value: Any) -> object:
    """Returns an immutable stand-in for a plain value, by which it can be recognised later.

    Two fingerprints are equal only if the parts of the values also have equal types: True is not 1.
    """
    if type(value) in OWN_FINGERPRINTS:
        return value
    if type(value) is set and {str}.issuperset(map(type, value)):
        return frozenset(value)  # marshal would sort it
    try:
        return marshal.dumps(value, 2)  # later versions also depend on which objects are shared
    except ValueError:  # it has an instance of a subclass, whose `repr` may omit the contents
        if isinstance(value, Enum):
            return type(value), value
        if isinstance(value, dict):
            return type(value), fingerprint(list(value)), fingerprint(list(value.values()))
        if isinstance(value, list | tuple | set | frozenset):
            return type(value), *map(fingerprint, value)
        return object()  # equals no other fingerprint, so the value is never recognised


def is_plain(value: Any) -> bool:
    """Does the value consist only of built-in containers, scalars and members of enums?"""
    if isinstance(value, dict):
        return _are_plain(value) and _are_plain(value.values())
    if type(value) in SCALARS or isinstance(value, Enum):
        return True
    return isinstance(value, list | tuple | set | frozenset) and _are_plain(value)


def _are_plain(values: Collection[Any]) -> bool:
    return SCALARS.issuperset(map(type, values)) or all(map(is_plain, values))


def is_blank(given: Any) -> bool:
    """Is a value `...`, or a container or object with nothing but `...` in it?"""
    parts: Collection[Any]
    if type(given) is dict:
        parts = given.values()
    elif type(given) in SCALARS:
        return given is ...
    elif isinstance(given, list | tuple | deque | set | frozenset):
        parts = given
    elif isinstance(given, Mapping):
        parts = given.values()
    else:
        names = getattr(given, "__slots__", None) or getattr(given, "__dict__", ())
        return bool(names) and all(getattr(given, name, None) is ... for name in names)
    for part in parts:
        if type(part) in KNOWN_SCALARS or not is_blank(part):
            return False
    return bool(parts)  # to be empty is a value


def snapshot(value: Any) -> Any:
    """A copy of the containers and dataclasses in a value, as a real network would make it.

    Other objects are shared: they may be the nodes themselves.
    """
    kind = type(value)
    if kind in SCALARS:
        return value
    if kind is tuple or kind is list:
        for part in value:
            if type(part) not in SCALARS:
                return kind([x if type(x) in SCALARS else snapshot(x) for x in value])
        return value[:]
    if kind is dict:
        if SCALARS.issuperset(map(type, value.values())):
            return value.copy()
        return {k: x if type(x) in SCALARS else snapshot(x) for k, x in value.items()}
    if isinstance(value, tuple) and hasattr(value, "_make"):
        return value._make(map(snapshot, value))
    if isinstance(value, set | bytearray):
        return value.copy()
    if isinstance(value, dict):
        copied = copy.copy(value)
        for key, part in value.items():
            dict.__setitem__(copied, key, snapshot(part))
        return copied
    if hasattr(kind, "__dataclass_fields__"):
        return _snapshot_dataclass(value)
    return value


def _snapshot_dataclass(value: Any) -> Any:
    parts = {name: getattr(value, name, None) for name in value.__dataclass_fields__}
    if value.__dataclass_params__.frozen and SCALARS.issuperset(map(type, parts.values())):
        return value
    copied = copy.copy(value)
    for field in dataclasses.fields(value):
        if type(parts[field.name]) not in SCALARS:
            object.__setattr__(copied, field.name, snapshot(parts[field.name]))
    return copied


def to_json(value: Any) -> Any:
    """A plain value with lists for sets, bags and tuples, and strings as keys.

    A map whose keys are no scalars becomes a list of pairs.
    """
    if isinstance(value, Counter):
        return sorted(map(to_json, value.elements()), key=repr)
    if isinstance(value, Mapping):
        if all(type(key) in (str, int) for key in value):
            return {str(key): to_json(x) for key, x in value.items()}
        return [[to_json(key), to_json(x)] for key, x in value.items()]
    if isinstance(value, set | frozenset):
        return sorted(map(to_json, value), key=repr)
    if isinstance(value, list | tuple):
        return [to_json(x) for x in value]
    return value
