"""Keys and values of histories in messages."""

from __future__ import annotations

from typing import Any

from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects.json_values import value_text

VALUE_ROWS = 6  # keys or values that a message lists


def format_key(key: Any) -> str:
    if isinstance(key, list):
        more = f" and {len(key) - VALUE_ROWS} more" if len(key) > VALUE_ROWS else ""
        return f", keys {', '.join(map(format_value, key[:VALUE_ROWS]))}{more}"
    return "" if key is None else f", key {format_value(key)}"


def format_value(x: Any) -> str:
    return value_text(x) if x is not MISSING else "missing"
