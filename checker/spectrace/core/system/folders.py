"""Finds the folders for spectrace's cache, and checks that other users cannot write there.

The cache holds pickles and machine code, so whoever can write to it can run code as this user.
"""

from __future__ import annotations

import os
import stat
import sys
from contextlib import suppress
from pathlib import Path

WRITABLE_BY_OTHERS = stat.S_IWGRP | stat.S_IWOTH


def find_user_cache() -> Path | None:
    if sys.platform == "win32" and (local := os.environ.get("LOCALAPPDATA")):
        return Path(local)
    try:
        home = Path.home()
    except RuntimeError:  # in containers the user may not be in /etc/passwd
        return None
    return home / ".cache" if os.path.isdir(home) else None


def find_temporary_cache() -> Path | None:
    if sys.platform == "win32":
        folder = Path(os.environ.get("TEMP") or "/Temp", "spectrace-cache")
    else:
        folder = Path(os.environ.get("TMPDIR") or "/tmp", f"spectrace-{os.getuid()}")
    return folder if os.path.isdir(folder.parent) else None


def read_trusted(path: Path) -> bytes:
    """Reads a file, and sets its times to now, since the cache drops its oldest files first.

    Raises PermissionError if another user could have written it.
    """
    check_private(path.parent)
    if sys.platform == "win32":
        with suppress(OSError):
            os.utime(path)
        return path.read_bytes()
    descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
    with os.fdopen(descriptor, "rb") as file:
        status = os.fstat(descriptor)
        is_private = _has_trusted_owner(status) and not status.st_mode & WRITABLE_BY_OTHERS
        if not (stat.S_ISREG(status.st_mode) and is_private):
            raise PermissionError(f"others can write {path}")
        with suppress(OSError):  # another owner, or a read-only file system
            os.utime(descriptor)
        return file.read()


def check_private(folder: Path) -> None:
    """Raises PermissionError if another user could write to a folder or replace it."""
    path = os.path.realpath(folder)
    if sys.platform == "win32":  # it has no modes, but keeps others out of a user's profile
        profile = filter(None, map(os.environ.get, ("LOCALAPPDATA", "USERPROFILE")))
        if not any(Path(path).is_relative_to(os.path.realpath(own)) for own in profile):
            raise PermissionError(f"{path} is outside your user profile")
        return
    while path != os.path.dirname(path):  # not pathlib: this runs for every file that is read
        status = os.stat(path)
        others = status.st_mode & WRITABLE_BY_OTHERS
        if status.st_mode & stat.S_ISVTX:  # in a sticky folder users can only replace their files
            others = 0
        if others == stat.S_IWGRP and _is_private_group(status.st_gid):
            others = 0
        if others or not _has_trusted_owner(status):
            raise PermissionError(f"others can write {path}")
        path = os.path.dirname(path)


def _has_trusted_owner(status: os.stat_result) -> bool:
    return status.st_uid in (0, os.geteuid())


def _is_private_group(group_id: int) -> bool:
    """Is this the private group of the user, without other members?"""
    import grp
    import pwd

    try:
        user = pwd.getpwuid(os.geteuid())
        group = grp.getgrgid(group_id)
    except KeyError:
        return False
    is_own = group.gr_gid == user.pw_gid and group.gr_name == user.pw_name
    return is_own and set(group.gr_mem) <= {user.pw_name}
