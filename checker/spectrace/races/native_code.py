"""Finds the native code that a race test's calls use, so that a pass does not claim too much.

No thread can switch inside native code, so a race there stays hidden. A client that keeps state
outside the process, such as `MySQLdb`, makes the verdict inconclusive, unless it is used through
Django or SQLAlchemy, which have switches of their own. Any other extension is listed as not
checked, unless it is known to share nothing, or has an *adapter* in clients/ that adds switches.

A profiler (`sys.setprofile`) is told of calls into C extensions, but not of those through ctypes,
cffi or Cython. So it also looks at the objects that each function names. That is slow, so only the
first schedules have it.
"""

from __future__ import annotations

import inspect
import mmap
import sys
from collections.abc import Iterator
from functools import cache, partial
from importlib.machinery import EXTENSION_SUFFIXES
from types import BuiltinFunctionType, FrameType, ModuleType
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.drivers.driver import Driver
from spectrace.drivers.result import shorten_path
from spectrace.races.events import classify_file, find_package
from spectrace.races.findings import AS_ONE_STEP, Findings
from spectrace.races.tasks import local

# They have an adapter, or are no part of the code.
KNOWN_EXTENSIONS = {"psycopg2", "psycopg_binary", "psycopg_c", "asyncpg", "greenlet", "coverage"}
# Their native parts only convert values.
PURE_EXTENSIONS = {
    *("pydantic_core", "sqlalchemy", "markupsafe", "hiredis", "msgspec", "orjson", "ujson"),
    *("msgpack", "yaml", "wrapt", "httptools", "charset_normalizer", "spectrace"),
}
FOREIGN_INTERFACES = {"ctypes", "cffi"}
# These certainly keep state outside, so a pass would say nothing.
NATIVE_CLIENTS = {
    *("apsw", "MySQLdb", "_mysql_connector", "mariadb", "pyodbc", "cx_Oracle", "_duckdb"),
    *("duckdb", "lmdb", "pycurl", "_pylibmc", "cimpl", "pysqlite3", "sqlcipher3", "_gdbm", "_dbm"),
}
CYTHON_CLIENTS = {"grpc", "zmq", "oracledb"}  # the profiler sees the Python around them


def start_profiling(findings: Findings) -> None:
    if findings.is_profiling and sys.getprofile() is None:
        sys.setprofile(partial(_profile, findings))


def stop_profiling() -> None:
    """Removes the profiler from this thread.

    A thread that ends with a profiler slows the process down for good.
    """
    if getattr(sys.getprofile(), "func", None) is _profile:
        sys.setprofile(None)


def _profile(findings: Findings, frame: FrameType, event: str, function: Any) -> None:
    if not findings.is_profiling:
        sys.setprofile(None)
    elif local.task is None or not local.task.is_under_test:
        return
    elif event == "c_call":
        if name := find_extension(function.__module__ or type(function.__self__).__module__):
            _note_call(findings, frame, name)
    elif event == "call":
        if (package := find_package(frame.f_code.co_filename)) in CYTHON_CLIENTS:
            _note_call(findings, frame, package)
    elif event == "return" and frame.f_code not in findings.inspected:
        findings.inspected.add(frame.f_code)
        _inspect(findings, frame)


def _note_call(findings: Findings, frame: FrameType, extension: str) -> None:
    findings.extensions.add(extension)
    if extension not in NATIVE_CLIENTS | CYTHON_CLIENTS:
        _note_use(findings, frame, extension)
    elif not _is_below_orm(frame):
        findings.add_limit(f"uses `{extension}`, whose native I/O is no switch", AS_ONE_STEP)


def _note_use(findings: Findings, frame: FrameType, extension: str) -> None:
    if extension not in PURE_EXTENSIONS:
        place = f"{shorten_path(frame.f_code.co_filename)}:{frame.f_code.co_firstlineno}"
        reason = "no switches inside native extensions"
        entry = NotChecked(
            Unchecked.SWITCH,
            extension,
            reason,
            AS_ONE_STEP,
            Weight.REMARK,
            Cause.UNSUPPORTED,
            place,
        )
        findings.not_checked.setdefault((entry.kind, extension), entry)


def _inspect(findings: Findings, frame: FrameType) -> None:
    """Notes the native objects that a function names. It is about to return, so all have values."""
    code = frame.f_code
    if code.co_qualname == "SharedMemory.buf":
        findings.note_shared_memory()
    origin = classify_file(code.co_filename)
    if origin == "framework":
        return
    if origin == "project" and not issubclass(type(frame.f_locals.get("self")), Driver):
        findings.modules.add(str(frame.f_globals.get("__name__")))
    for value in _list_named(frame):
        if type(value) is mmap.mmap:
            if not value.closed and not memoryview(value).readonly:
                findings.note_shared_memory()
        elif (name := find_extension(_find_module(value))) and not _is_below_orm(frame):
            _note_use(findings, frame, name)


def _list_named(frame: FrameType) -> Iterator[object]:
    """Yields the variables that a function uses, and the attributes of `self` and of modules."""
    names = frame.f_code.co_names
    values = [*frame.f_locals.values(), *map(frame.f_globals.get, names)]
    yield from values
    for owner in (frame.f_locals.get("self"), *(x for x in values if type(x) is ModuleType)):
        yield from (inspect.getattr_static(owner, name, None) for name in names)


def _find_module(value: Any) -> str:
    """Returns the name of the module that defines a value or its class.

    It goes by the type, since a proxy runs code when it is asked for an attribute.
    """
    kind = type(value)
    if kind is ModuleType:
        return str(value.__name__)
    is_function = kind is BuiltinFunctionType or kind.__name__ == "cython_function_or_method"
    return str((value if is_function or issubclass(kind, type) else kind).__module__)


def _is_below_orm(frame: FrameType | None) -> bool:
    """Is this frame in Django or SQLAlchemy, or called from there through libraries only?"""
    while frame and find_package(frame.f_code.co_filename) not in ("django", "sqlalchemy", None):
        frame = frame.f_back
    return bool(frame and find_package(frame.f_code.co_filename))


@cache
def find_extension(module: str) -> str | None:
    """Returns a module's package if that has native code which may hide a race, or None."""
    package = module.partition(".")[0]
    if package in NATIVE_CLIENTS | FOREIGN_INTERFACES:
        return package
    if package in sys.stdlib_module_names or package in KNOWN_EXTENSIONS:
        return None
    parts = [x for name, x in list(sys.modules.items()) if f"{name}.".startswith(f"{module}.")]
    files = (str(getattr(part, "__file__", "")) for part in parts)
    return package if any(file.endswith(tuple(EXTENSION_SUFFIXES)) for file in files) else None
