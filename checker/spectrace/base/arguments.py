"""Checks of the arguments of the library, which the command line shares.

`@checked` checks types, by the annotations of a function.  The other functions check ranges.  They
take arguments by keyword, and the keyword names the flag in errors: `max_states` is `--max-states`.
`None` means that the argument was not given.
"""

from __future__ import annotations

import builtins
import inspect
import os
import reprlib
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache, wraps
from math import isnan
from pathlib import Path
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, ParamSpec, TextIO, TypeVar, Union, get_args, get_origin

from spectrace.base.exits import UsageError, system_error
from spectrace.base.thread_stack import with_deep_stack

P = ParamSpec("P")
R = TypeVar("R")

MAX_COUNT = 1 << 62  # more than any count in a run reaches
MAX_SECONDS = 1e9  # cap on times, so that they fit into timers
MIN_INTERVAL = 1e-6  # seconds between events that repeat; below it, simulated time hardly advances
MAX_THREADS = 64
MAX_NODES = 10_000  # of one kind in a cluster
MAX_CLIENTS = 100_000
MAX_INDUCTION_STEPS = 10_000  # the k of k-induction


class InvalidArgumentError(UsageError, ValueError, TypeError):
    """An argument of a wrong type or value."""


def suggest_name(name: str, known: Iterable[str]) -> str | None:
    """A hint: the known name that is most like this one, if any is."""
    from difflib import get_close_matches

    names = list(known)
    close = get_close_matches(name, names, 1, 0.6) or [
        k for k in names if k.lower() == name.lower()
    ]
    return f"did you mean `{close[0]}`?" if close else None


# ── types ──


def validate_arguments(function: Callable[P, R]) -> Callable[P, R]:
    """Decorates a public function, so that a mistake of its caller raises an `Error`.

    Each argument is converted to the type of its annotation (see `_convert`), or raises
    WrongArgument.  `None` stands for the default, unless that is True or the annotation allows
    None.  An OSError becomes an `Error` that is still an OSError,
    and so does a Mistake that was raised in its place or `from` it.
    Annotations are only evaluated for arguments that differ from their defaults.
    """
    signature = cache(lambda: inspect.signature(function))

    @wraps(function)
    @with_deep_stack
    def call(*args: P.args, **kwargs: P.kwargs) -> R:
        try:
            bound = signature().bind(*args, **kwargs)
        except TypeError as why:
            known = signature().parameters
            hint = next((suggest_name(name, known) for name in kwargs if name not in known), None)
            raise InvalidArgumentError(f"{function.__qualname__}(): {why}", hint) from None
        for name, value in bound.arguments.items():
            bound.arguments[name] = _argument(function, bound.signature.parameters, name, value)
        callers_error = sys.exception()
        try:
            return function(*bound.args, **bound.kwargs)
        except UsageError as why:
            cause = why.__cause__ or (why.__context__ if why.__suppress_context__ else None)
            if (
                type(why) is not UsageError
                or not isinstance(cause, OSError)
                or cause is callers_error
            ):
                raise
            error = system_error(cause, why.text, why.hint)
            error.kind = why.kind
            raise error.with_traceback(why.__traceback__) from None
        except OSError as why:
            if why.errno is None:  # it is not from a system call
                raise
            raise system_error(why) from why

    return call


def _argument(
    function: Callable[..., Any], parameters: Mapping[str, inspect.Parameter], name: str, value: Any
) -> Any:
    """The value of one parameter, converted.  Raises InvalidArgumentError."""
    parameter = parameters[name]
    default = parameter.default
    if (
        value is default
        or parameter.annotation is parameter.empty
        or parameter.kind is parameter.VAR_KEYWORD
    ):
        return value
    kind = _evaluated(function, parameter.annotation)
    try:
        if parameter.kind is parameter.VAR_POSITIONAL:
            return tuple(convert_argument(name, x, kind) for x in value)
        return convert_argument(name, value, kind)
    except InvalidArgumentError as why:
        # for a switch it could also mean False
        if value is None and default is not parameter.empty and default is not True:
            return default
        # such as progress=False, or sizes=()
        if isinstance(value, bool | tuple | list) and not value and not default:
            return default
        if "sizes" in parameters and name in ("instance", "protocols", "steps"):
            sizes = next(
                (
                    x
                    for x in (value if isinstance(value, tuple) else [value])
                    if isinstance(x, Mapping)
                ),
                None,
            )
            why.hint = why.hint if sizes is None else f"did you mean sizes={reprlib.repr(sizes)}?"
        raise


def convert_argument(name: str, value: Any, kind: Any) -> Any:
    """An argument as a value of the type `kind`.  Raises InvalidArgumentError."""
    found = _convert(value, kind)
    if found is not _NO_FIT:
        return found
    choices = [
        x for option in _options(kind) if get_origin(option) is Literal for x in get_args(option)
    ]
    if choices and isinstance(value, str):
        check_choices(choices, **{name: value})
    raise InvalidArgumentError(f"{name}={reprlib.repr(value)}: it takes {_described(kind)}")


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
        if (found := _convert_to_one(value, option)) is not _NO_FIT:
            return found
    return _NO_FIT


def _convert_to_one(value: Any, kind: Any) -> Any:
    """As `_convert`, for a type that is not a union."""
    origin = get_origin(kind) or kind
    parts = get_args(kind)
    if origin in (Mapping, dict) and parts:
        if not isinstance(value, Mapping):
            return _NO_FIT
        keys = _convert_all(value.keys(), parts[0])
        values = _convert_all(value.values(), parts[1])
        return (
            _NO_FIT
            if keys is _NO_FIT or values is _NO_FIT
            else dict(zip(keys, values, strict=True))
        )
    if origin is tuple and parts and ... not in parts:
        if not isinstance(value, tuple | list) or len(value) != len(parts):
            return _NO_FIT
        items = tuple(map(_convert, value, parts))
        return _NO_FIT if any(x is _NO_FIT for x in items) else items
    if origin in (Iterable, Sequence, list) and parts:
        if isinstance(value, range) and parts[0] is int:  # it may be too long for a list
            return value
        if (
            not isinstance(value, Iterable)
            or isinstance(value, bytes)
            or (isinstance(value, Mapping) and origin is not Iterable)
        ):
            return _NO_FIT
        return _convert_all([value] if isinstance(value, str) else value, parts[0])
    if origin is bool:
        return bool(value) if isinstance(value, int) and value in (0, 1) else _NO_FIT
    if origin in (int, float):
        # Fraction, Decimal
        if (
            origin is float
            and not isinstance(value, int | float)
            and hasattr(value, "as_integer_ratio")
        ):
            return float(value)
        if isinstance(value, bool) or not isinstance(value, int | float):
            return _NO_FIT
        return (
            value
            if origin is float
            else int(value)
            if isinstance(value, int) or value.is_integer()
            else _NO_FIT
        )
    if origin is Literal:
        fits = isinstance(value, str | int) and value in parts
    elif origin is TextIO:
        fits = hasattr(value, "write")
    elif isinstance(origin, _NotImported):
        fits = any(base.__name__ == origin.__name__ for base in type(value).__mro__)
    else:
        fits = isinstance(value, origin)
    return value if fits else _NO_FIT


def _convert_all(values: Iterable[Any], kind: Any) -> Any:
    """A list of the converted values, or _NO_FIT."""
    found = []
    for value in values:
        found.append(_convert(value, kind))
        if found[-1] is _NO_FIT:
            return _NO_FIT
    return found


def _is_file_name(path: str | os.PathLike[Any]) -> bool:
    try:
        return b"\0" not in os.fsencode(path)
    except UnicodeError:
        return False


def _options(kind: Any) -> list[Any]:
    """The members of a union, or a list of just this type if it is no union."""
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


def _described(kind: Any) -> str:
    """A type in words."""
    options = _options(kind)
    words = list[str]()
    for option in options:
        origin = get_origin(option) or option
        parts = get_args(option)
        if origin is Literal:
            words += map(repr, parts)
        elif origin in _WORDS:
            words += _WORDS[origin].split(", ")
        elif origin is TextIO:
            words.append("an open file")
        elif origin in (Mapping, dict, Iterable, Sequence, list, tuple):
            inner = (
                ": ".join(map(_described, parts))
                if origin in (Mapping, dict)
                else ", ".join(map(_described, parts))
            )
            name = "dict" if origin in (Mapping, dict) else "tuple" if origin is tuple else "list"
            words.append(
                f"a {name} ({inner})"
                if parts and object not in parts and Any not in parts
                else f"a {name}"
            )
        elif origin is not NoneType:
            words.append(f"{'an' if origin.__name__[0] in 'AEIOU' else 'a'} {origin.__name__}")
    return _listed(words, "or")


def _listed(words: list[str], conjunction: str) -> str:
    return f"{', '.join(words[:-1])} {conjunction} {words[-1]}" if words[1:] else "".join(words)


class _NotImported(type):
    """Stands for a class that a module imports only for type checkers.

    Values are matched by the name of their class.
    """


class _Names(dict[str, Any]):
    """The namespace in which the annotations of a module are evaluated.

    An unknown name becomes a `_NotImported` class.
    """

    def __init__(self, module: dict[str, Any]) -> None:
        self.module = module

    def __missing__(self, name: str) -> Any:
        return self.module.get(name) or getattr(builtins, name, None) or _NotImported(name, (), {})


@cache
def _evaluated(function: Callable[..., Any], annotation: Any) -> Any:
    """The type that an annotation names.  Unlike `typing.get_type_hints`, this needs no imports."""
    return (
        eval(annotation, {}, _Names(function.__globals__))
        if isinstance(annotation, str)
        else annotation
    )


# ── values ──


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
            there = f"there {'are' if names[1:] else 'is'} {_listed(names, 'and')}"
            raise InvalidArgumentError(
                f"{_flag(name)} {value}: {there}", suggest_name(value, names)
            )


def validate_seconds(over: bool = False, **given: float | None) -> float | None:
    """The value of a single argument that is a time in seconds.

    `over`: allow 0 or less.  Raises InvalidArgumentError.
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
    """The value of a single argument that is one file or several, as a list of names.

    Raises InvalidArgumentError.
    """
    ((name, value),) = given.items()
    found = [value] if isinstance(value, str | Path) else list(value)
    if not found:
        raise InvalidArgumentError(
            f"{name}={value!r}: it takes the path of a file, or a list of paths"
        )
    return [str(x) for x in found]


def choose_seed(seed: int | None) -> int:
    """The given seed, or a random one."""
    return int.from_bytes(os.urandom(4)) if seed is None else seed


def _flag(name: str) -> str:
    return "--" + name.replace("_", "-")
