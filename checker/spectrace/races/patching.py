"""Patches functions for the threads of a race test only, also the methods of classes written in C.

The test switches threads at locks, sockets, files and the like, so it has to wrap those. But a
patch is seen by the whole process. So each patched function first looks for the `Task` of its
thread, which only threads under the scheduler have: with one it calls `wrapper(task, original, …)`,
and without one the original. A thread that is older than the test may get its task at this moment
(adoption.py), or lose it when the test ends (`Released`).
"""

from __future__ import annotations

import os
import pkgutil
import platform
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from typing import Any

from spectrace.drivers.aio.patches import replacing_builtin
from spectrace.drivers.errors import DriverError
from spectrace.races.adoption import INVITED, accept_invitation
from spectrace.races.tasks import Released, local

# A class or module, the names of its functions on any platform, and their wrapper.
Patch = tuple[Any, str, Callable[..., Any]]
# For a function that a wrapper calls: it, the wrapper and `call` below are the innermost frames,
# and the frame at this depth has called the patched function.
WRAPPER_DEPTH = 3


def describe_unknown_version(change: str) -> DriverError:
    python = f"{platform.python_implementation()} {platform.python_version()}"
    text = f"`threads` does not work with this version of Python ({python}) or a library: {change}"
    return DriverError(text, "if that version is old, update it; if it is new, update spectrace")


def require_members(owner: object, *names: str) -> None:
    """Raises DriverError if a private interface lacks one of these names."""
    for name in names:
        if not hasattr(owner, name):
            kind = getattr(owner, "__name__", type(owner).__name__)
            raise describe_unknown_version(f"`{kind}` has no `{name}`")


def wrapping_builtin(
    kind: Any, name: str, wrapper: Callable[..., Any]
) -> AbstractContextManager[None]:
    """Patches a function of any class or module, for controlled threads only.

    Unlike with `wrapping`, the wrapper also gets the task, before the original.
    """
    require_members(kind, name)
    call = wrap_for_tasks(getattr(kind, name), wrapper)
    if isinstance(kind, type):
        return replacing_builtin(kind, name, call)
    return _replacing_function(kind, name, Replacement(kind, name, call))


class Replacement:
    """A stand-in for a built-in function: it has a name, can be pickled, and binds to no object."""

    __call__ = property(lambda self: self.__wrapped__)  # adds no frame, since wrappers count them

    def __init__(self, module: Any, name: str, function: Callable[..., Any]) -> None:
        self.__wrapped__ = function
        self.__module__ = module.__name__
        self.__name__ = self.__qualname__ = name

    def __reduce__(self) -> tuple[Any, ...]:
        return pkgutil.resolve_name, (f"{self.__module__}:{self.__name__}",)


def wrap_for_tasks(original: Any, wrapper: Callable[..., Any]) -> Callable[..., Any]:
    """Returns a function that calls `wrapper` in scheduled threads, and `original` in others."""

    def call(*args: Any, **kwargs: Any) -> Any:
        task = local.task
        if (task or INVITED) and not ("coverage" in sys.modules and _is_for_coverage(args)):
            try:
                if task := task or accept_invitation():
                    return wrapper(task, original, *args, **kwargs)
            except Released:
                pass
        return original(*args, **kwargs)

    return call


def _is_for_coverage(args: tuple[Any, ...]) -> bool:
    """Does a call come from coverage.py, or concern its lock?

    Its tracer takes a lock at any line, even at those of the scheduler, and may do so from C.
    """
    if sys._getframe(2).f_globals.get("__package__") == "coverage":
        return True
    collector = getattr(sys.modules.get("coverage.collector"), "Collector", None)
    locks = [getattr(each, "data_lock", None) for each in getattr(collector, "_collectors", ())]
    return bool(args) and id(args[0]) in map(id, locks)


@contextmanager
def _replacing_function(module: object, name: str, replacement: Any) -> Iterator[None]:
    original = getattr(module, name)
    abilities = (os.supports_fd, os.supports_dir_fd, os.supports_follow_symlinks)  # shutil asks
    for functions in abilities:
        if original in functions:
            functions.add(replacement)
    setattr(module, name, replacement)
    try:
        yield
    finally:
        setattr(module, name, original)
        for functions in abilities:
            functions.discard(replacement)


def wrapping_all(wrappers: list[Patch]) -> ExitStack:
    """Applies the patches until the returned stack is closed. It skips missing names."""
    with ExitStack() as stack:
        for owner, names, wrapper in wrappers:
            for name in vars(owner).keys() & names.split():
                stack.enter_context(wrapping_builtin(owner, name, wrapper))
        return stack.pop_all()
