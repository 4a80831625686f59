"""The calls of the Windows API. Only this package imports it, and only on Windows.

It gives the other modules substitutes for POSIX features: reserved memory, files that can be
renamed while open, locks, pipes, timers, and groups of processes. kernel32 is called through
ctypes, and its structures are written as arrays of 64-bit words.
"""

from __future__ import annotations

import ctypes
import errno
import msvcrt
import os
import struct
import sys
import weakref
from ctypes import byref, c_int, c_uint32, c_uint64, c_void_p
from functools import cache
from typing import Any

assert sys.platform == "win32"

KERNEL = ctypes.WinDLL("kernel32", use_last_error=True)
CURRENT_PROCESS = INVALID_HANDLE = -1
ERROR_ACCESS_DENIED, ERROR_LOCK_VIOLATION, ERROR_HANDLE_EOF = 5, 33, 38


def call(name: str, *arguments: Any, result: Any = c_int) -> int:
    """Calls a function of kernel32. Each argument has a 64-bit slot, whatever its type is."""
    function = getattr(KERNEL, name)
    function.restype = result
    return int(function(*(c_void_p(a) if isinstance(a, int) else a for a in arguments)))


def check(result: int) -> int:
    """Returns the result of an API call, or raises OSError if it means that the call has failed."""
    if result in (0, INVALID_HANDLE):
        raise ctypes.WinError(ctypes.get_last_error())
    return result


# memory

MEM_COMMIT, MEM_RESERVE, MEM_DECOMMIT, MEM_RELEASE = 0x1000, 0x2000, 0x4000, 0x8000
PAGE_READONLY, PAGE_READWRITE = 2, 4
CHUNK_BYTES = 1 << 20  # that windows.ll commits at once


def reserve(size: int) -> Any:
    """Reserves address space, and returns it as a buffer.

    It is reserved as read-only. By that, the exception handler `commit_on_fault` of windows.ll
    recognises the pages that it may commit when they are touched.
    """
    arguments = 0, size + -size % CHUNK_BYTES, MEM_RESERVE, PAGE_READONLY
    address = check(call("VirtualAlloc", *arguments, result=c_uint64))
    area = (ctypes.c_char * size).from_address(address)
    weakref.finalize(area, call, "VirtualFree", address, 0, MEM_RELEASE).atexit = False
    return area


def commit(address: int, size: int) -> bool:
    return bool(call("VirtualAlloc", address, size, MEM_COMMIT, PAGE_READWRITE, result=c_uint64))


def measure_available() -> int:
    status = (c_uint64 * 8)(64)  # MEMORYSTATUSEX begins with its size
    check(call("GlobalMemoryStatusEx", status))
    _, _, free_physical, _, free_to_commit, *_ = status
    return int(min(free_physical, free_to_commit))


def measure_working_set() -> int:
    counters = (c_uint64 * 9)()  # PROCESS_MEMORY_COUNTERS
    check(call("K32GetProcessMemoryInfo", CURRENT_PROCESS, counters, ctypes.sizeof(counters)))
    return int(counters[2])


# files and pipes

GENERIC_READ, GENERIC_WRITE = 1 << 31, 1 << 30
SHARE_READ_WRITE_DELETE = 7
CREATE_NEW, CREATE_ALWAYS, OPEN_EXISTING, OPEN_ALWAYS = 1, 2, 3, 4
CREATION = {
    0: OPEN_EXISTING,
    os.O_CREAT: OPEN_ALWAYS,
    os.O_CREAT | os.O_EXCL: CREATE_NEW,
    os.O_CREAT | os.O_TRUNC: CREATE_ALWAYS,
}
LOCK_FAIL_IMMEDIATELY, LOCK_EXCLUSIVE = 1, 2
LOCKED_OFFSET = 1 << 62  # beyond the content, since nobody else can read a locked byte
MAX_TRANSFER = 1 << 30
PIPE_BYTES = 64 << 20  # a quota: only unread data takes memory


def open_shared(path: str, flags: int) -> int:
    """Opens a file so that others may still read, write, rename or delete it."""
    access = GENERIC_READ | (GENERIC_WRITE if flags & (os.O_WRONLY | os.O_RDWR) else 0)
    creation = CREATION[flags & (os.O_CREAT | os.O_EXCL | os.O_TRUNC)]
    arguments = path, access, SHARE_READ_WRITE_DELETE, 0, creation, 0, 0
    try:
        handle = check(call("CreateFileW", *arguments, result=ctypes.c_int64))
    except OSError as error:
        error.filename = path
        raise
    return msvcrt.open_osfhandle(handle, os.O_NOINHERIT)


def _make_overlapped(offset: int) -> Any:
    """Returns an OVERLAPPED structure, which gives a call its position in a file."""
    return (c_uint64 * 4)(0, 0, offset, 0)


def _transfer(function: str, descriptor: int, buffer: Any, offset: int) -> int:
    count = c_uint32()
    handle = msvcrt.get_osfhandle(descriptor)
    result = call(function, handle, buffer, len(buffer), byref(count), _make_overlapped(offset))
    check(result or ctypes.get_last_error() == ERROR_HANDLE_EOF)
    return count.value


def read_at(descriptor: int, size: int, offset: int) -> bytes:
    buffer = ctypes.create_string_buffer(min(size, MAX_TRANSFER))
    return ctypes.string_at(buffer, _transfer("ReadFile", descriptor, buffer, offset))


def write_at(descriptor: int, data: memoryview, offset: int) -> int:
    return _transfer("WriteFile", descriptor, bytes(data[:CHUNK_BYTES]), offset)


def lock(descriptor: int, wait: bool) -> None:
    flags = LOCK_EXCLUSIVE | (0 if wait else LOCK_FAIL_IMMEDIATELY)
    handle = msvcrt.get_osfhandle(descriptor)
    result = call("LockFileEx", handle, flags, 0, 1, 0, _make_overlapped(LOCKED_OFFSET))
    if not result and ctypes.get_last_error() == ERROR_LOCK_VIOLATION:
        raise BlockingIOError(errno.EAGAIN, "the file is locked")
    check(result)


def make_large_pipe() -> tuple[int, int]:
    ends = c_uint64(), c_uint64()
    check(call("CreatePipe", *map(byref, ends), 0, PIPE_BYTES))
    reader, writer = (msvcrt.open_osfhandle(end.value, os.O_NOINHERIT) for end in ends)
    return reader, writer


def is_readable(descriptor: int) -> bool:
    """Would a read return at once?

    PeekNamedPipe fails for a file and for a closed pipe, and neither would block.
    """
    count = c_uint32()
    handle = msvcrt.get_osfhandle(descriptor)
    return not call("PeekNamedPipe", handle, 0, 0, 0, byref(count), 0) or count.value > 0


def is_terminal(descriptor: int) -> bool:
    """Is a descriptor a console? If so, this switches on its escape sequences."""
    virtual_terminal = 4
    mode = c_uint32()
    handle = msvcrt.get_osfhandle(descriptor)
    is_console = call("GetConsoleMode", handle, byref(mode))
    return bool(is_console and call("SetConsoleMode", handle, mode.value | virtual_terminal))


# timers

NEVER = (1 << 31) - 1  # milliseconds
IN_TIMER_THREAD = 0x20


@cache
def _make_timer(number: int) -> c_void_p:
    """Makes a timer that simulates a signal.

    It works without the GIL, which a regular expression would never release.
    """
    timer = c_void_p()
    callback = ctypes.pythonapi.PyErr_SetInterruptEx, number
    check(call("CreateTimerQueueTimer", byref(timer), 0, *callback, NEVER, NEVER, IN_TIMER_THREAD))
    return timer


def set_timer(number: int, delay: float, interval: float) -> None:
    times = (int(min(1000 * x + 1, NEVER)) if delay and x else NEVER for x in (delay, interval))
    check(call("ChangeTimerQueueTimer", 0, _make_timer(number), *times))


def signal_main_thread(number: int) -> None:
    ctypes.pythonapi.PyErr_SetInterruptEx(number)
    if hasattr(ctypes.pythonapi, "_PyOS_SigintEvent"):  # which also ends a `time.sleep`
        call("SetEvent", ctypes.PYFUNCTYPE(c_void_p)(("_PyOS_SigintEvent", ctypes.pythonapi))())


# processes

TERMINATE, SET_QUOTA, SYNCHRONIZE = 0x1, 0x100, 0x100000
EXTENDED_LIMIT_INFORMATION = 9
KILL_ON_JOB_CLOSE = struct.pack("16xI124x", 0x2000)  # JOBOBJECT_EXTENDED_LIMIT_INFORMATION


def start_job(pid: int) -> int:
    """Puts a process into a new job object, and returns the job's handle.

    When that is closed, the process and those that it has started are killed.
    """
    job = check(call("CreateJobObjectW", 0, 0))
    limits = KILL_ON_JOB_CLOSE
    check(call("SetInformationJobObject", job, EXTENDED_LIMIT_INFORMATION, limits, len(limits)))
    if process := call("OpenProcess", TERMINATE | SET_QUOTA, False, pid):
        call("AssignProcessToJobObject", job, process)  # it may have ended
        call("CloseHandle", process)
    return job


def is_alive(pid: int) -> bool:
    process = call("OpenProcess", SYNCHRONIZE, False, pid)
    if not process:
        return ctypes.get_last_error() == ERROR_ACCESS_DENIED
    has_timed_out = call("WaitForSingleObject", process, 0) != 0
    call("CloseHandle", process)
    return has_timed_out
