"""Reads the clock with which the system stamps files, by touching a temporary one.

That clock lags behind `time.time()` by up to a tick of the kernel. But since Linux 6.13, a file
whose time has been read gets an exact one at its next change, and no later stamp is earlier.
"""

from __future__ import annotations

import os
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial

# In this form, neither a mock, freezegun nor pyfakefs replaces them.
time_ns, sleep = partial(time.time_ns), partial(time.sleep)
stat, fstat, utime = partial(os.stat), partial(os.fstat), partial(os.utime)
REAL = {kind: vars(os.stat_result)[f"st_{kind}_ns"].__get__ for kind in ("mtime", "ctime", "atime")}
LAG = 20_000_000  # the nanoseconds by which the real time of a file may lag

_descriptors: list[int] = []


@contextmanager
def opening_file_clock() -> Iterator[None]:
    with ExitStack() as stack:
        stack.callback(_descriptors.clear)
        if utime.func in os.supports_fd:
            folder = tempfile.tempdir
            with suppress(OSError):  # no folder is writable
                _descriptors.append(stack.enter_context(tempfile.TemporaryFile()).fileno())
            tempfile.tempdir = folder  # the driver may yet set TMPDIR
        yield


def read_file_clock() -> int:
    """No further change of a file gets an earlier time."""
    with suppress(IndexError, OSError):
        utime(descriptor := _descriptors[0])
        fstat(descriptor)
        utime(descriptor)
        return int(REAL["mtime"](fstat(descriptor)))
    return time_ns() - LAG


def wait_for_file_clock(nanoseconds: int) -> None:
    """Returns once each further change of a file gets a later time than this."""
    end = time_ns() + LAG  # some file systems have only whole seconds
    while _descriptors and read_file_clock() <= nanoseconds and time_ns() < end:
        sleep(2e-4)
