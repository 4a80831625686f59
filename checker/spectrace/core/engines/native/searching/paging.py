"""Keeps the large arrays of a check in files without a name, which Linux can page out.

Some checks, such as those of liveness, need all states at once, so the search from disk is of no
use to them. If they run out of memory, they are repeated with a `Pager` (checking/paging.py). The
code of the check stays the same; only its memory comes from elsewhere:

- A `Region` (memory.py), such as the array of states, calls `back` to continue in a file.
- NumPy gets an allocator (../kernels/paging.py) that puts large arrays into one sparse, mapped
  file. `_words` is the state of that allocator (../kernels/paging_fields.py).
- A thread evicts the mapped pages whenever the process exceeds its memory limit.

Invariant: the disk has reserved every byte that is in use, so a full disk raises MemoryError and
never sends SIGBUS.
"""

from __future__ import annotations

import ctypes
import os
import shutil
import struct
import sys
import tempfile
import threading
import weakref
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import numpy as np

from spectrace.core.base.threads import start_thread
from spectrace.core.engines.native.kernels import paging_fields as f
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.memory import PAGER
from spectrace.core.system import pages
from spectrace.core.system.memory import (
    IGNORES_FILE_PAGES,
    UNLIMITED,
    address_space_left,
    measure_resident,
)
from spectrace.core.system.native import find_c_function

KERNELS = get_kernels("paging")

MIN_BYTES = 1 << 21  # of an array in the file
TRIM_SECONDS = 0.01
MIN_MAPPED_BYTES = 1 << 25  # of the files, which may stay resident however small the limit is
SET_HANDLER = 304  # the index of PyDataMem_SetHandler in NumPy's C API
NUMPY_VERSIONS = ("2.",)  # in which that index is known
CAPSULE_NAME = b"mem_handler"


class Pager:
    """Provides memory in files within a folder.

    memory: the bytes that should be resident.
    spare: the share of the free disk to leave free.

    Raises OSError if the folder is of no use, and NotImplementedError for an unknown NumPy.
    """

    def __init__(self, folder: Path, memory: int, spare: float) -> None:
        self._set_allocator = _find_allocator_setter()
        if pages.is_in_memory(folder):
            raise OSError(f"{folder} is not on a disk")
        self.memory = memory
        self.room = int(shutil.disk_usage(folder).free * (1 - spare))
        self._folder = folder
        size = f.ALIGNMENT + min(2 * self.room, address_space_left() // 4, 1 << 43)
        with ExitStack() as cleanup:
            self._file = cleanup.enter_context(tempfile.TemporaryFile(dir=folder))
            self._arrays = pages.map_sparse_file(self._file.fileno(), size)
            cleanup.pop_all()
        self._ranges = [(weakref.ref(self._arrays), 0, size)]
        self._words = words = (ctypes.c_int64 * f.WORDS)()
        for field, name in enumerate(f.FUNCTIONS):
            words[field] = find_c_function(name)
        words[f.PROCESS] = os.getpid()
        words[f.FILE] = self._file.fileno()
        words[f.START] = pages.address_of(self._arrays)
        words[f.END] = words[f.START] + size
        words[f.MIN_BYTES] = MIN_BYTES
        words[f.ROOM] = self.room

    @property
    def is_full(self) -> bool:
        """Has the disk refused a request?"""
        return bool(self._words[f.IS_FULL])

    @property
    def used_bytes(self) -> int:
        return self.room - int(self._words[f.ROOM])

    def back(self, area: pages.Area, start: int, end: int) -> None:
        """Replaces pages that were never written by those of a new file. Raises MemoryError."""
        size = end - start
        try:
            if size > self._words[f.ROOM]:
                raise OSError
            with tempfile.TemporaryFile(dir=self._folder) as file:
                pages.back_with_file(area, start, size, file.fileno())
        except OSError:
            self._words[f.IS_FULL] = 1
            raise MemoryError from None
        self._add_room(-size)
        weakref.finalize(area, self._add_room, size)
        self._ranges.append((weakref.ref(area), start, size))

    def _add_room(self, size: int) -> None:
        self._words[f.ROOM] += size

    @contextmanager
    def serving(self) -> Iterator[None]:
        """Serves the allocations of this thread, for one block. They stay valid after it."""
        has_ended = threading.Event()
        with ExitStack() as cleanup:
            cleanup.callback(self._close)
            cleanup.callback(self._set_allocator, self._set_allocator(self._make_allocator()))
            cleanup.callback(PAGER.reset, PAGER.set(self))
            cleanup.callback(IGNORES_FILE_PAGES.reset, IGNORES_FILE_PAGES.set(True))
            trimmer = start_thread(self._trim, has_ended)
            cleanup.callback(trimmer.join)
            cleanup.callback(has_ended.set)
            yield

    def _close(self) -> None:
        """Sends no more arrays to the file. Its mapping stays as long as some array is in it."""
        self._words[f.MIN_BYTES] = UNLIMITED
        self._file.close()
        if not self._words[f.COUNT]:
            self._arrays.close()

    def _make_allocator(self) -> object:
        """Returns a capsule with a PyDataMem_Handler, NumPy's C struct for an allocator."""
        names = "allocate", "allocate_zeroed", "reallocate", "deallocate"
        addresses = ctypes.addressof(self._words), *map(KERNELS.address, names)
        handler = ctypes.create_string_buffer(struct.pack("127sB5P", b"spectrace", 1, *addresses))
        # An array may be freed as late as the end of the interpreter.
        ctypes.pythonapi.Py_IncRef(ctypes.py_object((self, handler, KERNELS, CAPSULE_NAME)))
        signature = ctypes.PYFUNCTYPE(ctypes.py_object, *[ctypes.c_void_p] * 3)
        return signature(("PyCapsule_New", ctypes.pythonapi))(handler, CAPSULE_NAME, None)

    def _trim(self, has_ended: threading.Event) -> None:
        """Hands the pages to the system's file cache whenever too many are resident."""
        first_total, first_mapped = measure_resident()
        while not has_ended.wait(TRIM_SECONDS):
            total, mapped = measure_resident()
            if total - first_total > self.memory and mapped - first_mapped > MIN_MAPPED_BYTES:
                for reference, start, size in self._ranges:
                    if area := reference():
                        pages.evict(area, start, size)
                    del area


def _find_allocator_setter() -> Callable[[object], object]:
    """NumPy's function that sets its allocator and returns the previous one.

    NumPy offers it only to C.
    """
    package = "numpy._core" if "numpy._core._multiarray_umath" in sys.modules else "numpy.core"
    api = getattr(sys.modules.get(f"{package}._multiarray_umath"), "_ARRAY_API", None)
    if api is None or not np.__version__.startswith(NUMPY_VERSIONS):
        raise NotImplementedError(
            f"the check could go on in files with NumPy 2, but not with {np.__version__}"
        )
    unwrap = ctypes.PYFUNCTYPE(ctypes.POINTER(ctypes.c_void_p), ctypes.py_object, ctypes.c_void_p)
    functions = unwrap(("PyCapsule_GetPointer", ctypes.pythonapi))(api, None)
    return ctypes.PYFUNCTYPE(ctypes.py_object, ctypes.py_object)(functions[SET_HANDLER])
