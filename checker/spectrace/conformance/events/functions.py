"""Functions and operators of expressions over fields, with limits on memory and time.

Comprehensions, and operations that can build a large value, are charged to a budget; more than
MAX_ITEMS for one expression on one line raises TooCostly. Nothing here reads attributes, so
expressions only ever see JSON values.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.conformance.events.regex import TooCostly, compile_pattern, search

MAX_ITEMS = 20_000_000  # items visited or built by one expression on one line
MAX_BITS = 20_000  # of a product
MAX_DIGITS = 20_000  # of a text that is converted to a number
SEQUENCES = (list, tuple, str)


class Missing:
    """The value of a missing field."""

    def __bool__(self) -> bool:
        return False

    def __eq__(self, other: object) -> bool:
        return False

    def __ne__(self, other: object) -> bool:
        return True

    def __hash__(self) -> int:
        return 0

    def __lt__(self, other: object) -> bool:
        return False

    __le__ = __gt__ = __ge__ = __lt__

    def __contains__(self, other: object) -> bool:
        return False

    def __repr__(self) -> str:
        return "missing"


MISSING = Missing()


class ExpressionBudget:
    """The budget of one expression on one line, and the functions and operators that draw on it."""

    def __init__(self) -> None:
        self.left = MAX_ITEMS
        self.functions: dict[str, Callable[..., Any]] = {
            "len": len,
            "min": self.with_charge(min),
            "max": self.with_charge(max),
            "sum": self.sum,
            "any": any,
            "all": all,
            "sorted": self.with_charge(sorted),
            "int": _int,
            "float": float,
            "str": self.text,
            "abs": abs,
            "reversed": self.with_charge(lambda x: list(reversed(x))),
            "has": lambda x: x is not MISSING,
            "get": lambda x, default: default if x is MISSING else x,
            "matches": _matches,
            "split": self.with_charge(_split),
            "json": self.with_charge(_json),
            "keys": self.with_charge(list),
            "enumerate": self.with_charge(lambda x: list(enumerate(x))),
            "zip": self.zip,
        }
        self.operators: dict[str, Callable[..., Any]] = {
            "_each": self.charge_iterable,
            "_among": self.contains,
            "_plus": self.plus,
            "_times": self.product,
            "_rest": self.remainder,
            "_part": self.slice_of,
        }

    def reset(self) -> None:
        self.left = MAX_ITEMS

    def spend(self, n: int) -> None:
        self.left -= n + 1
        if self.left < 0:
            raise TooCostly("it visits too many values")

    def with_charge(self, function: Callable[..., Any]) -> Callable[..., Any]:
        """Charges a function for the length of its first argument."""

        def call_and_charge(first: Any, *rest: Any) -> Any:
            if isinstance(first, list | tuple | dict | set | str):
                self.spend(len(first))
            return function(first, *rest)

        return call_and_charge

    def charge_iterable(self, xs: Any) -> Any:
        """The iterable of a comprehension."""
        self.spend(len(xs))
        return xs

    def contains(self, x: Any, xs: Any) -> bool:
        """`x in xs` inside a comprehension, which may run often."""
        if isinstance(xs, SEQUENCES):
            self.spend(len(xs))
        return x in xs

    def plus(self, a: Any, b: Any) -> Any:
        if isinstance(a, SEQUENCES) and isinstance(b, SEQUENCES):
            self.spend(len(a) + len(b))
        return a + b

    def product(self, a: Any, b: Any) -> Any:
        if isinstance(a, SEQUENCES) and isinstance(b, int):
            self.spend(len(a) * max(b, 0))
        elif isinstance(b, SEQUENCES) and isinstance(a, int):
            self.spend(len(b) * max(a, 0))
        elif (
            isinstance(a, int) and isinstance(b, int) and a.bit_length() + b.bit_length() > MAX_BITS
        ):
            raise TooCostly("the number gets too large")
        return a * b

    def remainder(self, a: Any, b: Any) -> Any:
        """`a % b` for numbers, or for a format and its values, with widths of at most 999."""
        if not isinstance(a, str):
            return a % b
        if "*" in a or re.search(r"\d{4}", a):
            raise TooCostly("the string gets too long")
        return self.charge_result(a % b)

    def slice_of(self, xs: Any, start: Any, end: Any, step: Any) -> Any:
        return self.charge_result(xs[start:end:step])

    def text(self, x: Any) -> str:
        return str(self.charge_result(str(x)))

    def charge_result(self, result: Any) -> Any:
        self.spend(len(result))
        return result

    def sum(self, xs: Any, start: Any = 0) -> Any:
        """The sum of numbers, or lists joined to one."""
        if not isinstance(start, list):
            return sum(xs, start)
        out = list(start)
        for x in xs:
            if not isinstance(x, list):
                raise TypeError
            out += self.charge_iterable(x)
        return out

    def zip(self, *xs: Any) -> list[Any]:
        self.spend(min(map(len, xs), default=0))
        return list(zip(*xs, strict=False))


def _int(x: Any, *base: Any) -> int:
    if isinstance(x, str) and len(x) > MAX_DIGITS:
        raise ValueError
    return int(x, *base)


def _split(text: Any, by: Any) -> list[str]:
    if not isinstance(text, str):
        raise TypeError
    return text.split(by)


def _json(text: Any) -> Any:
    if not isinstance(text, str):
        raise TypeError
    return json.loads(text)


@lru_cache(1000)
def _pattern(text: Any) -> re.Pattern[str] | None:
    try:
        return compile_pattern(text)
    except UsageError:
        return None  # built from fields; a constant pattern was checked when the binding was read


def _matches(text: Any, pattern: Any) -> bool:
    if not isinstance(text, str):
        return False
    compiled = _pattern(pattern)
    return compiled is not None and search(compiled, text) is not None
