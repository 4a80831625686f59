"""What the machine code that spectrace generates for a search needs from the operating system.

- The addresses of the POSIX functions that it calls. On Windows, substitutes come from kernel32, or
  from windows.ll, a small file of LLVM IR that is compiled on first use.
- The size of the thread's stack, to limit recursion.
- On ARM, a barrier after which other threads may run newly written code.
"""

from __future__ import annotations

import ctypes
import os
import sys
import threading
import time
from functools import cache
from pathlib import Path
from typing import Any

LIBC = ctypes.CDLL("ucrtbase" if sys.platform == "win32" else None)
MONOTONIC_CLOCK = getattr(time, "CLOCK_MONOTONIC", 0)
USUAL_STACK_BYTES = 8 << 20
ATTRIBUTE_WORDS = 16  # more than any pthread_attr_t has
IS_ARM = sys.platform != "win32" and os.uname().machine in ("aarch64", "arm64")
MEMBARRIER = 283  # the system call of Linux on ARM, and two of its commands
SYNC_CORE, REGISTER_SYNC_CORE = 1 << 5, 1 << 6

if sys.platform == "win32":
    from spectrace.core.system import windows

    MUTEX_FUNCTIONS = {
        "pthread_mutex_init": windows.KERNEL.InitializeSRWLock,
        "pthread_mutex_lock": windows.KERNEL.AcquireSRWLockExclusive,
        "pthread_mutex_unlock": windows.KERNEL.ReleaseSRWLockExclusive,
    }

    @cache
    def load_windows_functions() -> Any:
        """Compiles windows.ll, and installs its exception handler."""
        import llvmlite.binding as llvm

        llvm.initialize_native_target()
        llvm.initialize_native_asmprinter()
        # Other C libraries may be loaded too, each with descriptors of its own.
        llvm.add_symbol("_get_osfhandle", _address_of(LIBC._get_osfhandle))
        module = llvm.parse_assembly(Path(__file__).with_name("windows.ll").read_text("ascii"))
        target = llvm.Target.from_default_triple().create_target_machine(opt=0)
        engine = llvm.create_mcjit_compiler(module, target)
        engine.finalize_object()
        ctypes.pythonapi.Py_IncRef(ctypes.py_object(engine))  # the handler outlives Python
        windows.call(
            "AddVectoredExceptionHandler", 1, engine.get_function_address("commit_on_fault")
        )
        return engine


def find_c_function(name: str) -> int:
    """The address of a POSIX function, or of its substitute on Windows."""
    if sys.platform == "win32":
        if name in MUTEX_FUNCTIONS:
            return _address_of(MUTEX_FUNCTIONS[name])
        if name in ("madvise", "pread", "clock_gettime"):
            return int(load_windows_functions().get_function_address(name))
    return _address_of(getattr(LIBC, name))


def _address_of(function: Any) -> int:
    return ctypes.cast(function, ctypes.c_void_p).value or 0


def initialise_mutexes(addresses: range) -> None:
    signature = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p)
    initialise = signature(find_c_function("pthread_mutex_init"))
    for address in addresses:
        initialise(address, None)


def measure_stack() -> int:
    """The bytes of this thread's stack, which the calling program may have chosen."""
    if sys.platform == "win32":
        low, high = ctypes.c_size_t(), ctypes.c_size_t()
        windows.call("GetCurrentThreadStackLimits", ctypes.byref(low), ctypes.byref(high))
        return high.value - low.value
    thread = ctypes.c_void_p(threading.get_ident())
    if sys.platform == "darwin":
        LIBC.pthread_get_stacksize_np.restype = ctypes.c_size_t
        return int(LIBC.pthread_get_stacksize_np(thread))
    size = ctypes.c_size_t(USUAL_STACK_BYTES)
    attributes = (ctypes.c_int64 * ATTRIBUTE_WORDS)()
    if hasattr(LIBC, "pthread_getattr_np") and LIBC.pthread_getattr_np(thread, attributes) == 0:
        LIBC.pthread_attr_getstacksize(attributes, ctypes.byref(size))
        LIBC.pthread_attr_destroy(attributes)
    return size.value


def synchronise_code() -> bool:
    """Lets all threads see the machine code that was written so far. False if the system cannot.

    An ARM core may run stale instructions until it passes a barrier of its own, even after the
    writer has flushed the caches. An interrupt is such a barrier, so each running thread gets one.
    """
    if not IS_ARM or threading.active_count() == 1:
        return True
    if hasattr(LIBC, "thread_get_register_pointer_values"):
        return _interrupt_mach_threads()
    return sys.platform == "linux" and not any(
        LIBC.syscall(MEMBARRIER, command, 0, 0) for command in (REGISTER_SYNC_CORE, SYNC_CORE)
    )


def _interrupt_mach_threads() -> bool:
    """Interrupts every thread on macOS, by reading its registers. Returns whether that worked.

    The system has to stop a thread in order to read them.
    """
    task = ctypes.c_uint.in_dll(LIBC, "mach_task_self_")
    threads = ctypes.POINTER(ctypes.c_uint)()
    count = ctypes.c_uint()
    if LIBC.task_threads(task, ctypes.byref(threads), ctypes.byref(count)):
        return False
    registers = (ctypes.c_size_t * 128)()
    for thread in threads[: count.value]:
        stack, length = (ctypes.pointer(ctypes.c_size_t(n)) for n in (0, len(registers)))
        LIBC.thread_get_register_pointer_values(thread, stack, length, registers)
        LIBC.mach_port_deallocate(task, thread)
    LIBC.vm_deallocate(task, threads, ctypes.c_size_t(4 * count.value))
    return True
