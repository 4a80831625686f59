"""Builds the table of fields for each class of fast_dataclass.py, without importing `dataclasses`.

fast_dataclass.py replaces the standard decorator, to make spectrace start faster. Its classes keep
their fields in the attribute `__field_table__`, a dict from names to `Field` objects.

Other code must still be able to treat them as dataclasses, as in `dataclasses.asdict`. So the
standard attributes, such as `__dataclass_fields__`, are descriptors that compute their value when
somebody first asks for it.
"""

from __future__ import annotations

import sys
from typing import Any

MISSING: Any = object()
TABLE = "__field_table__"
STANDARD_TABLE = "__dataclass_fields__"
DEFAULTS = ("default", "default_factory")
SWITCHES = ("init", "repr", "compare", "kw_only")


class Field:
    """Like `dataclasses.Field`. The class has the defaults of the options."""

    name = ""
    type: Any = None
    default = default_factory = MISSING
    init = repr = compare = True
    kw_only = False

    def __init__(self, **options: Any) -> None:
        vars(self).update(options)

    def __get__(self, instance: object, owner: Any) -> None:
        raise TypeError("this `field` is only for the `dataclass` of fast_dataclass.py")


def read_fields(cls: type) -> dict[str, Field]:
    """The fields of any dataclass, with the inherited ones."""
    for base in cls.__mro__:
        if TABLE in vars(base):
            table: dict[str, Field] = vars(base)[TABLE]
            return table
        if STANDARD_TABLE in vars(base):
            return {f.name: _convert(f) for f in sys.modules["dataclasses"].fields(base)}
    return {}


def _convert(standard: Any) -> Field:
    options = {name: getattr(standard, name) for name in ("name", "type", *DEFAULTS, *SWITCHES)}
    missing = sys.modules["dataclasses"].MISSING
    return Field(**{name: x for name, x in options.items() if x is not missing})


def add_fields(cls: Any, slots: bool = False, kw_only: bool = False) -> Any:
    """Gives a class its table of fields, and their defaults as attributes.

    Returns the class, or with `slots` a copy of it.
    """
    table: dict[str, Field] = {}
    for base in reversed(cls.__mro__[1:]):
        table |= read_fields(base)
    for name, kind in cls.__annotations__.items():
        if "ClassVar" not in str(kind):
            table[name] = _take_field(cls, name, table.get(name), kw_only)
            table[name].type = kind
    if slots:
        cls = _with_slots(cls, table)
    setattr(cls, TABLE, table)
    cls.__dataclass_fields__ = _StandardAttribute(cls, STANDARD_TABLE)
    cls.__dataclass_params__ = _StandardAttribute(cls, "__dataclass_params__")
    if "__match_args__" not in vars(cls):
        positional = tuple(name for name, f in table.items() if f.init and not f.kw_only)
        setattr(cls, "__match_args__", positional)
    return cls


def _take_field(cls: type, name: str, inherited: Field | None, kw_only: bool) -> Field:
    """Makes the `Field` for an annotated name, and leaves only its default in the class."""
    given = vars(cls).get(name, inherited.default if inherited else MISSING)
    if type(given).__module__ == "dataclasses":
        given = _convert(given)
    if not isinstance(given, Field):
        return Field(name=name, default=given, kw_only=kw_only)
    if given.default is MISSING:
        delattr(cls, name)
    else:
        setattr(cls, name, given.default)
    return Field(**{"kw_only": kw_only, **vars(given), "name": name})


def _with_slots(cls: type, table: dict[str, Field]) -> type:
    """Returns a copy of the class with slots for its fields; an existing class cannot get slots."""
    inherited = {name for base in cls.__mro__[1:] for name in vars(base).get("__slots__", ())}
    dropped = {*table, "__dict__", "__weakref__"}
    members = {name: member for name, member in vars(cls).items() if name not in dropped}
    members["__slots__"] = tuple(name for name in table if name not in inherited)
    members["__qualname__"] = cls.__qualname__
    copy: type = type(cls)(cls.__name__, cls.__bases__, members)
    return copy


class _StandardAttribute:
    """A descriptor that replaces itself by the attribute of an equal standard dataclass."""

    def __init__(self, cls: type, name: str) -> None:
        self._class = cls
        self._name = name

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        import dataclasses

        table = read_fields(self._class)
        members: dict[str, Any] = {"__annotations__": {name: f.type for name, f in table.items()}}
        for name, f in table.items():
            options = {option: getattr(f, option) for option in (*DEFAULTS, *SWITCHES)}
            given = {option: x for option, x in options.items() if x is not MISSING}
            members[name] = dataclasses.field(**given)
        members["__doc__"] = "-"  # otherwise `dataclass` generates one from the signature
        twin: Any = type(self._class.__name__, (), members)
        dataclasses.dataclass(init=False, eq=False, repr=False)(twin)
        # A subclass that uses the standard decorator must agree with this.
        twin.__dataclass_params__.frozen = getattr(self._class, "__is_strict__", False)
        setattr(self._class, self._name, getattr(twin, self._name))
        return getattr(twin, self._name)
