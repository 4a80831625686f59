"""What `race` compares of a result or a state, and what it calls a function in the report."""

from __future__ import annotations

import copy
import linecache
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any, NamedTuple

from spectrace.core.interface.machine import show_plain
from spectrace.drivers.errors import DriverError, describe_exception
from spectrace.races.tasks import uncontrolled

PLAIN_VALUES = "return numbers, strings or containers of them, such as the fields that matter"


class Response(NamedTuple):
    """That of a test client, whose own class has no `==`."""

    status: int
    body: bytes


@dataclass(frozen=True)
class Raised:
    text: str
    error: Exception = field(compare=False)

    def __repr__(self) -> str:
        return f"raises {self.text}"


@uncontrolled()
def freeze(value: Any, source: str) -> Any:
    """A copy that later calls and schedules cannot change. source: the function that gave it."""
    if hasattr(value, "status_code"):
        body = value.get_data() if hasattr(value, "get_data") else getattr(value, "content", None)
        value = Response(value.status_code, body) if isinstance(body, bytes) else value
    try:
        copied = copy.deepcopy(value)
        if copied == copy.deepcopy(value):
            return copied
        problem = "even a copy of it is not equal to it"
    except Exception as error:
        problem = describe_exception(error)
    text = f"`{source}` returns {show_plain(value)}, which cannot be compared: {problem}"
    raise DriverError(text, PLAIN_VALUES)


def name_function(function: Callable[..., Any]) -> str | None:
    """Its name, or the body of a lambda. None if the source of that is lost."""
    if isinstance(function, partial):
        named = [f"{name}={show_plain(x)}" for name, x in function.keywords.items()]
        arguments = ", ".join([*map(show_plain, function.args), *named])
        return f"{name_function(function.func) or 'lambda'}({arguments})"
    name: str = getattr(function, "__name__", type(function).__name__)
    if name != "<lambda>":
        return name
    code = function.__code__
    spans: list[Any] = [x for x in code.co_positions() if x[3]]
    if not spans:
        return None
    first, start = min((line, column) for line, _, column, _ in spans)
    last, end = max((line, column) for _, line, _, column in spans)
    lines = [linecache.getline(code.co_filename, n).encode() for n in range(first, last + 1)]
    lines[-1] = lines[-1][:end]
    return " ".join(b"".join(lines)[start:].decode(errors="replace").split()) or None
