"""Makes SQLite's `'now'` follow the virtual clock, for all connections of this process.

SQLite asks its *VFS*, a table of functions, for the time. The replacement has to be machine code.
SQLite calls it with the connection locked, so a function in Python could wait for the GIL while
another thread holds that and waits for the connection.
"""

from __future__ import annotations

import ctypes
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from functools import cache
from importlib import import_module
from typing import Any

JULIAN_EPOCH = 210_866_760_000_000  # 1970 in the milliseconds of SQLite

# *result = max(real time + lead, least); is_read = 1
CLOCK_IR = """
define i32 @tell_time(ptr %vfs, ptr %result) {{
  %original = load volatile ptr, ptr inttoptr (i64 {original} to ptr)
  %status = call i32 %original(ptr %vfs, ptr %result)
  %real = load i64, ptr %result
  %lead = load volatile i64, ptr inttoptr (i64 {lead} to ptr)
  %least = load volatile i64, ptr inttoptr (i64 {least} to ptr)
  %running = add i64 %real, %lead
  %is_ahead = icmp sgt i64 %running, %least
  %time = select i1 %is_ahead, i64 %running, i64 %least
  store i64 %time, ptr %result
  store volatile i64 1, ptr inttoptr (i64 {is_read} to ptr)
  ret i32 %status
}}
"""
_original, _lead, _least = ctypes.c_void_p(), ctypes.c_int64(), ctypes.c_int64()
IS_READ = ctypes.c_int64()


class _Vfs(ctypes.Structure):
    """SQLite's public `sqlite3_vfs`, up to its member `xCurrentTimeInt64`."""

    _fields_ = ("sizes", ctypes.c_int * 3), ("_", ctypes.c_void_p * 15), ("clock", ctypes.c_void_p)


def set_sqlite_clock(least: float, lead: float) -> None:
    """It is then `lead` seconds ahead of the real time, but shows no date before `least`."""
    _least.value = JULIAN_EPOCH + int(least * 1000)
    _lead.value = int(lead * 1000)


def find_public_vfs() -> int | None:
    """Its address; None if this Python hides the symbols of SQLite, as on Windows."""
    try:
        find = ctypes.CDLL(import_module("_sqlite3").__file__).sqlite3_vfs_find  # noqa: TID251
    except (OSError, AttributeError):
        return None
    find.restype = ctypes.c_void_p
    return int(find(None))


def find_private_vfs() -> int:
    """The first field of a connection points to SQLite's own, and the first of that to its VFS."""
    with closing(import_module("_sqlite3").Connection(":memory:")) as connection:
        database = ctypes.c_size_t.from_address(id(connection) + object.__basicsize__).value
        return ctypes.c_size_t.from_address(database).value


@cache
def _compile_clock() -> Any:
    import llvmlite.binding as llvm  # only here, since it is slow

    llvm.initialize_native_target()
    llvm.initialize_native_asmprinter()
    cells = {"original": _original, "lead": _lead, "least": _least, "is_read": IS_READ}
    ir = CLOCK_IR.format_map({name: ctypes.addressof(cell) for name, cell in cells.items()})
    target = llvm.Target.from_default_triple().create_target_machine(opt=0)
    engine = llvm.create_mcjit_compiler(llvm.parse_assembly(ir), target)
    engine.finalize_object()
    return engine


class _Patch:
    """Also a finder of modules, since compiling is too slow for code that never imports SQLite."""

    vfs: _Vfs | None = None

    def find_spec(self, name: str, path: object = None, target: object = None) -> None:
        if name == "sqlite3.dbapi2" and self.vfs is None:
            self.install()

    def install(self) -> None:
        self.vfs = _Vfs.from_address(find_public_vfs() or find_private_vfs())
        _original.value = self.vfs.clock
        self.vfs.clock = _compile_clock().get_function_address("tell_time")


@contextmanager
def patching_sqlite() -> Iterator[None]:
    patch = _Patch()
    sys.meta_path.insert(0, patch)
    try:
        if sys.modules.get("_sqlite3"):
            patch.install()
        yield
    finally:
        sys.meta_path[:] = [finder for finder in sys.meta_path if finder is not patch]
        if patch.vfs:
            patch.vfs.clock = _original.value
