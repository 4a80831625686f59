"""Temporary changes of the standard library, which drivers in several threads share."""

from __future__ import annotations

import ctypes
import gc
import inspect
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from functools import partial, update_wrapper
from pkgutil import resolve_name
from types import ModuleType
from typing import Any

from spectrace.drivers.errors import DriverError


class SharedContext:
    """A context that the first of its users enters, and the last one leaves."""

    def __init__(self, make: Callable[[], AbstractContextManager[Any]]) -> None:
        self._make = make
        self._lock = threading.RLock()
        self._stack = ExitStack()
        self.users = 0

    def __enter__(self) -> None:
        with self._lock:
            if not self.users:
                self._stack.enter_context(self._make())
            self.users += 1

    def __exit__(self, *exception: object) -> None:
        with self._lock:
            self.users -= 1
            if not self.users:
                self._stack.close()


@contextmanager
def wrapping(owner: object, name: str, wrapper: Callable[..., Any]) -> Iterator[None]:
    """Replaces a function by `wrapper`, which gets the original as its first argument."""
    original = member = getattr(owner, name)
    if isinstance(owner, type):
        member = inspect.getattr_static(owner, name, member)
    is_decorated = isinstance(member, staticmethod | classmethod)
    if is_decorated:
        original = member.__func__

    def call(*args: Any, **kwargs: Any) -> Any:
        return wrapper(original, *args, **kwargs)

    vars(call)["__wrapped__"] = original
    patched = type(member)(call) if is_decorated else call
    setattr(owner, name, patched)
    try:
        yield
    finally:
        current = vars(owner).get(name) if is_decorated else getattr(owner, name)
        if current is patched:  # else the code under test has put its own there
            setattr(owner, name, member)


class _Builtin(partial[Any]):
    """As with a function in C, a class that stores it gets no method, and it is pickled by name."""

    path: str

    def __get__(self, instance: object, owner: type | None = None) -> _Builtin:
        return self

    def __reduce__(self) -> tuple[Any, ...]:
        return resolve_name, (self.path,)


@contextmanager
def wrapping_builtin(module: ModuleType, name: str, wrapper: Callable[..., Any]) -> Iterator[None]:
    """Like `wrapping`, for a module's function that is written in C."""
    original = getattr(module, name)
    patched = _Builtin(wrapper, original)
    update_wrapper(patched, original, updated=())
    patched.path = f"{module.__name__}:{name}"
    setattr(module, name, patched)
    try:
        yield
    finally:
        if getattr(module, name) is patched:  # else the code under test has put its own there
            setattr(module, name, original)


@contextmanager
def replacing_builtin(kind: type, name: str, replacement: object) -> Iterator[None]:
    """Replaces a member of a class that is written in C, on which Python refuses `setattr`.

    It writes to the dict behind the class, and tells the interpreter to clear its caches. This
    reaches the objects that exist already, which a subclass would not.
    """
    members = next(iter(gc.get_referents(vars(kind))), None)  # the dict behind the read-only view
    if not isinstance(members, dict) or name not in members:
        raise DriverError(f"`{kind.__name__}.{name}` cannot be replaced in this version of Python")
    original = members[name]

    def install(member: object) -> None:
        previous = members[name]  # the interpreter's caches point to it until they are cleared
        members[name] = member
        ctypes.pythonapi.PyType_Modified(ctypes.py_object(kind))
        del previous

    try:
        install(replacement)
        yield
    finally:
        install(original)
