"""Functions and operators of expressions over fields, with limits on memory and time.

Users write such expressions, as in `len(msg.entries) + 1`, to read the JSON fields of a log's
lines. They are untrusted. compiler.py translates them to Python code that calls only what is
defined here.

Comprehensions, and operations that can build a large value, are charged to a budget; more than
MAX_ITEMS for one expression on one line raises TooCostly. Nothing here reads attributes, so
expressions only ever see JSON values.

An absent field has the value MISSING. It is false and equals nothing. Computing with it raises
`MissingOperand`, which makes the whole expression missing.

Logs often have numbers in quotes. As everywhere, "7" equals 7. Where Python would treat such a
number as a text, as in `"1" * 2` or `"10" < "9"`, the expression fails.
"""

from __future__ import annotations

import json
import operator
import re
from collections.abc import Callable, Iterator
from decimal import Decimal
from functools import lru_cache, partial
from itertools import pairwise
from typing import Any, NoReturn

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import limit_json
from spectrace.core.interface.machine import DECIMAL, normalize, read_tla_text
from spectrace.logs.events.regex import TooCostly, compile_pattern, search
from spectrace.logs.numbers import parse_float

MAX_ITEMS = 20_000_000  # items visited or built by one expression on one line
MAX_BITS = 20_000  # of a product
MAX_DIGITS = 20_000  # of a text that is converted to a number
SEQUENCES = (list, tuple, str)


class MissingOperand(Exception):
    """Something is computed from a missing field, so the whole expression has that `value`."""

    def __init__(self, value: Missing) -> None:
        self.value = value


class Missing:
    """The value of a missing field."""

    def propagate(self, *_: object) -> NoReturn:
        raise MissingOperand(self)

    __add__ = __sub__ = __mul__ = __truediv__ = __floordiv__ = __mod__ = propagate
    __radd__ = __rsub__ = __rmul__ = __rtruediv__ = __rfloordiv__ = __rmod__ = propagate
    __neg__ = __abs__ = __iter__ = propagate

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


class ParsedText(str):
    """A text for which `json` returns a given value. That value need not be JSON.

    ../validation/embedded.py uses it to try other values inside a field that holds JSON.
    """

    value: Any


def present(x: Any) -> Any:
    """Returns its argument, or raises MissingOperand if that is missing."""
    if isinstance(x, Missing):
        raise MissingOperand(x)
    return x


def other_notation(x: Any) -> Any:
    """Returns 7 for "7" and the reverse, and any other value as it is."""
    if type(x) is str:
        return normalize(x)
    return str(x) if type(x) in (int, float) else x


class ExpressionBudget:
    """The budget of one expression on one line, and the functions and operators that draw on it."""

    def __init__(self) -> None:
        self.left = MAX_ITEMS
        self.functions: dict[str, Callable[..., Any]] = {
            "len": lambda x: len(present(x)),
            "min": self.with_charge(partial(_by_order, min)),
            "max": self.with_charge(partial(_by_order, max)),
            "sum": self.sum,
            "any": any,
            "all": all,
            "sorted": self.with_charge(partial(_by_order, sorted)),
            "int": _int,
            "float": _float,
            "str": self.text,
            "abs": abs,
            "reversed": self.with_charge(lambda x: list(reversed(x))),
            "has": lambda x: not isinstance(x, Missing),
            "get": lambda x, default: default if isinstance(x, Missing) else x,
            "matches": _matches,
            "split": self.with_charge(_split),
            "json": self.with_charge(parse_json),
            "tla": self.with_charge(lambda text: read_tla_text(_text(text))),
            "keys": self.with_charge(list),
            "enumerate": self.with_charge(lambda x: list(enumerate(x))),
            "zip": self.zip,
        }
        # The compiler calls these in place of Python's operators. Users cannot name them.
        self.operators: dict[str, Callable[..., Any]] = {
            "_each": self.charge_iterable,
            "_attempt": _attempt,
            "_chain": self.compare_chain,
            "_Eq": _is_equal,
            "_NotEq": lambda a, b: not _is_equal(a, b),
            "_Lt": partial(_compare, operator.lt),
            "_LtE": partial(_compare, operator.le),
            "_Gt": partial(_compare, operator.gt),
            "_GtE": partial(_compare, operator.ge),
            "_In": self.contains,
            "_NotIn": lambda x, xs: not self.contains(x, xs),
            "_Is": _is_identical,
            "_IsNot": lambda a, b: not _is_identical(a, b),
            "_join": self.join,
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
            # A single argument must be there. With several, missing ones are passed on.
            return function(first if rest else present(first), *rest)

        return call_and_charge

    def charge_iterable(self, xs: Any) -> Any:
        """Charges for the items that a comprehension will visit, and returns them."""
        self.spend(len(xs if type(xs) is list else present(xs)))
        return xs

    def contains(self, x: Any, xs: Any) -> bool:
        if isinstance(xs, SEQUENCES):
            self.spend(len(xs))
        if isinstance(xs, str):
            return present(x) in xs
        return x in xs or ((other := other_notation(x)) is not x and other in xs)

    def compare_chain(self, names: tuple[str, ...], *values: Any) -> bool:
        """`a < b <= c`, with the names of its operators."""
        return all(self.operators[name](*pair) for name, pair in zip(names, pairwise(values)))

    def plus(self, a: Any, b: Any) -> Any:
        """`a + b`, which fails for two numbers in quotes. `join` is for what is meant as a text."""
        if _is_quoted_number(a) and _is_quoted_number(b):
            raise _quoted_number_error(a)
        return self.join(a, b)

    def join(self, a: Any, b: Any) -> Any:
        if isinstance(a, SEQUENCES) and isinstance(b, SEQUENCES):
            self.spend(len(a) + len(b))
        return a + b

    def product(self, a: Any, b: Any) -> Any:
        for factor in (present(a), present(b)):
            if _is_quoted_number(factor):
                raise _quoted_number_error(factor)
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
        values = tuple(map(present, b)) if isinstance(b, tuple) else present(b)
        return self.charge_result(a % values)

    def slice_of(self, xs: Any, start: Any, end: Any, step: Any) -> Any:
        return self.charge_result(present(xs)[present(start) : present(end) : present(step)])

    def text(self, x: Any) -> Any:
        return x if isinstance(x, Missing) else self.charge_result(str(x))

    def charge_result(self, result: Any) -> Any:
        self.spend(len(result))
        return result

    def sum(self, xs: Any, start: Any = 0) -> Any:
        """The sum of numbers, or lists joined to one."""
        if not isinstance(start, list):
            return sum(xs, start)
        out = list(start)
        for x in xs:
            if not isinstance(present(x), list):
                raise TypeError("`sum` can join only lists to a list")
            out += self.charge_iterable(x)
        return out

    def zip(self, *xs: Any) -> list[Any]:
        self.spend(min((len(present(x)) for x in xs), default=0))
        return list(zip(*xs, strict=False))


def _attempt(delayed: Iterator[Any]) -> Any:
    """Evaluates the first argument of `has` or `get`, which may turn out to be missing.

    The compiler wraps it in a generator of one item, so that its MissingOperand is raised in here,
    and does not end the whole expression.
    """
    try:
        return next(delayed)
    except MissingOperand as operand:
        return operand.value


def _is_quoted_number(x: Any) -> bool:
    return type(x) is str and DECIMAL.fullmatch(x.strip()) is not None


def _quoted_number_error(text: str) -> TypeError:
    return TypeError(f'"{text}" is a text, and not a number')


def _is_equal(a: Any, b: Any) -> Any:
    return a == b or (type(a) is not type(b) and other_notation(a) == b)


def _is_identical(a: Any, b: Any) -> bool:
    return a is b or (isinstance(a, Missing) and isinstance(b, Missing))


def _compare(holds: Callable[[Any, Any], bool], a: Any, b: Any) -> bool:
    """Applies `<` or the like, unless two numbers in quotes compare differently as texts."""
    are_quoted = type(a) is str and _is_quoted_number(a) and _is_quoted_number(b)
    if are_quoted and holds(a, b) != holds(Decimal(a), Decimal(b)):
        raise _quoted_number_error(a)
    return holds(a, b)


def _by_order(function: Callable[..., Any], *arguments: Any) -> Any:
    """Applies `min`, `max` or `sorted`, unless the result is wrong for numbers in quotes."""
    result = function(*arguments)
    items = arguments if len(arguments) > 1 else arguments[0]
    if all(map(_is_quoted_number, items)) and result != function(items, key=Decimal):
        raise _quoted_number_error(next(iter(items)))
    return result


def _int(x: Any, *base: Any) -> int:
    if isinstance(x, str) and len(x) > MAX_DIGITS:
        raise ValueError("the number has too many digits")
    return int(present(x), *map(present, base))


def _float(x: Any) -> float:
    if _is_quoted_number(x):
        return parse_float(x.strip())
    return x if isinstance(x, float) else float(present(x))


def _text(x: Any) -> str:
    if not isinstance(present(x), str):
        raise TypeError("it needs a text")
    return str(x)


def _split(text: Any, by: Any) -> list[str]:
    return _text(text).split(present(by))


def parse_json(text: Any) -> Any:
    if type(text) is ParsedText:
        return text.value
    return json.loads(limit_json(_text(text)), parse_float=parse_float)


@lru_cache(1000)
def _pattern(text: Any) -> re.Pattern[str]:
    try:
        return compile_pattern(text)
    except UsageError as why:  # a constant pattern was checked earlier, so this one is computed
        raise ValueError(why.text) from None


def _matches(text: Any, pattern: Any) -> bool:
    if type(text) is int:  # a log in the form of a table does not say whether 404 is a text
        text = str(text)
    if not isinstance(text, str) or isinstance(pattern, Missing):
        return False
    return search(_pattern(pattern), text) is not None
