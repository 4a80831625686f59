"""Replaces a function wherever the definitions of imported modules have kept it.

A patch of `time.monotonic` misses `from time import monotonic as now`, a class attribute, the
default in `def __init__(self, timer=time.monotonic)`, and a dataclass's `default_factory`, which is
in a closure. Each of these may also be a `partial`. The standard library keeps its functions, since
it waits for real threads.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import partial
from types import BuiltinMethodType, FunctionType, ModuleType
from typing import Any
from weakref import WeakKeyDictionary

EXEMPT = {"spectrace", *sys.stdlib_module_names}
# The search is slow, so it is repeated only in modules that have grown, and where it has hit.
_sizes = WeakKeyDictionary[ModuleType, int]()
_found: dict[int, Any] = {}


def replace_references(pairs: Iterable[tuple[Any, Any]]) -> None:
    """Replaces the first of each pair by the second."""
    new_by_id = {_identify(old): new for old, new in pairs}
    holders = list(_found.values())
    for module in list(sys.modules.values()):
        if type(module) is ModuleType and _sizes.get(module) != len(vars(module)):
            _sizes[module] = len(vars(module))
            holders.append(module)
    seen = set()
    while holders:
        holder = holders.pop()
        if id(holder) in seen or _is_exempt(holder):
            continue
        seen.add(id(holder))
        if type(holder) is FunctionType:
            members = _replace_in_function(holder, new_by_id)
        elif type(holder) is partial:
            members = _replace_in_partial(holder, new_by_id)
        else:
            members = _replace_attributes(holder, new_by_id)
        for member in members:
            if type(member) in (staticmethod, classmethod):
                member = member.__func__
            if _identify(member) in new_by_id:
                _found[id(holder)] = holder
            # `isinstance` would run the code of a lazy proxy.
            if issubclass(type(member), FunctionType | type) or type(member) is partial:
                holders.append(member)


def _identify(value: Any) -> object:
    """`datetime.now` is a new object at each access. Comparing other values could run any code."""
    return value if type(value) is BuiltinMethodType else id(value)


def _replace_in_partial(holder: Any, new_by_id: Mapping[object, Any]) -> list[Any]:
    """Returns its former function."""
    function, *rest = holder.__reduce__()[2]
    if _identify(function) in new_by_id:
        holder.__setstate__((new_by_id[_identify(function)], *rest))
    return [function]


def _is_exempt(holder: Any) -> bool:
    name = vars(holder).get("__name__") if type(holder) is ModuleType else holder.__module__
    return str(name).partition(".")[0] in EXEMPT and type(holder) is not partial


def _replace_attributes(holder: Any, new_by_id: Mapping[object, Any]) -> list[Any]:
    """Returns the former attributes of a module or class."""
    members = dict(vars(holder))
    for name, member in members.items():
        if type(member) is staticmethod:
            member = member.__func__
        if _identify(member) in new_by_id:
            with suppress(AttributeError, TypeError):  # the class is immutable
                setattr(holder, name, new_by_id[_identify(member)])
    return list(members.values())


def _replace_in_function(function: FunctionType, new_by_id: Mapping[object, Any]) -> list[Any]:
    """Returns its former defaults and closure, which may have a function that it decorates."""
    members = list(function.__defaults__ or ())
    if any(_identify(x) in new_by_id for x in members):
        function.__defaults__ = tuple(new_by_id.get(_identify(x), x) for x in members)
    for name, value in (keywords := function.__kwdefaults__ or {}).items():
        members.append(value)
        keywords[name] = new_by_id.get(_identify(value), value)
    for cell in function.__closure__ or ():
        with suppress(ValueError):  # it is empty
            members.append(value := cell.cell_contents)
            if _identify(value) in new_by_id:
                cell.cell_contents = new_by_id[_identify(value)]
    return members
