"""A faster `dataclass`, for the classes that every run imports and for trees.

The standard decorator compiles up to six methods per class at every start, and `frozen` slows down
construction. Here only `__init__` is generated, the other methods are shared, and only the type
checker enforces `frozen`. Public classes that must reject assignments use the standard one. The
standard one makes a short check take about a tenth longer.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from operator import attrgetter
from typing import TYPE_CHECKING, Any, Generic, TypeVar

T = TypeVar("T")

INIT_FIELDS: dict[type, tuple[str, ...]] = {}
FIELD_GETTERS: dict[type, Callable[[Any], Any]] = {}

if TYPE_CHECKING:
    from dataclasses import dataclass, replace
else:

    def dataclass(
        cls: type | None = None, *, frozen: bool = False, eq: bool = True, **options: bool
    ) -> Any:
        """Like `dataclasses.dataclass`."""

        def decorate(cls: type) -> type:
            members = vars(cls)
            # otherwise `dataclass` generates one from the signature
            cls.__doc__ = cls.__doc__ or cls.__name__
            result = dataclasses.dataclass(eq=False, repr=False, **options)(cls)
            if eq and "__eq__" not in members:
                result.__eq__ = _eq
                if "__hash__" not in members:
                    result.__hash__ = _hash if frozen else None
            if "__repr__" not in members:
                result.__repr__ = _repr
            return result

        return decorate if cls is None else decorate(cls)

    def replace(record: Any, /, **changes: Any) -> Any:
        """Like `dataclasses.replace`, but caches the field names of each class."""
        cls = type(record)
        for name in INIT_FIELDS.get(cls) or _init_fields(cls):
            if name not in changes:
                changes[name] = getattr(record, name)
        return cls(**changes)


def _init_fields(cls: type) -> tuple[str, ...]:
    """The names of the fields that `__init__` takes."""
    names = INIT_FIELDS[cls] = tuple(f.name for f in dataclasses.fields(cls) if f.init)
    return names


def content(cls: type) -> Callable[[Any], Any]:
    """A getter for the fields that equality compares."""
    getter = FIELD_GETTERS.get(cls)
    if getter is None:
        names = [f.name for f in dataclasses.fields(cls) if f.compare]
        getter = FIELD_GETTERS[cls] = attrgetter(*names) if names else lambda _: ()
    return getter


def _eq(self: Any, other: Any) -> Any:
    cls = type(self)
    if type(other) is not cls:
        return NotImplemented
    if self is other:
        return True
    get = FIELD_GETTERS.get(cls) or content(cls)
    return get(self) == get(other)


def _hash(self: Any) -> int:
    cls = type(self)
    return hash((FIELD_GETTERS.get(cls) or content(cls))(self))


def _repr(self: Any) -> str:
    parts = (f"{f.name}={getattr(self, f.name)!r}" for f in dataclasses.fields(self) if f.repr)
    return f"{type(self).__qualname__}({', '.join(parts)})"


class Same(Generic[T]):
    """Wraps an argument of a cached function, so that it is compared by identity."""

    def __init__(self, value: T) -> None:
        self.value = value

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Same) and other.value is self.value

    def __hash__(self) -> int:
        return id(self.value)


__all__ = ["Same", "content", "dataclass", "replace"]
