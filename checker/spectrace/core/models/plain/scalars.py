"""Decides which plain values are the same number, truth value, name or key.

A *plain* value comes from a log, a history or the code under test, where one thing has many forms:
the key 7 may be written as 7, 7.0, "7" or a NumPy integer. Python's equality does not fit. It
separates 7 from "7", and takes True, 1 and 1.0 for equal, also in dicts and sets. So plain values
are never compared or cached as they are, but by what these functions return.
docs/reference/values.md has the rules.
"""

from __future__ import annotations

import enum
import math
import operator
import re
from collections.abc import Collection, Mapping
from collections.abc import Set as AbstractSet
from decimal import Decimal
from functools import lru_cache
from numbers import Number
from typing import Any

from spectrace.core.models.plain.floats import without_rounding

MAX_DIGITS = 400  # a text with more digits in a row is not read as a number
MAX_WHOLE = 1 << 64  # a larger float is no integer that a program has stored
MAX_SHOWN = 200  # characters of a value in a message
BOOL_TYPES = ("bool", "bool_")  # also those of NumPy
# The types whose `str` may differ for two forms of one value, so they go through `normalize`.
NORMALIZED = (enum.Enum, Number, bytes, bytearray, list, tuple, AbstractSet, Mapping)
INTEGER = re.compile(rf"-?\d{{1,{MAX_DIGITS}}}", re.ASCII)
DECIMAL = re.compile(rf"{INTEGER.pattern}(\.\d{{1,{MAX_DIGITS}}})?([eE][+-]?\d\d?)?", re.ASCII)
# A long number as a spreadsheet rounds it, such as 1.23457E+15. Its true digits are lost.
ROUNDED = re.compile(r"-?\d(?:[.,]\d{1,5})?E\+(?:1[1-9]|[2-9]\d)", re.ASCII)


class ConversionError(Exception):
    """A plain value stands for no value of the spec's type.

    wanted: what the value should have been, in words.
    has_shape: the value is of the right kind, as a misspelt name is. So the code under test may be
    at fault, and not the driver that connects it to the spec.
    """

    def __init__(self, given: object, wanted: str, has_shape: bool = False) -> None:
        super().__init__(wanted)
        self.given = given
        self.wanted = wanted
        self.has_shape = has_shape or given is None
        self.path = ""

    def within(self, part: str) -> ConversionError:
        """Prefixes the error's path with the enclosing part, and returns the error."""
        self.path = part + self.path
        return self

    def describe(self, name: str) -> str:
        return f"`{name}{self.path}` is {show_plain(self.given)}, but it must be {self.wanted}"

    def __str__(self) -> str:
        return f"{show_plain(self.given)} is not {self.wanted}"


def show_plain(value: object) -> str:
    text = repr(value)
    return text if len(text) <= MAX_SHOWN else f"{text[:MAX_SHOWN]}…"


def is_bool(given: Any) -> bool:
    return type(given).__name__ in BOOL_TYPES


def read_integer(given: Any) -> int | None:
    """The value of an int, also of NumPy or an `IntEnum`; None for anything else."""
    if is_bool(given) or not hasattr(given, "__index__"):
        return None
    try:
        return operator.index(given)
    except TypeError:  # an array
        return None


def read_whole_number(given: Any) -> int | None:
    """Returns an integer in any notation: 7, 7.0, Decimal(7), "007", "0.7e1"; otherwise None.

    A float that was read from a text with more digits than it holds counts by that text
    (floats.py).
    """
    given = without_rounding(given)
    if isinstance(given, bytes):
        given = _decode(given)
    if isinstance(given, str):
        if INTEGER.fullmatch(given):
            return int(given)
        if not DECIMAL.fullmatch(given) or ROUNDED.fullmatch(given):
            return None
        given = Decimal(given)
    if is_bool(given) or not isinstance(given, Number):
        return read_integer(given)
    if isinstance(given, Decimal) and given.adjusted() > MAX_DIGITS:
        return None
    number: Any = given
    try:
        return int(number) if int(number) == number else None
    except ValueError, OverflowError, TypeError:
        return None


def find_name(given: Any, names: Collection[str]) -> str | None:
    """Returns the one of `names` that a value stands for, or None.

    A member of an `Enum` may match by its name, in any case, or by its value. Raises
    ConversionError if that leaves several names, as for `Role.LEADER = "follower"` with the names
    `leader` and `follower`.
    """
    if not isinstance(given, enum.Enum):
        # A name may be declared as the log writes it: 1.0.
        spellings = [_spell(given), str(given)] if isinstance(given, float) else [_spell(given)]
        return next((name for name in spellings if name in names), None)
    own = given.name or ""
    by_name = [own] if own in names else [name for name in names if name.lower() == own.lower()]
    by_value = find_name(given.value, names)
    if by_value is not None and (not by_name or by_value in by_name):
        return by_value
    meanings = by_name if by_value is None else [*by_name, by_value]
    if len(meanings) > 1:
        listed = " or ".join(map(repr, meanings))
        wanted = f"unambiguous: by its name and its value, it may be {listed}"
        raise ConversionError(given, wanted, has_shape=True)
    return next(iter(meanings), None)


def name_of(given: Any) -> str:
    """Returns the text that identifies a key, or an identity such as a node.

    7, 7.0 and "7" all give "7", True gives "true", and [1, "2"] gives "(1, 2)". Raises
    ConversionError for None, NaN and an object without a text.
    """
    name = _spell(given)
    if name is None:
        raise ConversionError(given, "an id, such as a string or a number")
    return name


def _spell(given: Any) -> str | None:
    """Returns the text of a value as a key; None for None, NaN and an object without a text."""
    kind: Any = type(given)
    if _is_named_by_text(kind):
        return str(given)
    value = normalize(given)
    if isinstance(value, bool):
        return "true" if value else "false"
    if value is None or value is ... or (isinstance(value, float) and math.isnan(value)):
        return None
    if isinstance(value, list):
        return repr(_with_tuples(value))
    return str(value) if _has_text(type(value)) else None


@lru_cache(maxsize=256)
def _is_named_by_text(kind: Any) -> bool:
    """Is `str` enough for values of this type, as for a UUID?"""
    is_bool_or_none = kind.__name__ in (*BOOL_TYPES, "NoneType", "ellipsis")
    return kind is int or (
        _has_text(kind) and not (is_bool_or_none or issubclass(kind, NORMALIZED))
    )


def _has_text(kind: Any) -> bool:
    """Does the class define its own `repr` or `str`? The default only shows an address."""
    return kind.__repr__ is not object.__repr__ or kind.__str__ is not object.__str__


def _with_tuples(value: Any) -> Any:
    return tuple(map(_with_tuples, value)) if isinstance(value, list) else value


def normalize(given: Any) -> Any:
    """Maps all forms of a value to one JSON value. An object without a text stays as it is.

    `{2: ("1", b"a"), 1: {3, 2.0}}` becomes `{"1": [2, 3], "2": [1, "a"]}`.
    """
    kind = type(given)
    if kind is int or given is None or given is ...:
        return given
    if kind is str:
        return _normalize_text(given)
    if isinstance(given, enum.Enum):
        return normalize(given.value)
    if is_bool(given):
        return bool(given)
    if isinstance(given, Number):
        return _normalize_number(without_rounding(given))
    if isinstance(given, bytes | bytearray):
        return _normalize_text(_decode(given))
    if isinstance(given, list | tuple):
        return [x if type(x) is int else normalize(x) for x in given]
    if isinstance(given, AbstractSet):
        return sorted(map(normalize, given), key=repr)
    if isinstance(given, Mapping):
        entries = {_spell(key) or str(key): normalize(x) for key, x in given.items()}
        return dict(sorted(entries.items()))
    return _normalize_text(str(given)) if _has_text(kind) else given


def _normalize_text(text: str) -> str | int | float:
    """A text is a number only in its shortest form: "7" and "2.5", but not "07" or "7.0"."""
    if not text[-1:].isdigit() or not DECIMAL.fullmatch(text):
        return text
    number = int(text) if INTEGER.fullmatch(text) else _normalize_number(float(text))
    return number if str(number) == text else text


def _normalize_number(number: Any) -> str | int | float:
    """Returns an int for a whole number, else a float, or a text if a float would lose digits."""
    if isinstance(number, float):
        is_whole = number.is_integer() and abs(number) < MAX_WHOLE
        return int(number) if is_whole else float(number)
    if (whole := read_whole_number(number)) is not None:
        return whole
    text = str(number)
    if text.lower() == "nan":
        return math.nan
    if not DECIMAL.fullmatch(text):
        return text
    if Decimal(repr(float(text))) == Decimal(text):
        return float(text)
    return format(Decimal(text), "f").rstrip("0")


def _decode(data: bytes | bytearray) -> str:
    return data.decode(errors="backslashreplace")
