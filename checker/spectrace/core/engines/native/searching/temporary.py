"""The temporary folder of a search that continues from disk, if the user names none.

It is `spectrace/searches/NAME-PID-XXXXXXXX` in the user's cache folder, or else in the system's
temporary one. A process that is killed leaves its folder behind, so each new search removes those
whose process has ended.
"""

from __future__ import annotations

import os
import shutil
import tempfile
from contextlib import AbstractContextManager, nullcontext, suppress
from pathlib import Path
from typing import Any

from spectrace.core.base import cache
from spectrace.core.engines.native.searching.checkpoint import CheckpointError, SearchFolder
from spectrace.core.system.processes import is_alive
from spectrace.core.system.signals import before_termination

SPARE_DISK = 0.5  # fraction of the free disk space that a search in the cache folder leaves free


def make_temporary_folder(
    name: str,
    settings: dict[str, Any],
    input_hashes: dict[str, str],
    version: str,
    base: Path | None = None,
) -> SearchFolder:
    """Makes a temporary folder in `base` or the cache, and removes those of dead processes."""
    parent = find_parent_folder(base)
    for path in filter(_is_orphan, parent.iterdir()):
        orphan = SearchFolder(path, False, {}, {}, version, owns_folder=True)
        with suppress(CheckpointError, OSError):
            orphan.hold()()  # takes the lock and releases it; raises if a search uses the folder
            orphan.remove()
    path = Path(tempfile.mkdtemp(prefix=f"{name}-{os.getpid()}-", dir=parent))
    spare = int(shutil.disk_usage(path).free * SPARE_DISK)
    return SearchFolder(
        path, False, settings, input_hashes, version, spare, temporary=True, owns_folder=True
    )


def find_parent_folder(base: Path | None) -> Path:
    """The folder of all temporary searches, in `base` or the cache. Raises OSError."""
    bases = (base,) if base else (cache.user_folder(), Path(tempfile.gettempdir()))
    return _first_writable([base / "spectrace" / "searches" for base in bases if base])


def is_temporary(path: Path) -> bool:
    """Has `make_temporary_folder` made this folder?"""
    return path.resolve().match("spectrace/searches/*-[0-9]*-????????")


def removing_at_termination(folder: SearchFolder) -> AbstractContextManager[None]:
    """Removes a new temporary folder if a signal ends the process before a report can name it."""
    is_unnamed = folder.temporary and not folder.resumes and is_temporary(folder.path)
    return before_termination(folder.remove) if is_unnamed else nullcontext()


def _is_orphan(path: Path) -> bool:
    """Has the process that made this folder ended?

    A new folder is not locked yet, so the lock does not show this.
    """
    try:
        return not is_alive(int(path.name.split("-")[-2]))
    except ValueError, IndexError, OverflowError:
        return True


def _first_writable(folders: list[Path]) -> Path:
    """The first of these folders that can be written. Raises OSError."""
    for folder in folders[:-1]:
        with suppress(OSError):
            folder.mkdir(parents=True, exist_ok=True)
            if os.access(folder, os.W_OK):
                return folder
    folders[-1].mkdir(parents=True, exist_ok=True)
    return folders[-1]
