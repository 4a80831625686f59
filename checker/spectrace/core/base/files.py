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
import re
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
STANDARD_STREAMS = {"/dev/stdout": 1, "/dev/stderr": 2}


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


def find_descriptor(path: Path) -> int | None:
    """The open descriptor that a path such as `/dev/stdout` names, whatever that leads to."""
    numbered = re.fullmatch(r"/(?:dev|proc/self)/fd/([0-9]{1,9})", str(path))
    return int(numbered[1]) if numbered else STANDARD_STREAMS.get(str(path))


def is_stream(path: Path) -> bool:
    """Is a path `-`, a descriptor, a pipe or a device? Writing to these replaces nothing."""
    is_special = os.path.exists(path) and not os.path.isfile(path) and not os.path.isdir(path)
    return str(path) == "-" or find_descriptor(path) is not None or is_special


def require_writable(path: Path) -> None:
    """Raises OSError for a read-only file, also if the user is root."""
    if not (os.access(path, os.W_OK) and path.stat().st_mode & 0o222):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(path))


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
    if is_stream(path) or os.path.isdir(path):
        with open_in_place(path) as file:
            yield file
        return
    target = Path(os.path.realpath(path))  # write through a symlink instead of replacing it
    if (old := _status(path)) is not None:
        require_writable(path)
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


def open_in_place(path: Path) -> BinaryIO:
    """Opens a file for writing. A descriptor keeps what it has written, if it leads to a file."""
    if (descriptor := find_descriptor(path)) is None:
        return open(path, "wb")
    sys.stdout.flush()
    return open(descriptor, "wb", closefd=False)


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
