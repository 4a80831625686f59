"""Reads the numbers of logs without losing digits.

Two long decimals, such as times in nanoseconds, can round to the same float. Such a number is read
as a `WrittenFloat`, a float that keeps its text for exact comparisons.
"""

from __future__ import annotations

from typing import Any

import msgspec

from spectrace.core.interface.machine import WrittenFloat

FLOAT_LENGTH = 16  # a float keeps all digits of a number with at most this many characters


def parse_float(text: str) -> float:
    """A number as a float, or as a WrittenFloat if that could lose something."""
    plain = float(text)
    if (len(text) <= FLOAT_LENGTH and "e" not in text.lower()) or repr(plain) == text:
        return plain
    number = WrittenFloat(plain)
    number.text = text
    return number


JSON_DECODER: msgspec.json.Decoder[Any] = msgspec.json.Decoder(float_hook=parse_float)
