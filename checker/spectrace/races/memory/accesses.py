"""Says what a bytecode instruction reads and writes, given its operands.

`spectrace.race` switches threads only before instructions that conflict: two threads touch the
same key of the same object, and one writes it. A missed access can hide a race, while a needless
one only adds schedules. sites.py calls the `touch_…` function that fits each instruction.

An *access* is an object, a key within it, and whether it is written:

    shop.stock = 1       (vars(shop), "stock", True)
    LIMIT                (globals(), "LIMIT", False)
    cache.get("k")       (cache, "k", False)
    rows.append(row)     (rows, WHOLE, True)

An attribute counts as an item of `__dict__`, since code can reach it in both ways. A call of a
Python function has no access, as its own instructions are traced. Native code cannot be traced, so
by default it is taken to write its object, its arguments and the state of its module. Most tables
below list what is known to do less, and a name that they lack only costs schedules. But
`DEEP_METHODS`, `SEARCHING_METHODS`, `PROCESS_WRITERS`, `UNTRACED` and `SYNCHRONISED` add accesses,
so a gap in those can hide a race.

Native code also reaches things that no operand names. It may call a native method that it was
given, as in `map(cache.pop, keys)`, or that it keeps, as a `csv.writer` does. And it reads the
settings of the process, such as the working directory. Unless it is known to do less, it
reads everything that its arguments lead to, as `pickle.dumps(shop)` reads `shop.orders`.

Nothing here may run code of the objects, so it goes by `type` and never by `isinstance`.
"""

from __future__ import annotations

import abc
import asyncio
import contextvars
import datetime
import decimal
import gc
import io
import os
import re
import socket
import sqlite3
import sys
import threading
import types
import weakref
from collections import defaultdict, deque
from collections.abc import Sequence
from concurrent.futures import Executor, Future
from contextlib import suppress
from enum import Enum, auto
from functools import cache, lru_cache, partial
from operator import attrgetter, methodcaller
from typing import Any

from spectrace.races import clocks
from spectrace.races.events import FRAMEWORKS
from spectrace.races.native_code import PURE_EXTENSIONS, find_extension
from spectrace.races.patching import Replacement

Access = tuple[Any, object, bool]

WHOLE = object()  # the key that overlaps with every other one
ORDER = object()  # the key for the order of a dict, which each new item changes
CLASSES = object()  # owns the attributes of all classes, so that inheritance need not be followed
# An access whose object cannot be told. No conflict would show, so threads always switch before it.
UNKNOWN: Access = (object(), WHOLE, False)
# Reading the time counts as a write, since it matters which thread does so first.
CLOCK: Access = (sys.modules["time"], WHOLE, True)
TOO_LARGE: Access = (object(), WHOLE, False)  # stands for the objects beyond `MAX_NESTED`
MAX_NESTED = 5_000  # objects that are followed from one operand
PROCESS = types.ModuleType("process")  # owns the settings of the process and its descriptors
# The native functions that write PROCESS. Others that may depend on it only read it.
PROCESS_WRITERS = {
    *("chdir", "fchdir", "umask", "setlocale", "tzset", "dup2", "lseek"),
    # These are patched, but `partial(os.remove, path)` may have kept the original.
    *("remove", "unlink", "mkdir", "rmdir", "truncate", "rename", "replace", "link", "symlink"),
}
STREAMS = types.ModuleType("streams")  # owns what each descriptor has left to read

# Code in these packages is not traced: the scheduler is built on them, and switches threads at
# their locks and waits.
MACHINERY = ("spectrace.", "threading.", "asyncio.", "selectors.", "concurrent.", "coverage.")
# The methods of these classes are not traced and may take no lock, so a call counts as a write of
# the whole object. Files and sockets are here since spectrace has replaced their methods, and even
# reading from one changes it.
UNTRACED = (
    *(threading.Thread, asyncio.AbstractEventLoop, asyncio.Queue, asyncio.Event, asyncio.Lock),
    *(io.TextIOWrapper, io.BufferedReader, io.BufferedWriter, io.BufferedRandom, io.FileIO),
    socket.socket,
)
# The methods of these classes take a lock. But their attributes, such as `Barrier.broken`, are read
# without it, so such an access is UNKNOWN.
SYNCHRONISED = (threading.Barrier, threading.Semaphore, threading.Event, Executor, Future)
SCALARS = frozenset({str, int, float, bool, bytes, type(None)})
CONTAINERS = (dict, list, set, deque, bytearray)
# The contents of these classes' instances never change, or each thread has its own.
CONSTANTS: tuple[Any, ...] = (
    *(*SCALARS, complex, range, slice, frozenset, type, BaseException, re.Pattern, re.Match),
    *(datetime.date, datetime.time, datetime.timedelta, datetime.tzinfo, decimal.Decimal),
    *(types.FunctionType, types.MethodType, types.BuiltinFunctionType, types.ModuleType),
    *(types.CodeType, property, threading.local, contextvars.ContextVar),
)
VIEWS: tuple[type, ...] = (
    type({}.keys()),
    type({}.values()),
    type({}.items()),
    types.MappingProxyType,
)
DESCRIPTORS = (types.GetSetDescriptorType, types.MemberDescriptorType)
# The classes of native callables: UNBOUND as `list.append`, BOUND as `rows.append` or `len`.
UNBOUND = (types.MethodDescriptorType, types.WrapperDescriptorType)
BOUND = (types.BuiltinFunctionType, types.MethodWrapperType)
READING_METHODS = {
    *("get", "keys", "values", "items", "copy", "index", "count", "union", "intersection"),
    *("difference", "issubset", "issuperset", "isdisjoint", "__contains__", "__len__"),
    *("__getitem__", "__iter__"),
}
# These methods touch only the item that their first argument names.
KEYED_METHODS = {"get", "pop", "setdefault", "__getitem__", "__setitem__"}
# These methods compare their argument with the elements of the container.
SEARCHING_METHODS = {"index", "count", "remove", "__contains__"}
# The methods of constants and containers that look into the elements of their arguments.
DEEP_METHODS = {"format", "format_map", "from_iterable", "join"}
ATTRIBUTE_READERS = {"getattr", "hasattr", "__getattribute__"}
ATTRIBUTE_WRITERS = {"setattr", "delattr", "__setattr__", "__delattr__"}
# These functions look into no argument, and depend on nothing that another thread can change.
INERT_FUNCTIONS = {
    *(isinstance, issubclass, id, type, callable, super, vars, threading.get_ident),
    *(os.fspath, os.getpid, sys.exc_info, sys.exception, sys.intern, sys._getframe),
    *(vars(abc)["_abc_instancecheck"], contextvars.copy_context),
}
# These functions look at their arguments, but not into the elements of those.
SHALLOW_FUNCTIONS = {len, iter, next, hash}
# The functions of these modules only read their arguments.
PURE_MODULES = {"builtins", "math", "_abc", "_json", "_codecs", "binascii", "_hashlib", "_asyncio"}
# The functions of these modules may change their arguments, but nothing else.
STATELESS_MODULES = {
    "_operator",
    "_heapq",
    "_bisect",
    "_struct",
    "_collections",
    "_functools",
    "_thread",
}


class Nature(Enum):
    """What native code can do with the instances of a class."""

    CONSTANT = auto()
    """One of `CONSTANTS`, whose contents cannot be raced for."""
    INSTANCE = auto()
    """The class is written in Python, so all its state is in attributes."""
    TUPLE = auto()
    CONTAINER = auto()
    VIEW = auto()
    """It shows a dict, so to use it reads that."""
    ITERATOR = auto()
    """A native iterator. To use it changes it, and reads its sources."""
    NATIVE = auto()
    """Any other class with native methods or of an extension. Its state counts as one thing."""


CONSTANT, INSTANCE, TUPLE, CONTAINER, VIEW, ITERATOR, NATIVE = Nature  # globals are faster
# The nature of each class, by its id, since a metaclass may define `==`. The entry also holds the
# class, so that the id cannot be reused.
_natures: dict[int, tuple[Nature, type]] = {}


def forget_classes() -> None:
    _natures.clear()
    _has_dict.cache_clear()


def _find_nature(value: object) -> Nature:
    kind = type(value)
    if id(kind) not in _natures:
        _natures[id(kind)] = _classify(kind), kind
    return _natures[id(kind)][0]


def _classify(kind: type) -> Nature:
    known: Sequence[tuple[Any, Nature]] = (
        (CONSTANTS, CONSTANT),
        (tuple, TUPLE),
        (CONTAINERS, CONTAINER),
        (VIEWS, VIEW),
    )
    for bases, nature in known:
        if issubclass(kind, bases):
            return nature
    members = [member for base in kind.__mro__[:-1] for member in vars(base).values()]
    native = {x.__name__ for x in members if type(x) in UNBOUND and x.__objclass__ is not object}
    if "__next__" in native:
        return ITERATOR
    return NATIVE if native or _find_library(kind.__module__) else INSTANCE


@lru_cache(maxsize=1_000)
def _find_library(module: str) -> object:
    """Returns the package that stands for the state which a native module's objects may share.

    Returns None if the module is no extension, or one that is known to share nothing. Callers then
    take the object itself as the owner of its state.
    """
    name = "mmap" if module == "mmap" else find_extension(str(module))
    return sys.modules.get(name) if name and name not in PURE_EXTENSIONS else None


def _find_attributes(owner: Any) -> object:
    """The `__dict__` of an object, or the object itself if it has none."""
    kind: type = type(owner)
    return object.__getattribute__(owner, "__dict__") if _has_dict(kind) else owner


@cache
def _has_dict(kind: type) -> bool:
    """Do the instances have a real `__dict__`? A lazy proxy's property would create its target."""
    member = next((vars(x)["__dict__"] for x in kind.__mro__ if "__dict__" in vars(x)), None)
    return type(member) in DESCRIPTORS


def sketch_value(access: Access) -> object:
    """Returns what a branch is likely to ask of the accessed value: its presence, class and truth.

    tracer.py compares these to notice a schedule that may take a new branch. Small numbers and
    words are kept, since they may name a state. Times and ids would never repeat.
    """
    value, key, _ = access
    # Get from the accessed object to the value in it. WHOLE serves as a marker for an empty cell or
    # a missing key.
    if type(value) is types.CellType:
        value = next(iter(gc.get_referents(value)), WHOLE)
    elif issubclass(type(value), dict) and key is not WHOLE:
        value = dict.get(value, key, WHOLE)
    kind = type(value)
    if (kind is int and abs(value) < 1_000) or (kind is str and value.replace("_", "").isalpha()):
        return value
    if issubclass(kind, Enum):
        return vars(value).get("_name_")
    return kind.__name__, kind in (*SCALARS, *CONTAINERS) and bool(value)


def touch_attribute(owner: Any, name: str, writes: bool) -> list[Access]:
    """Returns the accesses of reading or writing `owner.name`, which may be the class's."""
    kind = type(owner)
    nature = _find_nature(owner)
    if nature is not INSTANCE:
        if issubclass(kind, type):
            # A write is also seen by whoever reads `vars(owner)`. That is a proxy, and its referent
            # is the real dict of the class.
            dicts = gc.get_referents(vars(type)["__dict__"].__get__(owner)) if writes else []
            return [(each, name, writes) for each in (CLASSES, *dicts)]
        if kind in SCALARS or kind in CONTAINERS:
            return []
        if issubclass(kind, threading.local):
            return [(CLASSES, name, False)]
        if kind in weakref.ProxyTypes:
            # A weak proxy hides its target, but a method that is fetched through it is bound to
            # that.
            with suppress(ReferenceError, AttributeError):
                return [UNKNOWN, *touch_attribute(owner.__repr__.__self__, name, writes)]
    attributes = _find_attributes(owner)
    accesses: list[Access] = [
        (attributes, WHOLE if writes and name in ("__dict__", "__class__") else name, writes)
    ]
    # A name that the instance lacks is looked up in its class.
    if not writes and not (type(attributes) is dict and name in attributes):
        accesses.append((CLASSES, name, False))
    if issubclass(kind, UNTRACED) and type(getattr(kind, name, None)) is property:
        accesses.append((owner, WHOLE, writes))  # as `Thread.ident`, which `start` changes
    if issubclass(kind, SYNCHRONISED) and type(getattr(kind, name, None)) is not types.FunctionType:
        accesses.append(UNKNOWN)
    is_native = nature is NATIVE or nature is ITERATOR
    if is_native and kind is not types.SimpleNamespace:
        if type(getattr(kind, name, None)) in UNBOUND:  # the call of the method is the access
            return accesses if writes else []
        accesses.append((_find_library(kind.__module__) or owner, WHOLE, writes))
    return accesses


def touch_item(owner: Any, key: object, writes: bool) -> list[Access]:
    """Returns the accesses of `owner[key]`. Only in a dict are the keys told apart."""
    kind = type(owner)
    if not issubclass(kind, dict):
        return touch_contents([owner], writes)
    may_add = writes or issubclass(kind, defaultdict)
    if type(key) is weakref.ref and _has_identity(key()):
        # Frameworks keep a `WeakKeyDictionary` of all tasks or sessions, whose order means nothing.
        return [(owner, weakref.ref(key()), may_add)]
    if type(key) not in SCALARS:  # to compare it could run any code
        return [(owner, WHOLE, may_add)]
    # Two threads that add different keys conflict by ORDER, since iteration shows who was first.
    if may_add and not dict.__contains__(owner, key):
        return [(owner, key, True), (owner, ORDER, True)]
    return [(owner, key, writes)]


def _has_identity(value: object) -> bool:
    """Is it equal only to itself?"""
    return value is not None and type(value).__eq__ is object.__eq__


def touch_by_search(container: Any, wanted: Any) -> list[Access]:
    """Returns what `wanted in container` reads of the elements in order to compare them.

    That is nothing if `wanted` is a constant or an instance of a Python class, or is found by its
    hash.
    """
    if _find_nature(wanted) in (CONSTANT, INSTANCE) or issubclass(type(container), dict | set):
        return []
    own = touch_contents([wanted], deep=True)
    return own + touch_contents([container], deep=True) if own else []


def touch_contents(
    values: Sequence[Any], writes: bool = False, deep: bool = False, fields: bool = False
) -> list[Access]:
    """Returns the accesses of native code that uses these values.

    By default it reads each container, advances each iterator, and reads the sources of views and
    iterators. Further objects are found by `gc.get_referents`, which runs none of their code, and
    are appended to the list `todo`. For `rows = [shop]`, it reads `rows`; with `deep` also
    `vars(shop)`; and with `fields` too, the list `shop.orders`.

    writes: it changes the values themselves, but not what they contain.
    deep: it also reads their elements, at any depth, and the attributes of the objects among them.
    fields: it goes on into the values of those attributes.
    """
    accesses: list[Access] = []
    todo = list(values)
    seen: set[int] = set()
    writes_nested = False  # true once an iterator applies a function that changes its elements
    for position, value in enumerate(todo):
        nature = _find_nature(value)
        if nature is CONSTANT:
            accesses += _touch_by_callback(value)
            if deep and issubclass(type(value), BaseException):  # its text shows its arguments
                accesses.append((_find_attributes(value), WHOLE, False))
                todo.append(vars(BaseException)["args"].__get__(value))
            continue
        if id(value) in seen:
            continue
        seen.add(id(value))
        if len(seen) > MAX_NESTED:
            return [*accesses, UNKNOWN, TOO_LARGE]
        kind = type(value)
        is_written = writes_nested or (writes and position < len(values))
        if nature is CONTAINER:
            accesses.append((value, WHOLE, is_written))
        elif nature is ITERATOR:  # to read it advances it
            accesses.append((value, WHOLE, True))
            if issubclass(kind, sqlite3.Cursor):  # its rows show what a shared connection changes
                accesses.append((vars(sqlite3.Cursor)["connection"].__get__(value), WHOLE, True))
        elif kind is memoryview:
            with suppress(ValueError):  # it is released
                accesses += touch_contents([value.obj], is_written)
        elif nature is NATIVE:
            accesses.append((_find_library(kind.__module__) or value, WHOLE, is_written))
            # It may call a native method that it keeps, as a `csv.writer` calls `file.write`.
            if is_written or kind is partial:
                todo += [part for part in gc.get_referents(value) if type(part) in BOUND]
        # The value's own access is noted. Now queue what native code reaches through it.
        if deep and (nature is INSTANCE or nature is NATIVE):
            accesses.append((_find_attributes(value), WHOLE, False))
            if kind is types.SimpleNamespace or (fields and _is_data(value)):
                todo += gc.get_referents(value)
        elif nature is VIEW or (nature is ITERATOR and kind is not types.GeneratorType):
            sources = _list_sources(value)
            todo += sources
            if any(map(_is_native_function, sources)):  # as in `map(sum, rows)`
                deep = fields = True
                writes_nested |= any(map(_may_change_argument, sources))
        elif deep and nature is not ITERATOR:
            todo += [part for part in gc.get_referents(value) if type(part) not in SCALARS]
    return accesses


def _is_data(value: object) -> bool:
    """Are this object's attributes followed? A session's or a logger's lead almost anywhere."""
    package = str(type(value).__module__).partition(".")[0]
    is_infrastructure = package in FRAMEWORKS or package in sys.stdlib_module_names
    return _find_nature(value) is INSTANCE and not is_infrastructure and package != "spectrace"


def _is_native_function(value: object) -> bool:
    if type(value) is type:
        return value.__module__ == "builtins"
    return type(value) in BOUND or (callable(value) and _find_nature(value) is NATIVE)


def _may_change_argument(function: Any) -> bool:
    """Is this a native function like `list.clear` or `heappop`, which `map` may apply to rows?"""
    if type(function) in UNBOUND:
        is_mutable = not issubclass(function.__objclass__, CONSTANTS)
        return is_mutable and function.__name__ not in READING_METHODS
    if type(function) is types.BuiltinFunctionType:
        return function.__module__ in ("_heapq", "_bisect")
    return type(function) is methodcaller


def _touch_pairs(kind: type, arguments: Sequence[Any]) -> list[Access]:
    """Returns the reads of the lists [key, value] in `dict(rows)` or `update(rows)`.

    kind: the class that is called, or whose method is. Only a class of dicts looks into the rows.
    """
    if not issubclass(kind, dict) or not arguments or issubclass(type(arguments[0]), dict):
        return []
    sources = [arguments[0], *(owner for owner, _, _ in touch_contents(arguments[:1]))]
    return [(row, WHOLE, False) for row in gc.get_referents(*sources) if type(row) is list]


def _touch_by_callback(value: Any) -> list[Access]:
    """The access of a value that is a native method, if untraced code calls it."""
    if type(value) not in BOUND or _find_nature(value.__self__) is CONSTANT:
        return []
    return [(value.__self__, WHOLE, value.__name__ not in READING_METHODS)]


def _list_sources(iterator: object) -> list[object]:
    """What a view or a native iterator reads from. Some keep several sources in a tuple."""
    sources = gc.get_referents(iterator)
    if type(iterator) in (zip, map) or type(iterator).__module__ == "itertools":
        sources += [part for each in sources if type(each) is tuple for part in each]
    return sources


def touch_by_call(function: Any, arguments: Sequence[Any]) -> list[Access]:
    """Returns the accesses that a call makes in code which is not traced."""
    kind = type(function)
    if kind is types.FunctionType:
        module = function.__module__
        is_method = arguments and issubclass(type(arguments[0]), UNTRACED)
        if is_method and f"{module}.".startswith(MACHINERY):
            callbacks = [each for each in arguments if type(each) in (*BOUND, partial)]
            return [(arguments[0], WHOLE, True), *touch_contents(callbacks)]
        return [CLOCK] if module == clocks.__name__ else []
    if kind is types.MethodType:
        return touch_by_call(function.__func__, [function.__self__, *arguments])
    if kind is partial:
        accesses = touch_by_call(function.func, [*function.args, *arguments])
        return [*accesses, (function.keywords, WHOLE, False)]
    # A `Replacement` is a built-in function that the test has patched (../patching.py).
    if kind is Replacement and function.__name__ in ("read", "readv") and arguments:
        return [(STREAMS, arguments[0], True), (PROCESS, WHOLE, False)]
    if kind is Replacement:  # other I/O is a switch already
        return [CLOCK] if function.__module__ == "time" else [(PROCESS, WHOLE, False)]
    if kind in UNBOUND and arguments:
        return _touch_by_method(arguments[0], function.__name__, arguments[1:])
    if kind in BOUND and type(function.__self__) is not types.ModuleType:
        return _touch_by_method(function.__self__, function.__name__, arguments)
    if kind in BOUND or issubclass(kind, type):
        return _touch_by_function(function, arguments)
    if issubclass(kind, weakref.ref):  # any thread may drop the last reference
        return [UNKNOWN]
    if _find_nature(function) is INSTANCE:
        return []
    return _touch_by_method(function, "__call__", arguments)


def _touch_by_method(owner: Any, name: str, arguments: Sequence[Any]) -> list[Access]:
    """Returns the accesses of the native method `name` of `owner`.

    Methods that stand for an attribute access or another call come first. Then come those of
    containers, whose effects the tables give. Any other method is taken to write its object, if
    that can change, and to read its arguments.
    """
    if arguments and (name in ATTRIBUTE_READERS or name in ATTRIBUTE_WRITERS):
        if not issubclass(type(arguments[0]), str):
            return []
        return touch_attribute(owner, str.__str__(arguments[0]), name in ATTRIBUTE_WRITERS)
    if arguments and name in ("__get__", "__set__") and type(owner) in DESCRIPTORS:
        return touch_attribute(arguments[0], owner.__name__, name == "__set__")
    if arguments and type(owner) is contextvars.Context and name == "run":
        return touch_by_call(arguments[0], arguments[1:])
    nature = _find_nature(owner)
    if nature in (CONTAINER, TUPLE) and arguments and name in SEARCHING_METHODS:
        return touch_item(owner, arguments[0], name == "remove") + touch_by_search(
            owner, arguments[0]
        )
    if nature is CONTAINER:
        writes = name not in READING_METHODS
        if name == "sort":
            return touch_contents([owner], writes, deep=True) + touch_contents(arguments)
        if arguments and name in KEYED_METHODS:
            return touch_item(owner, arguments[0], writes)
        pairs = _touch_pairs(type(owner), arguments)
        read = touch_contents(arguments, deep=name in DEEP_METHODS)
        return [(owner, WHOLE, writes), *read, *pairs]
    own = touch_contents([owner], writes=True, deep=nature is INSTANCE)
    if issubclass(owner if type(owner) is type else type(owner), datetime.date):
        own.append((PROCESS, WHOLE, False))  # the time zone and the locale
    writes_argument = name.endswith("into") or type(owner) is methodcaller  # as `readinto` does
    deep = nature is not CONSTANT or name in DEEP_METHODS
    # The classes of these modules only keep or pass on their arguments, as a future, a queue and
    # `lru_cache` do. So the attributes of the arguments are not followed.
    is_carrier = type(owner).__module__ in ("builtins", "_asyncio", "_queue", "functools")
    fields = nature is NATIVE and not is_carrier
    return own + touch_contents(arguments, writes_argument, deep, fields)


def _touch_by_function(function: Any, arguments: Sequence[Any]) -> list[Access]:
    """The accesses of a native function, or of a class that makes an instance."""
    is_class = issubclass(type(function), type)
    has_init = is_class and type(function.__init__) is types.FunctionType
    # An `__init__` in Python is traced. But these classes are filled by their native `__new__`.
    if has_init and not issubclass(function, (tuple, frozenset, bytes)):
        return []
    module, name = function.__module__, function.__name__
    if type(function) in (type, *BOUND) and function in INERT_FUNCTIONS:
        return []
    if arguments and (name in ATTRIBUTE_READERS or name in ATTRIBUTE_WRITERS):
        return _touch_by_method(arguments[0], name, arguments[1:])
    if is_class:
        return touch_contents(arguments, deep=function is str) + _touch_pairs(function, arguments)
    if function is print:  # the order of real output is not compared
        captured = [sys.stdout] if issubclass(type(sys.stdout), io.StringIO) else []
        return [(vars(sys), "stdout", False), *touch_contents([*captured, *arguments], deep=True)]
    if module in PURE_MODULES:
        has_getter = any(type(each) is attrgetter for each in arguments)
        return touch_contents(arguments, deep=function not in SHALLOW_FUNCTIONS, fields=has_getter)
    accesses = touch_contents(arguments, True, deep=True, fields=module not in STATELESS_MODULES)
    if module not in STATELESS_MODULES:
        accesses.append((_find_library(module) or function.__self__, WHOLE, True))
        accesses.append((PROCESS, WHOLE, name in PROCESS_WRITERS))
    return accesses
