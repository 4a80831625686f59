"""Tells whether a user's path exists, and writes the user's files atomically.

The new content is written to a file in the same folder, synced, and moved over the old file. So a
full disk, a killed process or a power cut leaves either the old file or the new one. A file that
cannot be replaced (IN_PLACE) is overwritten instead, which is not atomic. Logs are not written
here, as they are appended to.
"""

from __future__ import annotations

import contextlib
import errno
import os
import stat
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import IO, BinaryIO, cast

from spectrace.core.base.exits import system_error
from spectrace.core.system.files import (
    allocate,
    copy_permissions,
    flush,
    move,
    open_descriptor,
    sync_folder,
)

# With these errors a file can only be written in place: its folder is read-only, or the file is a
# mount point.
IN_PLACE = {errno.EACCES, errno.EPERM, errno.EROFS, errno.EBUSY, errno.EXDEV}
MISSING = {errno.ENOENT, errno.ENOTDIR, errno.ELOOP, errno.EINVAL}  # the last: `a?b` on Windows


def exists(path: str | os.PathLike[str]) -> bool:
    """Does a path exist? Raises SystemCallError if that is unknown, as without permission.

    `os.path` and pathlib answer False then.
    """
    return _read_mode(path) != 0


def is_file(path: str | os.PathLike[str]) -> bool:
    """Is a path a regular file? Raises SystemCallError if that is unknown."""
    return stat.S_ISREG(_read_mode(path))


def is_dir(path: str | os.PathLike[str]) -> bool:
    """Is a path a folder? Raises SystemCallError if that is unknown."""
    return stat.S_ISDIR(_read_mode(path))


def is_below(path: str | Path, folders: Iterable[str | Path]) -> bool:
    """Does a path lead into one of the folders, if all links are followed?"""
    target = Path(os.path.realpath(path))
    return any(target.is_relative_to(os.path.realpath(folder)) for folder in folders)


def _read_mode(path: str | os.PathLike[str]) -> int:
    try:
        return os.stat(path).st_mode
    except ValueError:  # no file has such a name
        return 0
    except OSError as error:
        if error.errno in MISSING:
            return 0
        raise system_error(error) from None


def replace(path: Path, content: str | bytes, *, sync: bool = True) -> None:
    """Writes a file; `-` is standard output.

    If this fails, the old file stays. Raises OSError.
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
        descriptor, temporary = _create_beside(target, 0o600 if old else 0o666)
    except OSError as error:
        if old is None or error.errno not in IN_PLACE:
            raise OSError(error.errno, error.strerror, str(path)) from None
        import tempfile  # slow to import

        with tempfile.TemporaryFile() as file:
            yield cast(BinaryIO, file)
            _overwrite(target, file)
        return
    try:
        with os.fdopen(descriptor, "wb") as file:
            yield file
            file.flush()
            if old is not None:
                copy_permissions(old, file.fileno())
            if sync:
                flush(file.fileno())
        try:
            move(temporary, target)
        except OSError as error:
            if old is None or error.errno not in IN_PLACE:
                raise
            with open(temporary, "rb") as new:
                _overwrite(target, new)
            os.unlink(temporary)
    except BaseException:
        with contextlib.suppress(OSError):
            os.unlink(temporary)
        raise
    if sync:
        sync_folder(target.parent)


def _overwrite(target: Path, source: IO[bytes]) -> None:
    """Writes a file in place, after reserving the space."""
    size = source.seek(0, os.SEEK_END)
    source.seek(0)
    with target.open("r+b") as file:
        allocate(file.fileno(), size)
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

    The system applies the umask to `mode`. Python can only read the umask by changing it for all
    threads.
    """
    path = target.with_name(f".{target.name[:100]}.{os.urandom(8).hex()}")
    return open_descriptor(path, os.O_RDWR | os.O_CREAT | os.O_EXCL, mode), path
