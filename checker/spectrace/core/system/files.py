"""Files, locks and pipes that behave alike on all systems. The functions raise OSError."""

from __future__ import annotations

import errno
import os
import stat
import sys
import time
import weakref
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, BinaryIO

from spectrace.core.system.clocks import perf_counter

if sys.platform == "win32":
    from spectrace.core.system import windows

    read_at, write_at = windows.read_at, windows.write_at
else:
    import fcntl
    import select

    read_at, write_at = os.pread, os.pwrite

# The seconds that `move` waits after each failed attempt.
MOVE_PAUSES = (0.01, 0.05, 0.25) if sys.platform == "win32" else ()


def open_descriptor(path: str | Path, flags: int, mode: int = 0o666) -> int:
    """Opens a file as POSIX does: it is binary, and can be renamed or deleted while open."""
    if sys.platform == "win32":
        return windows.open_shared(os.fspath(path), flags)
    return os.open(path, flags, mode)


def open_named_temporary() -> IO[bytes]:
    """Opens a temporary file that can be opened again by name. It is deleted with the result."""
    import tempfile  # slow to import

    # Windows could not open a file again that is to be deleted when it is closed.
    file = tempfile.NamedTemporaryFile(prefix="spectrace-", delete=sys.platform != "win32")  # noqa: SIM115
    if sys.platform == "win32":
        weakref.finalize(file, _discard, file.file, file.name)
    return file


def _discard(file: IO[bytes], name: str) -> None:
    with suppress(OSError):
        file.close()
        os.unlink(name)


def move(source: Path, target: Path) -> None:
    """Replaces the target. On Windows it waits a moment for readers, such as virus scanners."""
    for seconds in MOVE_PAUSES:
        with suppress(PermissionError):
            return os.replace(source, target)
        time.sleep(seconds)
    return os.replace(source, target)


def allocate(descriptor: int, size: int) -> None:
    """Reserves disk space, where the system can."""
    if size and hasattr(os, "posix_fallocate"):
        os.posix_fallocate(descriptor, 0, size)


def copy_permissions(old: os.stat_result, descriptor: int) -> None:
    """Gives a new file the mode of the old one, and its owner if that is allowed."""
    if sys.platform == "win32":  # it inherits those of its folder
        return
    os.fchmod(descriptor, stat.S_IMODE(old.st_mode))
    if (old.st_uid, old.st_gid) != (os.geteuid(), os.getegid()):
        with suppress(OSError):
            os.fchown(descriptor, old.st_uid, old.st_gid)


def flush(descriptor: int) -> None:
    """Writes a file through to the disk. On macOS, fsync stops at the cache of the disk."""
    if sys.platform == "darwin":
        with suppress(OSError):  # some file systems do not support it
            fcntl.fcntl(descriptor, fcntl.F_FULLFSYNC)
            return
    os.fsync(descriptor)


def sync_folder(folder: Path) -> None:
    """Syncs a folder, so that a file that was moved there survives a power cut."""
    with suppress(OSError):  # some file systems cannot sync folders
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def lock_file(descriptor: int, *, wait: bool) -> None:
    """Locks a file until it is closed or the process ends. Raises BlockingIOError."""
    if sys.platform == "win32":
        windows.lock(descriptor, wait)
    else:
        fcntl.flock(descriptor, fcntl.LOCK_EX | (0 if wait else fcntl.LOCK_NB))


@contextmanager
def locking_folder(folder: Path) -> Iterator[None]:
    """Holds an exclusive lock on a folder in the block, against other processes and threads."""
    if sys.platform == "win32":
        descriptor = open_descriptor(folder / ".lock", os.O_RDWR | os.O_CREAT)
    else:
        descriptor = os.open(folder, os.O_RDONLY)
    try:
        with suppress(OSError):  # some network file systems cannot lock a folder
            lock_file(descriptor, wait=True)
        yield
    finally:
        os.close(descriptor)


# pipes and standard streams


def make_pipe() -> tuple[int, int]:
    """Makes a pipe in which a write does not wait for the reader."""
    if sys.platform == "win32":
        return windows.make_large_pipe()
    reader, writer = os.pipe()
    os.set_blocking(writer, False)
    return reader, writer


def wait_for_pipes(
    readers: Sequence[int], seconds: float, writers: Sequence[int] = ()
) -> list[int]:
    """Waits until a pipe is ready or the time is over. Returns the readers that can be read."""
    if sys.platform == "win32":  # it cannot wait for pipes, so this polls, less and less often
        start = perf_counter()
        while True:
            ready = list(filter(windows.is_readable, readers))
            waited = perf_counter() - start
            if ready or writers or waited >= seconds:
                return ready
            time.sleep(0 if waited < 0.001 else min(waited / 8, 0.02))
    pipes = select.poll()  # `select` fails in a process with more than 1024 open files
    for pipe in (*readers, *writers):
        pipes.register(pipe, select.POLLIN if pipe in readers else select.POLLOUT)
    return [pipe for pipe, _ in pipes.poll(1000 * seconds) if pipe in readers]


def take_standard_streams() -> tuple[BinaryIO, BinaryIO]:
    """Reserves stdin and stdout for a protocol. Stray prints then go to stderr.

    On Windows, a thread that waits for the real stdin would block the loading of libraries.
    """
    streams = os.fdopen(os.dup(0), "rb"), os.fdopen(os.dup(1), "wb")
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    os.dup2(2, 1)
    return streams


def is_seekable(stream: IO[bytes]) -> bool:
    with suppress(OSError):  # a stream in memory
        if stat.S_ISFIFO(os.fstat(stream.fileno()).st_mode):  # Windows pretends to seek in a pipe
            return False
    return stream.seekable()


def is_terminal(output: IO[str]) -> bool:
    """Is the output a terminal that understands escape sequences?"""
    return output.isatty() and (sys.platform != "win32" or windows.is_terminal(output.fileno()))


def is_broken_pipe(error: OSError) -> bool:
    """Has a write failed because the reader has gone?"""
    return isinstance(error, BrokenPipeError) or (
        sys.platform == "win32" and error.errno == errno.EINVAL
    )
