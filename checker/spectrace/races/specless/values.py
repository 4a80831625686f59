"""What `race` compares of a result or a state, and what it calls a function in the report.

Outcomes of different schedules are compared with `==`. So `freeze` copies each value, and refuses
one that is not even equal to its own copy.

But `==` may also say too little. Two Django objects with the same primary key are equal whatever
their balances, which would hide a lost update. So each field is replaced in a copy of its object.
If the copy stays equal, `==` ignores that field, and `WithFields` compares it in addition. Fields
that differ even between equal runs, such as a timestamp, are *varying*, and left out (orders.py).
"""

from __future__ import annotations

import copy
import linecache
import sys
from collections import deque
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from types import SimpleNamespace
from typing import Any, NamedTuple

from spectrace.core.interface.machine import show_plain
from spectrace.drivers.errors import DriverError, describe_exception
from spectrace.races.events import classify_file, is_standard
from spectrace.races.tasks import uncontrolled

PLAIN_VALUES = "return numbers, strings or containers of them, such as the fields that matter"


class Response(NamedTuple):
    """The response of a test client, whose own class has no `==`."""

    status: int
    body: bytes


@dataclass(frozen=True)
class Raised:
    """The exception of a call, as its result. Two are equal if their texts are."""

    text: str
    error: Exception = field(compare=False)

    def __repr__(self) -> str:
        return f"raises {self.text}"


Path = tuple[object, ...]  # the indices, keys and names that lead to a field


@dataclass(eq=False)
class WithFields:
    """A value with objects whose `==` may ignore fields, as Django's compares only primary keys."""

    value: Any
    fields: dict[Path, Any]
    varying: set[str]
    """The names of the fields that are not compared. All values of a test share this set."""

    def list_differences(self, other: WithFields) -> set[str]:
        """The names of the fields that differ. One that only one value has is taken for a cache."""
        common = self.fields.keys() & other.fields.keys()
        return {str(x[-1]) for x in common if self.fields[x] != other.fields[x]} - self.varying

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, WithFields):
            return bool(self.value == other)
        return self.value == other.value and not self.list_differences(other)

    def __repr__(self) -> str:
        text = show_plain(self.value)
        named = [(str(path[-1]), value) for path, value in self.fields.items()]
        unseen = [f"{name}={show_plain(x)}" for name, x in named if f"{name}=" not in text]
        return f"{text} with {', '.join(unseen)}" if unseen else text


def _list_fields(value: Any, path: Path, outer: set[int]) -> Iterator[tuple[Path, Any]]:
    """Yields the comparable fields of all objects in `value` that their object's `==` ignores.

    outer: the ids of the objects that contain `value`, which ends a cycle.
    """
    if id(value) in outer:
        return
    parts: list[tuple[object, Any]] = []
    equality = getattr(type(value).__eq__, "__code__", None)
    # The project's classes also count if they inherit `==` from `dict` or `object`.
    has_fields = not equality and _is_of_project(type(value))
    if isinstance(value, Mapping):
        parts = [*value.items(), *(((key,), key) for key in value)]
    elif isinstance(value, list | tuple | deque):
        parts = list(enumerate(value))
    elif isinstance(value, set | frozenset):
        parts = [(element, element) for element in value]
    elif isinstance(value, SimpleNamespace):
        parts = list(vars(value).items())
    elif equality and not is_standard(equality.co_filename):
        has_fields = True
    if has_fields:
        state: Any = object.__getstate__(value)  # with `__slots__`, it is a pair of dicts
        for members in state if isinstance(state, tuple) else [state]:
            for name, part in (members or {}).items():
                parts.append((name, part))
                if _is_ignored(value, name, part):
                    yield (*path, name), part
    for key, part in parts:
        yield from _list_fields(part, (*path, key), outer | {id(value)})


def _is_of_project(kind: type) -> bool:
    file = getattr(sys.modules.get(kind.__module__), "__file__", None)
    return file is not None and classify_file(file) == "project"


def _is_ignored(owner: object, name: str, value: object) -> bool:
    """Can a field be compared, and does its object stay equal if it is replaced?"""
    try:
        changed = copy.copy(owner)
        if changed is owner:
            return False
        object.__setattr__(changed, name, object())
        has_no_equality = type(owner).__eq__ is object.__eq__
        return bool((has_no_equality or changed == owner) and value == copy.deepcopy(value))
    except Exception:  # `==` has tried to use it, or it is an array that has no truth value
        return False


@uncontrolled()
def freeze(value: Any, source: str, varying: set[str]) -> Any:
    """Returns a copy that later calls and schedules cannot change.

    source: the name of the function that gave the value. varying: see `WithFields`.
    """
    if hasattr(value, "status_code"):
        body = value.get_data() if hasattr(value, "get_data") else getattr(value, "content", None)
        value = Response(value.status_code, body) if isinstance(body, bytes) else value
    try:
        copied = copy.deepcopy(value)
        if copied == copy.deepcopy(value):
            fields = dict(_list_fields(copied, (), set()))
            return WithFields(copied, fields, varying) if fields else copied
        problem = "even a copy of it is not equal to it"
    except Exception as error:
        problem = describe_exception(error)
    text = f"`{source}` returns {show_plain(value)}, which cannot be compared: {problem}"
    raise DriverError(text, PLAIN_VALUES)


def name_function(function: Callable[..., Any]) -> str | None:
    """The name of a function, or the body of a lambda. None if the source of that is lost."""
    if isinstance(function, partial):
        named = [f"{name}={show_plain(x)}" for name, x in function.keywords.items()]
        arguments = ", ".join([*map(show_plain, function.args), *named])
        return f"{name_function(function.func) or 'lambda'}({arguments})"
    name: str = getattr(function, "__name__", type(function).__name__)
    if name != "<lambda>":
        return name
    code = function.__code__
    # The body is the source from the first to the last position of any instruction. A position is a
    # first line, a last line, a first column and a last column.
    spans: list[Any] = [x for x in code.co_positions() if x[3]]
    if not spans:
        return None
    first, start = min((line, column) for line, _, column, _ in spans)
    last, end = max((line, column) for _, line, _, column in spans)
    lines = [linecache.getline(code.co_filename, n).encode() for n in range(first, last + 1)]
    lines[-1] = lines[-1][:end]
    return " ".join(b"".join(lines)[start:].decode(errors="replace").split()) or None
