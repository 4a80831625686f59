"""The cache of compiled code, grammar tables and the models of specs.

An attacker who can write here could run code as the user.  So a file is only read if the user or
root owns it, nobody else can write to it or to the folders above it, and its checksum, which covers
its name, is right.  Without a usable cache everything works, but slower, and one line on stderr
says so.

The cache lies in SPECTRACE_CACHE_DIR, else XDG_CACHE_HOME, else ~/.cache.  If that cannot be
written, it lies in the temporary folder.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import os
import stat
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

MAX_FILES = 4096  # per folder; above this, the least recently used eighth is deleted
WRITABLE_BY_OTHERS = stat.S_IWGRP | stat.S_IWOTH
_warned: list[str] = []
_written: list[str] = []


def read(name: str) -> bytes | None:
    """The data of this name; None if there is none that can be trusted."""
    for folder in _folders():
        with contextlib.suppress(OSError):
            data = _read_trusted(folder / _file_name(name))
            if data[:32] == _digest(name, data[32:]):
                return data[32:]
    return None


def write(name: str, data: bytes) -> None:
    """Stores data under a name, if there is a usable folder."""
    problems = [] if user_folder() else ["there is no home folder"]
    for folder in _folders():
        try:
            _write(folder / _file_name(name), _digest(name, data) + data)
        except OSError as why:
            problems.append(f"{folder}: {(why.strerror or str(why)).lower()}")
            continue
        _written.append(name)
        return _warn_once(f"compiled code is kept in {folder}", problems) if problems else None
    return _warn_once("compiled code is not kept, and every start takes seconds longer", problems)


@contextlib.contextmanager
def lock_entry(name: str) -> Iterator[None]:
    """An inter-process lock for this name, so that one process builds an expensive entry and the
    others read it.
    """
    with contextlib.ExitStack() as held:
        for folder in _folders():
            with contextlib.suppress(OSError):
                _make_folder(folder)
                file = held.enter_context(open(folder / f"{_file_name(name)}.lock", "w"))
                fcntl.flock(file, fcntl.LOCK_EX)  # released even if the process dies
                break
        yield


def is_new() -> bool:
    """Has nothing been stored yet?"""
    return not any(folder.is_dir() for folder in _folders())


def count_writes() -> int:
    """How many files this process has written."""
    return len(_written)


def _file_name(name: str) -> str:
    return hashlib.sha256(name.encode()).hexdigest()


def _digest(name: str, data: bytes) -> bytes:
    return hashlib.sha256(name.encode() + b"\0" + data).digest()


def _warn_once(what: str, problems: list[str]) -> None:
    """Warns once, and not in child processes."""
    import multiprocessing

    if not _warned and multiprocessing.parent_process() is None:
        with contextlib.suppress(OSError, ValueError, AttributeError):  # stderr may be closed
            sys.stderr.write(
                f"warning: {what} ({'; '.join(problems)}); SPECTRACE_CACHE_DIR names another folder\n"
            )
    _warned.append(what)


# folders


def _folders() -> Iterator[Path]:
    """The folders, in the order in which they are tried."""
    if found := user_folder():
        yield found / "spectrace" / "compiled"
    temporary = Path(os.environ.get("TMPDIR") or "/tmp")
    if temporary.is_dir():
        yield temporary / f"spectrace-{os.getuid()}"


def user_folder() -> Path | None:
    """The user's cache folder; None without a home folder."""
    if given := os.environ.get("SPECTRACE_CACHE_DIR") or os.environ.get("XDG_CACHE_HOME"):
        return Path(given).absolute()
    try:
        home = Path.home()
    except RuntimeError:  # in containers the user may not be in /etc/passwd
        return None
    return home / ".cache" if home.is_dir() else None


def _read_trusted(path: Path) -> bytes:
    """The content of a file.  Raises PermissionError if another user could have written it."""
    _check_folder(path.parent)
    number = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
    with os.fdopen(number, "rb") as file:
        status = os.fstat(number)
        if (
            not stat.S_ISREG(status.st_mode)
            or not _has_trusted_owner(status)
            or status.st_mode & WRITABLE_BY_OTHERS
        ):
            raise PermissionError(f"others can write {path}")
        with contextlib.suppress(OSError):  # another owner, or a read-only file system
            os.utime(number)
        return file.read()


def _check_folder(folder: Path) -> None:
    """Raises PermissionError if another user could write to a folder or replace it."""
    place = os.path.realpath(folder)
    while place != os.path.dirname(place):  # not pathlib: this runs for every file that is read
        status = os.stat(place)
        others = status.st_mode & WRITABLE_BY_OTHERS
        if status.st_mode & stat.S_ISVTX or (
            others == stat.S_IWGRP and _is_private_group(status.st_gid)
        ):
            others = 0  # in a sticky folder users can only replace their own files
        if others or not _has_trusted_owner(status):
            raise PermissionError(f"others can write {place}")
        place = os.path.dirname(place)


def _has_trusted_owner(status: os.stat_result) -> bool:
    return status.st_uid in (0, os.geteuid())


def _is_private_group(group: int) -> bool:
    """Is this the private group of the user, without other members?"""
    import grp
    import pwd

    try:
        user = pwd.getpwuid(os.geteuid())
        found = grp.getgrgid(group)
    except KeyError:
        return False
    return (found.gr_gid, found.gr_name) == (user.pw_gid, user.pw_name) and not set(
        found.gr_mem
    ) - {user.pw_name}


def _make_folder(folder: Path) -> None:
    """Makes a folder if it is missing.

    Raises PermissionError if another user could write to it.
    """
    missing = (
        []
        if folder.exists()
        else [place for place in (folder, *folder.parents) if not place.exists()]
    )
    _check_folder(missing[-1].parent if missing else folder)
    for place in reversed(missing):
        place.mkdir(mode=0o700, exist_ok=True)


def _write(path: Path, data: bytes) -> None:
    """Writes a file atomically, and evicts old ones if there are more than MAX_FILES.  A process
    counts the files at its first write, and then after every MAX_FILES / 128 writes.
    """
    _make_folder(path.parent)
    number, made = tempfile.mkstemp(dir=path.parent)
    try:
        with os.fdopen(number, "wb") as file:
            file.write(data)
        os.replace(made, path)
    except BaseException:
        with contextlib.suppress(OSError):
            os.unlink(made)
        raise
    if len(_written) % (MAX_FILES // 128 or 1):  # listing the folder takes longer than a write
        return
    with contextlib.suppress(OSError):  # another process may delete files, too
        if len(os.listdir(path.parent)) > MAX_FILES:
            every = sorted(path.parent.iterdir(), key=lambda p: p.stat().st_mtime)
            for old in every[: len(every) - MAX_FILES + MAX_FILES // 8]:
                old.unlink(missing_ok=True)


__all__ = ["count_writes", "is_new", "lock_entry", "read", "user_folder", "write"]
