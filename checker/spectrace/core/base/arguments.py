"""Validation of the arguments of the library, which the command line shares.

`@validate_arguments` checks types, by the annotations of a function. The other functions check
ranges. They take arguments by keyword, and the keyword names the flag in errors: `max_states` is
`--max-states`. `None` means that the argument was not given.
"""

from __future__ import annotations

import builtins
import os
import re
import reprlib
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache, wraps
from math import isnan
from pathlib import Path
from types import NoneType, UnionType
from typing import (
    Annotated,
    Any,
    Literal,
    TextIO,
    Union,
    cast,
    get_args,
    get_origin,
)

from spectrace.core.base import RESULT_OBSERVERS, STRICT_TESTS
from spectrace.core.base.exits import UsageError, system_error
from spectrace.core.base.field_tables import read_fields
from spectrace.core.base.outputs import guard_outputs
from spectrace.core.base.parameters import REQUIRED, Parameters, SpelledOut
from spectrace.core.base.thread_stack import with_deep_stack

LOG_ENCODING: ContextVar[dict[str, str] | None] = ContextVar("log_encoding", default=None)

MAX_COUNT = 1 << 62  # more than any count in a run reaches
MAX_SECONDS = 1e9  # cap on times, so that they fit into timers
MAX_THREADS = 64
NANOSECONDS = {"ns": 1, "us": 1e3, "µs": 1e3, "ms": 1e6, "s": 1e9, "m": 60e9, "h": 3600e9}
DURATION = rf"(?<!\d)([0-9]{{1,99}}(?:\.[0-9]+)?) ?({'|'.join(NANOSECONDS)})(?![a-z])"


class InvalidArgumentError(UsageError, ValueError, TypeError):
    """An argument of a wrong type or value."""


def suggest_name(name: str, known: Iterable[str]) -> str | None:
    """Returns a "did you mean" hint with the known name that is most like `name`, or None."""
    from difflib import get_close_matches

    names = list(known)
    other_case = [known for known in names if known.lower() == name.lower()]
    close = get_close_matches(name, names, 1, 0.6) or other_case
    return f"did you mean `{close[0]}`?" if close else None


def read_duration(text: str) -> float | None:
    """The seconds in a text such as `1.5m`, `200 ms` or `1h30m`; None for any other."""
    parts = re.findall(DURATION, text)
    if not parts or re.sub(DURATION, "", text).strip():
        return None
    return sum(float(n) * NANOSECONDS[unit] for n, unit in parts) / 1e9


# ── types ──


def is_strict_test() -> bool:
    """Is this call made by a test under `pytest --spectrace-strict`?"""
    return any(STRICT_TESTS[-1:])


@contextmanager
def _reading_logs(encoding: str | None) -> Iterator[None]:
    items = [] if encoding is None else [x.rpartition("=") for x in encoding.split(",")]
    given = check_encodings({files: name for files, _, name in items})
    token = LOG_ENCODING.set(given or LOG_ENCODING.get())
    try:
        yield
    finally:
        LOG_ENCODING.reset(token)


def check_encodings(given: str | dict[str, str]) -> dict[str, str]:
    """The encodings by patterns of file names, where "" stands for all. Raises UsageError."""
    encodings = {"": given} if isinstance(given, str) else given
    for name in encodings.values():
        if not _is_encoding(name):
            raise UsageError(f"`{name}` is not an encoding", "for example latin-1 or cp1252")
    return encodings


def _is_encoding(name: str) -> bool:
    try:
        return "a\n".encode(name).decode(name, "surrogateescape") == "a\n"
    except LookupError, ValueError:
        return False


def validate_arguments[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Decorates a public function, so that it raises an `Error` if its caller is at fault.

    Each argument is converted to the type of its annotation (see `_convert`), or raises
    InvalidArgumentError. `None` stands for the default, unless that is True or the annotation
    allows None. An OSError becomes an `Error` that is still an OSError, and so does a UsageError
    that was raised in its place or `from` it. The argument `strict` is set on the result here,
    so that no way of returning can forget it. Likewise, the outputs are guarded here, and every
    log is read in the `encoding`.

    Keywords that several functions share are written `**keywords: Unpack[T]`. Each key of `T` is
    then a parameter like any other, also for `inspect.signature`, and its default is None.
    """
    parameters = Parameters(function)

    @wraps(function)
    @with_deep_stack
    def call(*args: Any, **kwargs: Any) -> R:
        if not parameters.takes(args, kwargs):
            _check_call(call, parameters, args, kwargs)
        # The parameter of each positional argument. `variadic` is `("args",)` or empty.
        names = [*parameters.positional, *parameters.variadic * len(args)]
        args = tuple(_convert_parameter(parameters, name, x) for name, x in zip(names, args))
        kwargs = {name: _convert_parameter(parameters, name, x) for name, x in kwargs.items()}
        given = dict(zip(names, args)) | kwargs
        strict = given.get("strict")
        callers_error = sys.exception()
        try:
            with guard_outputs(function.__name__, given), _reading_logs(given.get("encoding")):
                result = function(*args, **kwargs)
        except UsageError as error:
            # The cause is the error after `from`, or with `from None` the one that was being
            # handled. An OSError that the caller was already handling before this call does not
            # count.
            cause = error.__cause__ or (error.__context__ if error.__suppress_context__ else None)
            is_from_system = isinstance(cause, OSError) and cause is not callers_error
            if type(error) is not UsageError or not is_from_system:
                raise
            converted = system_error(cast(OSError, cause), error.text, error.hint)
            converted.kind = error.kind
            raise converted.with_traceback(error.__traceback__) from None
        except OSError as error:
            if error.errno is None:  # it is not from a system call
                raise
            raise system_error(error) from error
        if strict:
            cast(Any, result).strict = True
        # The pytest plugin registers an observer for each test, to report what results have left
        # unchecked. Only the latest observer, if there is one, is called.
        for observe in RESULT_OBSERVERS[-1:]:
            caller = sys._getframe(2).f_globals.get("__name__", "")  # beyond `with_deep_stack`
            observe(result, strict, caller)
        return result

    # The function has `**keywords: Unpack[T]`. `inspect.signature` follows `__wrapped__`, and so
    # shows the keys of T as parameters.
    if parameters.group:
        vars(call)["__wrapped__"] = SpelledOut(function)
    return call


def _check_call(
    function: Callable[..., Any], parameters: Parameters, args: Any, kwargs: dict[str, Any]
) -> None:
    """Raises InvalidArgumentError if arguments are missing or unknown."""
    from inspect import signature

    try:
        signature(function).bind(*args, **kwargs)
    except TypeError as error:
        unknown = [name for name in kwargs if name not in parameters.defaults]
        hint = suggest_name(unknown[0], parameters.defaults) if unknown else None
        raise InvalidArgumentError(f"{function.__qualname__}(): {error}", hint) from None


def _convert_parameter(parameters: Parameters, name: str, value: Any) -> Any:
    """Converts the value of one parameter. Raises InvalidArgumentError."""
    default = parameters.defaults.get(name, value)  # `**keywords` takes anything
    if value is default or name not in parameters.annotations:
        return value
    try:
        return convert_argument(name, value, evaluate_annotation(parameters, name))
    except InvalidArgumentError as error:
        # For a switch that is on by default, None could also mean False.
        if value is None and default is not REQUIRED and default is not True:
            return default
        # False or an empty list, as in progress=False or sizes=(), stands for a default that is
        # itself false, such as None.
        if isinstance(value, bool | tuple | list) and not value and not default:
            return default
        # A dict in one of these positions was probably meant as `sizes`.
        if "sizes" in parameters.defaults and name in ("instance", "protocols", "steps"):
            values = value if isinstance(value, tuple) else [value]
            mappings = [x for x in values if isinstance(x, Mapping)]
            if mappings:
                error.hint = f"did you mean sizes={reprlib.repr(mappings[0])}?"
        raise


def convert_argument(name: str, value: Any, kind: Any) -> Any:
    """An argument as a value of the type `kind`. Raises InvalidArgumentError."""
    converted = _convert(value, kind)
    if converted is not _NO_FIT:
        return converted
    choices = [
        x for option in _options(kind) if get_origin(option) is Literal for x in get_args(option)
    ]
    if choices and isinstance(value, str):
        check_choices(choices, **{name: value})
    raise InvalidArgumentError(f"{name}={reprlib.repr(value)}: it takes {_describe(kind)}")


_NO_FIT: Any = object()


def _convert(value: Any, kind: Any) -> Any:
    """The value as one of this type, or _NO_FIT.

    Converts scalars of numpy, 1e6 to an int, 0 and 1 to a bool, any path-like object to a Path, and
    any iterable or a single string to a list.
    """
    options = _options(kind)
    if Any in options or object in options:
        return value
    if type(value).__module__ == "numpy" and getattr(value, "ndim", None) == 0:
        value = value.item()
    if Path in options and isinstance(value, str | os.PathLike):
        if not _is_file_name(value):
            return _NO_FIT
        return value if isinstance(value, str | Path) else Path(os.fsdecode(value))
    if type(value) in options:
        return value
    # prefer a mapping type: an iterable type would accept it as a list of its keys
    if isinstance(value, Mapping):
        options = [x for x in options if get_origin(x) in (Mapping, dict)] or options
    for option in options:
        if (converted := _convert_to_one(value, option)) is not _NO_FIT:
            return converted
    return _NO_FIT


def _convert_to_one(value: Any, kind: Any) -> Any:
    """Converts an argument to a type that is not a union, or returns `_NO_FIT`."""
    origin = get_origin(kind) or kind
    parts = get_args(kind)
    if origin in (Mapping, dict) and parts:
        return _convert_mapping(value, *parts)
    if origin is tuple and parts and ... not in parts:
        return _convert_tuple(value, parts)
    if origin in (Iterable, Sequence, list) and parts:
        if isinstance(value, Mapping) and origin is not Iterable:
            return _NO_FIT
        return _convert_list(value, parts[0])
    if origin is bool:
        return bool(value) if isinstance(value, int) and value in (0, 1) else _NO_FIT
    if origin in (int, float):
        return _convert_number(value, origin)
    if origin is Literal:
        fits = isinstance(value, str | int) and value in parts
    elif origin is TextIO:
        fits = hasattr(value, "write")
    elif isinstance(origin, _NotImported):
        fits = any(base.__name__ == origin.__name__ for base in type(value).__mro__)
    else:
        fits = isinstance(value, origin)
    return value if fits else _NO_FIT


def _convert_mapping(value: Any, key_kind: Any, value_kind: Any) -> Any:
    if not isinstance(value, Mapping):
        return _NO_FIT
    keys = _convert_all(value.keys(), key_kind)
    values = _convert_all(value.values(), value_kind)
    if keys is _NO_FIT or values is _NO_FIT:
        return _NO_FIT
    return dict(zip(keys, values, strict=True))


def _convert_tuple(value: Any, kinds: tuple[Any, ...]) -> Any:
    if not isinstance(value, tuple | list) or len(value) != len(kinds):
        return _NO_FIT
    items = tuple(map(_convert, value, kinds))
    return _NO_FIT if any(x is _NO_FIT for x in items) else items


def _convert_list(value: Any, kind: Any) -> Any:
    if isinstance(value, range) and kind is int:  # it may be too long for a list
        return value
    if not isinstance(value, Iterable) or isinstance(value, bytes):
        return _NO_FIT
    return _convert_all([value] if isinstance(value, str) else value, kind)


def _convert_number(value: Any, kind: type) -> Any:
    if isinstance(value, bool):
        return _NO_FIT
    if not isinstance(value, int | float):
        is_rational = hasattr(value, "as_integer_ratio")  # Fraction, Decimal
        return float(value) if kind is float and is_rational else _NO_FIT
    if kind is float:
        return value
    return int(value) if isinstance(value, int) or value.is_integer() else _NO_FIT


def _convert_all(values: Iterable[Any], kind: Any) -> Any:
    """A list of the converted values, or _NO_FIT."""
    items = []
    for value in values:
        item = _convert(value, kind)
        if item is _NO_FIT:
            return _NO_FIT
        items.append(item)
    return items


def _is_file_name(path: str | os.PathLike[Any]) -> bool:
    try:
        return b"\0" not in os.fsencode(path)
    except UnicodeError:
        return False


def _options(kind: Any) -> list[Any]:
    """The members of a union; for any other type, a list of just that type."""
    if get_origin(kind) is Annotated:
        return _options(get_args(kind)[0])
    return list(get_args(kind)) if get_origin(kind) in (Union, UnionType) else [kind]


_WORDS = {
    int: "an integer",
    float: "a number",
    bool: "True, False",
    str: "a string",
    Path: "a path",
    Callable: "a function",
}


def _describe(kind: Any) -> str:
    """A type in words."""
    words = list[str]()
    for option in _options(kind):
        origin = get_origin(option) or option
        parts = get_args(option)
        if origin is Literal:
            words += map(repr, parts)
        elif origin in _WORDS:
            words += _WORDS[origin].split(", ")
        elif origin is TextIO:
            words.append("an open file")
        elif origin in (Mapping, dict):
            words.append(_describe_container("dict", parts, ": "))
        elif origin is tuple:
            words.append(_describe_container("tuple", parts, ", "))
        elif origin in (Iterable, Sequence, list):
            words.append(_describe_container("list", parts, ", "))
        elif origin is not NoneType:
            article = "an" if origin.__name__[0] in "AEIOU" else "a"
            words.append(f"{article} {origin.__name__}")
    return _join_words(words, "or")


def _describe_container(name: str, parts: tuple[Any, ...], separator: str) -> str:
    if not parts or object in parts or Any in parts:
        return f"a {name}"
    return f"a {name} ({separator.join(map(_describe, parts))})"


def _join_words(words: list[str], conjunction: str) -> str:
    return f"{', '.join(words[:-1])} {conjunction} {words[-1]}" if words[1:] else "".join(words)


class _NotImported(type):
    """Stands for a class that is imported only for type checkers. Values match it by name."""

    def __getitem__(cls, _: object) -> type:
        return cls  # the arguments of a generic class are not checked


class _Names(dict[str, Any]):
    """The namespace of annotations, in which an unknown name is a `_NotImported` class."""

    def __init__(self, module: dict[str, Any]) -> None:
        self.module = module

    def __missing__(self, name: str) -> Any:
        own = name in self.module and eval(name, self.module)  # which resolves a lazy import
        return own or getattr(builtins, name, None) or _NotImported(name, (), {})


@cache
def evaluate_annotation(parameters: Parameters, name: str) -> Any:
    """The type of a parameter, without importing what it names."""
    kind = parameters.annotations[name]
    module = parameters.globals
    if parameters.group and name in parameters.group.__annotations__:
        module = vars(sys.modules[parameters.group.__annotations__[name].__forward_module__])
    return eval(kind, module, _Names(module)) if isinstance(kind, str) else kind


# ── values ──


def gather[R](kind: type[R], given: Mapping[str, Any], **computed: Any) -> R:
    """Makes a dataclass of options from the `locals()` of a library function.

    Each field that is not in `computed` is the argument of its name, or else has its default.
    """
    fields = read_fields(kind)
    return kind(**{name: given[name] for name in fields if name in given} | computed)


def check_numbers(least: int, most: int | None = None, **given: int | None) -> None:
    """Raises InvalidArgumentError unless each argument lies from `least` to `most`."""
    for name, value in given.items():
        if value is not None and (value < least or (most is not None and value > most)):
            range_ = f"x>={least}" if most is None else f"{least}<=x<={most}"
            shown = value if abs(value) < 10**100 else "a number of more than 100 digits"
            raise InvalidArgumentError(
                f"invalid value for '{_flag(name)}': {shown} is not in the range {range_}"
            )


def check_choices(known: Iterable[str], **given: str) -> None:
    """Raises InvalidArgumentError unless each argument is one of `known`."""
    names = list(known)
    for name, value in given.items():
        if value not in names:
            there = f"there {'are' if names[1:] else 'is'} {_join_words(names, 'and')}"
            raise InvalidArgumentError(
                f"{_flag(name)} {value}: {there}", suggest_name(value, names)
            )


def validate_seconds(over: bool = False, **given: float | None) -> float | None:
    """Validates a single argument that is a time in seconds. Raises InvalidArgumentError.

    over: allow 0 or less, for a time limit that has already passed.
    """
    ((name, value),) = given.items()
    if (value := convert_argument(name, value, float | None)) is None:
        return None
    if (isinstance(value, float) and isnan(value)) or (value <= 0 and not over):
        raise InvalidArgumentError(
            f"{_flag(name)} {value}: it takes a time in seconds, more than 0",
            f"for example {name}=30",
        )
    return float(max(-MAX_SECONDS, min(value, MAX_SECONDS)))


def validate_paths(**given: str | Path | Iterable[str | Path]) -> list[str]:
    """Validates a single argument that is one file or several, and returns their names.

    Raises InvalidArgumentError.
    """
    ((name, value),) = given.items()
    paths = [value] if isinstance(value, str | Path) else list(value)
    if not paths:
        raise InvalidArgumentError(
            f"{name}={value!r}: it takes the path of a file, or a list of paths"
        )
    return [str(x) for x in paths]


def choose_seed(seed: int | None) -> int:
    """The given seed, or a random one."""
    return int.from_bytes(os.urandom(4)) if seed is None else seed


def _flag(name: str) -> str:
    return "--" + name.replace("_", "-")
