"""Makes SQLite's `'now'` follow the virtual clock, for all connections of this process.

SQLite asks its *VFS*, a table of functions, for the time. The replacement has to be machine code.
SQLite calls it with the connection locked, so a function in Python could wait for the GIL while
another thread holds that and waits for the connection.
"""

from __future__ import annotations

import ctypes
import os
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from functools import cache
from importlib import import_module
from typing import Any

IMMUTABLE_TYPE = 1 << 8  # a flag that only classes written in C have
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

    _fields_ = (
        ("version", ctypes.c_int),
        ("sizes", ctypes.c_int * 2),
        ("next", ctypes.c_void_p),
        ("name", ctypes.c_void_p),
        ("_", ctypes.c_void_p * 13),
        ("clock", ctypes.c_void_p),  # from version 2 on
    )


def set_sqlite_clock(least: float, lead: float) -> None:
    """It is then `lead` seconds ahead of the real time, but shows no date before `least`."""
    _least.value = JULIAN_EPOCH + int(least * 1000)
    _lead.value = int(lead * 1000)


def find_public_vfs() -> int | None:
    """Its address; None if this Python hides the symbols of SQLite, as on Windows."""
    try:
        find = ctypes.CDLL(import_module("_sqlite3").__file__).sqlite3_vfs_find  # noqa: TID251
    except OSError, AttributeError, TypeError:
        return None
    find.restype = ctypes.c_void_p
    return int(find(None))


def find_private_vfs() -> int | None:
    """The first field of a connection points to SQLite's own, and the first of that to its VFS.

    None if what is found there is no VFS, as when a mock has replaced the module.
    """
    kind = getattr(import_module("_sqlite3"), "Connection", None)
    if not (isinstance(kind, type) and kind.__flags__ & IMMUTABLE_TYPE):
        return None
    with closing(kind(":memory:")) as connection, suppress(OSError):
        address = _read_pointer(_read_pointer(id(connection) + object.__basicsize__))
        vfs = _Vfs.from_buffer_copy(_read_memory(address, ctypes.sizeof(_Vfs)))
        return address if _read_memory(vfs.name or 0, 4) in (b"unix", b"win3") else None
    return None


def _read_pointer(address: int) -> int:
    return int.from_bytes(_read_memory(address, ctypes.sizeof(ctypes.c_void_p)), sys.byteorder)


def _read_memory(address: int, size: int) -> bytes:
    """The system copies it, so that a wrong address raises OSError instead of ending Python."""
    if address < ctypes.sizeof(_Vfs):
        raise OSError("a null pointer")
    source, sink = os.pipe()
    with open(source, "rb", 0) as reading, open(sink, "wb", 0) as writing:
        writing.write((ctypes.c_char * size).from_address(address))
        return reading.read(size)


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
        address = find_public_vfs() or find_private_vfs()
        if not address or _Vfs.from_address(address).version < 2:
            return
        self.vfs = _Vfs.from_address(address)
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
