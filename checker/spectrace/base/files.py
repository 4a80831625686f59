"""Atomic writes of users' files.

The new content is written to a file in the same folder, synced, and moved over the old file.  So a
full disk, a killed process or a power cut leaves either the old file or the new one.  A file that
cannot be replaced (IN_PLACE) is overwritten instead, which is not atomic.  Logs are not written
here, as they are appended to.
"""

from __future__ import annotations

import contextlib
import errno
import os
import stat
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO, cast

# With these errors a file can only be written in place: its folder is read-only, or the file is a
# mount point.
IN_PLACE = {errno.EACCES, errno.EPERM, errno.EROFS, errno.EBUSY, errno.EXDEV}


def replace(path: Path, content: str | bytes, *, sync: bool = True) -> None:
    """Writes a file; `-` is standard output.

    If this fails, the old file stays.  Raises OSError.
    """
    with open_replacement(path, sync=sync) as file:
        file.write(content.encode() if isinstance(content, str) else content)


@contextlib.contextmanager
def open_replacement(path: Path, *, sync: bool = True) -> Iterator[BinaryIO]:
    """Opens a new file, which replaces `path` if the block ends without an exception."""
    if str(path) == "-":
        sys.stdout.flush()
        yield cast(BinaryIO, sys.stdout.buffer)
        sys.stdout.buffer.flush()
        return
    target = Path(os.path.realpath(path))  # write through a symlink instead of replacing it
    old = _status(Path(path))  # a pipe has no real path
    if old is not None and not stat.S_ISREG(old.st_mode):  # /dev/stdout, a pipe
        with open(path, "wb") as file:
            yield file
        return
    if old is not None and not os.access(target, os.W_OK):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(path))
    try:
        number, name = _create_beside(target, 0o600 if old else 0o666)
    except OSError as why:
        if old is None or why.errno not in IN_PLACE:
            raise OSError(why.errno, why.strerror, str(path)) from None
        with tempfile.TemporaryFile() as file:
            yield cast(BinaryIO, file)
            _overwrite(target, file)
        return
    try:
        with os.fdopen(number, "wb") as file:
            yield file
            file.flush()
            if old is not None:
                os.fchmod(file.fileno(), stat.S_IMODE(old.st_mode))
            if old is not None and (old.st_uid, old.st_gid) != (os.geteuid(), os.getegid()):
                with contextlib.suppress(OSError):
                    os.fchown(file.fileno(), old.st_uid, old.st_gid)
            if sync:
                flush(file.fileno())
        try:
            os.replace(name, target)
        except OSError as why:
            if old is None or why.errno not in IN_PLACE:
                raise
            with open(name, "rb") as made:
                _overwrite(target, made)
            os.unlink(name)
    except BaseException:
        with contextlib.suppress(OSError):
            os.unlink(name)
        raise
    if sync:
        sync_folder(target.parent)


def flush(descriptor: int) -> None:
    """Writes a file through to the disk.  On macOS, fsync stops at the cache of the disk."""
    if sys.platform == "darwin":
        import fcntl

        with contextlib.suppress(OSError):  # some file systems do not support it
            fcntl.fcntl(descriptor, fcntl.F_FULLFSYNC)
            return
    os.fsync(descriptor)


def sync_folder(folder: Path) -> None:
    """Writes a folder through to the disk, so that a file that was moved there survives a power
    cut.
    """
    with contextlib.suppress(OSError):  # some file systems cannot sync folders
        number = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(number)
        finally:
            os.close(number)


def _overwrite(target: Path, source: BinaryIO | tempfile._TemporaryFileWrapper[bytes]) -> None:
    """Writes a file in place, after reserving the space."""
    size = source.seek(0, os.SEEK_END)
    source.seek(0)
    with target.open("r+b") as file:
        if size and hasattr(os, "posix_fallocate"):
            os.posix_fallocate(file.fileno(), 0, size)
        file.write(source.read())
        file.truncate()
        file.flush()
        flush(file.fileno())


def _status(path: Path) -> os.stat_result | None:
    try:
        return path.stat()
    except FileNotFoundError:
        return None


def _create_beside(target: Path, mode: int) -> tuple[int, Path]:
    """Opens a new file in the folder of `target`.

    The system applies the umask to `mode`.  Python can only read the umask by changing it for all
    threads.
    """
    path = target.with_name(f".{target.name[:100]}.{os.urandom(8).hex()}")
    return os.open(path, os.O_RDWR | os.O_CREAT | os.O_EXCL | os.O_CLOEXEC, mode), path
