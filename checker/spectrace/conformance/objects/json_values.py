"""Equality of the JSON values in a history."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.conformance.events.expressions import MISSING

MAX_EXACT = 1 << 53  # floats are exact up to here
NUMBER = re.compile(r"-?(0|[1-9]\d{0,17})", re.ASCII)


def canonical(x: Any) -> Any:
    """JSON in which equal numbers are written alike: 1.0 becomes 1."""
    if isinstance(x, float):
        return int(x) if x.is_integer() and abs(x) < MAX_EXACT else float(x)
    if isinstance(x, list):
        return [canonical(y) for y in x]
    return {str(k): canonical(v) for k, v in x.items()} if isinstance(x, dict) else x


def value_text(x: Any) -> str:
    """A value as JSON, whatever the order of its fields. NaN and Infinity are not null."""
    if x is MISSING:
        return ""
    if isinstance(x, list | dict | float):
        return json.dumps(x, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return msgspec.json.encode(x).decode()


def identity_name(x: Any) -> str:
    """A value as the name of an identity.

    A string of digits equals its number, since many stores answer with strings.
    """
    return x if isinstance(x, str) and NUMBER.fullmatch(x) else value_text(x)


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
