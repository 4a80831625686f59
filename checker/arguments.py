"""Checks of arguments that the library and the command line share.

Arguments are passed by keyword, and the keyword names the flag in errors: `max_states` is `--max-states`.  `None` means that the
argument was not given.
"""

from __future__ import annotations

from collections.abc import Iterable
from math import isnan
from pathlib import Path

from spectrace.checker.errors import Mistake
from spectrace.checker.settings import MAX_SECONDS, nearest


class WrongArgument(Mistake, ValueError):
    """An argument of a wrong type or value."""


MAX_COUNT = 1 << 62  # more than any count in a run reaches
MAX_THREADS = 64


def check_numbers(least: int, most: int = MAX_COUNT, **given: object) -> None:
    """Raises WrongArgument unless each argument is an integer from `least` to `most`."""
    for name, value in given.items():
        if value is None:
            continue
        if type(value) is not int:
            raise WrongArgument(f"invalid value for '{_flag(name)}': {value!r} is not a valid integer")
        if not least <= value <= most:
            range_ = f"x>={least}" if value < least and most == MAX_COUNT else f"{least}<=x<={most}"
            raise WrongArgument(f"invalid value for '{_flag(name)}': {value} is not in the range {range_}")


def integers(least: int, **given: float | None) -> list[int | None]:
    """The arguments as integers, also from floats such as 1e6.  Raises WrongArgument."""
    found: list[int | None] = []
    for name, value in given.items():
        whole = int(value) if isinstance(value, float) and value.is_integer() else value
        check_numbers(least, MAX_COUNT, **{name: whole})
        found.append(None if whole is None else int(whole))
    return found


def check_choices(known: Iterable[str], **given: object) -> None:
    """Raises WrongArgument unless each argument is one of `known`."""
    names = list(known)
    for name, value in given.items():
        if value not in names:
            hint = nearest(value, names) if isinstance(value, str) else None
            raise WrongArgument(f"{_flag(name)} {value}: there are {', '.join(names[:-1])} and {names[-1]}", hint)


def check_switches(**given: object) -> None:
    """Raises WrongArgument unless each argument is True or False."""
    for name, value in given.items():
        if not isinstance(value, int) or value not in (0, 1):
            raise WrongArgument(f"{name}={value!r}: it is True or False")


def check_types(kind: type, **given: object) -> None:
    """Raises WrongArgument unless each argument is an instance of this class."""
    for name, value in given.items():
        if value is not None and not isinstance(value, kind):
            raise WrongArgument(f"{name}={value!r}: it takes {'an' if kind.__name__[0] in 'AEIOU' else 'a'} {kind.__name__}")


def seconds(over: bool = False, **given: object) -> float | None:
    """The value of a single argument that is a time in seconds.  `over`: allow 0 or less.  Raises WrongArgument."""
    ((name, value),) = given.items()
    if value is None:
        return None
    if isinstance(value, bool) or not isinstance(value, int | float) or isnan(value) or (value <= 0 and not over):
        raise WrongArgument(f"{_flag(name)} {value}: it takes a time in seconds, more than 0", f"for example {name}=30")
    return min(float(value), MAX_SECONDS)


def paths(**given: object) -> list[str]:
    """The value of a single argument that is one file or several, as a list of names.  Raises WrongArgument."""
    ((name, value),) = given.items()
    found = [value] if isinstance(value, str | Path) else list(value) if isinstance(value, Iterable) else []
    if not found or not all(isinstance(x, str | Path) for x in found):
        raise WrongArgument(f"{name}={value!r}: it takes the path of a file, or a list of paths")
    return [str(x) for x in found]


def _flag(name: str) -> str:
    return "--" + name.replace("_", "-")


__all__ = [
    "MAX_COUNT",
    "MAX_THREADS",
    "check_choices",
    "check_numbers",
    "check_switches",
    "check_types",
    "integers",
    "paths",
    "seconds",
]
