"""Parses and validates values from the command line: memory, times, `-D NAME=VALUE`, instances.

`-D` overrides the size of a sort or the value of a parameter of a `.spec`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from spectrace.core.base.arguments import MAX_SECONDS, read_duration, suggest_name
from spectrace.core.base.errors import BindError, UsageError

if TYPE_CHECKING:
    from spectrace.core.spec.typed.model import Model
    from spectrace.core.spec.typed.types import Type


Size = int | bool | str  # the size of a sort, or the value of a parameter


MAX_BYTES = 1 << 62  # cap on limits of memory, so that they fit into registers
_UNITS = {"": 1, "K": 1 << 10, "M": 1 << 20, "G": 1 << 30, "T": 1 << 40}


def parse_memory(text: str) -> int:
    """Returns the bytes in a text such as `500M`, `4G`, `1.5GiB` or `1000000`."""
    match = re.fullmatch(r"(\d+(?:\.\d+)?)\s*([KMGT]?)(?:i?B)?", text.strip(), re.IGNORECASE)
    if not match or not float(match[1]):
        raise UsageError(
            f"`{text}` is not an amount of memory", "write a number with a unit: 500M, 4G"
        )
    return int(min(float(match[1]) * _UNITS[match[2].upper()], MAX_BYTES))


def parse_duration(text: str) -> float:
    """The seconds in a user's limit, whose last unit may be left out. Raises UsageError."""
    seconds = read_duration(re.sub(r"(?<=\d)$", "s", text.strip().lower()))
    if seconds is None:
        raise UsageError(f"`{text}` is not a time", "write a number with a unit: 30s, 2m, 1h")
    if not seconds:
        raise UsageError(f"a time limit of `{text}`", "give a time greater than zero")
    return min(seconds, MAX_SECONDS)


def parse_definitions(given: Iterable[str]) -> dict[str, Size]:
    """`NAME=VALUE` items as names and values: a number, true or false, or the member of an enum.

    Raises UsageError.
    """
    sizes: dict[str, Size] = {}
    for item in given:
        name, equals, text = (part.strip() for part in item.partition("="))
        if not equals or not name or not text:
            raise UsageError(f"-D {item}: it takes NAME=VALUE", f"for example -D {name or 'N'}=3")
        if name in sizes:
            raise UsageError(f"-D {item}: `{name}` is given twice")
        sizes[name] = (
            int(text)
            if re.fullmatch(r"-?\d{1,4000}", text)
            else {"true": True, "false": False}.get(text, text)
        )
    return sizes


def format_size(value: Size) -> str:
    """A value as it is written after `-D NAME=`."""
    return str(value).lower() if isinstance(value, bool) else str(value)


def validate_sizes(model: Model, given: Mapping[str, Size]) -> dict[str, Size]:
    """Validates the names and values of sizes and parameters. Raises BindError."""
    settable = [*model.sorts, *model.params]
    for name, value in given.items():
        problem = None
        hint = None
        if name not in settable:
            has = (
                f"{model.name} has {', '.join(settable)}"
                if settable
                else f"{model.name} has no sizes or parameters"
            )
            problem = f"`{name}` is not a sort or parameter of {model.name}"
            hint = suggest_name(str(name), settable) or has
        elif name in model.sorts:
            if type(value) is not int or value < 1:
                problem = f"{name} is a sort, and its size is a number from 1"
                hint = f"for example -D {name}=3"
        else:
            problem, hint = _wrong_parameter(name, model.params[name].type, value)
        if problem:
            error = BindError(f"-D {name}={format_size(value)}: {problem}", hint=hint)
            error.given = True
            raise error
    return dict(given)


def validate_instance_name(model: Model, name: str | None) -> str | None:
    """The name of an instance, if the model has it. Raises BindError."""
    if name is None or name in model.instances or (name == "default" and not model.instances):
        return name
    has = f"it has {', '.join(model.instances)}" if model.instances else "it has none"
    error = BindError(
        f"{model.name} has no instance `{name}`",
        hint=suggest_name(str(name), model.instances) or has,
    )
    error.given = True
    raise error


def _wrong_parameter(name: str, t: Type, value: Size) -> tuple[str | None, str | None]:
    """What is wrong with the value of a parameter, and a hint."""
    from spectrace.core.spec.typed.types import Bool, Enum, Int, show

    match t:
        case Bool() if not isinstance(value, bool):
            return f"{name} is a bool", "write true or false"
        case Enum(_, members) if value not in members:
            hint = suggest_name(str(value), members) or f"one of {', '.join(members)}"
            return f"{name} is a {show(t)}", hint
        case Int() if type(value) is not int:
            return f"{name} is a number", f"for example -D {name}=3"
        case Int(int(lo), int(hi)) if isinstance(value, int) and not lo <= value <= hi:
            return f"{name} lies in {lo}..{hi}", None
    return None, None
