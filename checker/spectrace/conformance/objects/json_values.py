"""Equality of the JSON values in a history."""

from __future__ import annotations

import json
import math
from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.conformance.events.expressions import MISSING
from spectrace.models.plain.scalars import normalize


class NestedKey(list[Any]):
    """The key of a whole transaction, and a key within the store that it names."""


def canonical(x: Any) -> Any:
    """A value as it is shown: 1.0 becomes 1, and a string stays one."""
    if type(x) is int or type(x) is str or x is None or x is MISSING:
        return x
    if isinstance(x, list | tuple):
        return [y if type(y) is int else canonical(y) for y in x]
    return {str(k): canonical(v) for k, v in x.items()} if isinstance(x, dict) else normalize(x)


def value_text(x: Any) -> str:
    """A value as JSON, whatever the order of its fields. NaN and Infinity are not null."""
    if x is MISSING:
        return ""
    if isinstance(x, list | dict | float):
        return json.dumps(x, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return msgspec.json.encode(x).decode()


def identity_name(x: Any) -> str:
    """The text by which values and keys are compared: that of "1" and of 1.0 is `1`."""
    if type(x) is int:
        return str(x)
    return "" if x is MISSING else value_text(normalize(x))


def is_nan(x: Any) -> bool:
    return isinstance(x, float) and math.isnan(x)


def objects_in(x: Any) -> Iterator[dict[str, Any]]:
    """The objects in a value, at any depth."""
    if isinstance(x, dict):
        yield x
        x = list(x.values())
    if isinstance(x, list):
        for part in x:
            yield from objects_in(part)


def strings_in(x: Any) -> Iterator[str]:
    """The strings in a value, at any depth, without the keys of objects."""
    if isinstance(x, str):
        yield x
    elif isinstance(x, list | dict):
        for part in x.values() if isinstance(x, dict) else x:
            yield from strings_in(part)
