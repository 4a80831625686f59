"""Finds keys and values that differ, although they were probably meant to be the same.

If a log calls one order `1000` and, elsewhere, `1,000`, these are two orders for the spec. Their
lines are then never checked against each other, so the report warns of such a pair.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection
from decimal import Decimal
from typing import Any

from spectrace.core.interface.machine import DECIMAL, name_of, normalize

GROUPED_DIGITS = re.compile(r"-?[1-9]\d{0,2}(?:[, ']\d{3})+(?:\.\d+)?", re.ASCII)
USUAL = re.compile(r"[1-9]\d*|[A-Za-z_][!-~]*", re.ASCII)  # most names, which need no closer look
HEXADECIMAL = re.compile(r"(?:0x)?[\da-fA-F-]{8,}", re.ASCII)  # also a UUID


def find_look_alikes(names: Collection[str]) -> tuple[str, str] | None:
    """Returns two names that differ only in spaces, the encoding of accents, notation, or a float's
    rounding; None if there are none."""
    spellings: dict[str, str] = {}
    for name in names:
        is_hexadecimal = not name.islower() and HEXADECIMAL.fullmatch(name)
        if USUAL.fullmatch(name) and not is_hexadecimal:
            continue
        text = name.lower() if is_hexadecimal else unicodedata.normalize("NFKC", name).strip()
        if GROUPED_DIGITS.fullmatch(text):
            text = re.sub("[, ']", "", text)
        if DECIMAL.fullmatch(text):
            text = name_of(float(text) if "." in text else Decimal(text))
        if text != name:
            other = text if text in names else spellings.setdefault(text, name)
            if other != name:
                return other, name
    return None


def warn_of_look_alikes(sort: str, names: Collection[str]) -> list[str]:
    pair = find_look_alikes(names)
    return [f"{pair[0]!r} and {pair[1]!r} are different identities of {sort}"] if pair else []


def is_same(one: Any, other: Any) -> bool:
    """Are these two notations of one value, such as 7 and "7"?"""
    if type(one) is type(other) and type(one) in (int, str):
        return bool(one == other)
    return repr(normalize(one)) == repr(normalize(other))
