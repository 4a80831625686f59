"""The temporary folder of a search that continues from disk, if the user names none."""

from __future__ import annotations

import os
import shutil
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Any

from spectrace.base import cache
from spectrace.engines.native.searching.checkpoint import CheckpointError, SearchFolder

SPARE_DISK = 0.5  # fraction of the free disk space that a search in the cache folder leaves free


def make_temporary_folder(
    name: str, about: dict[str, Any], same: dict[str, str], version: str
) -> SearchFolder:
    """A new temporary folder beside the cache. Also removes the folders that ended processes have
    left there. about, same, version: see `SearchFolder`.
    """
    around = _first_writable(
        [
            base / "spectrace" / "searches"
            for base in (cache.user_folder(), Path(tempfile.gettempdir()))
            if base
        ]
    )
    for path in filter(_is_orphan, around.iterdir()):
        left = SearchFolder(path, False, {}, {}, version, made=True)
        with suppress(CheckpointError, OSError):
            left.hold()()
            left.remove()
    path = Path(tempfile.mkdtemp(prefix=f"{name}-{os.getpid()}-", dir=around))
    spare = int(shutil.disk_usage(path).free * SPARE_DISK)
    return SearchFolder(path, False, about, same, version, spare, temporary=True, made=True)


def _is_orphan(path: Path) -> bool:
    """Has the process that made this folder ended?

    A new folder is not locked yet, so the lock alone cannot tell.
    """
    try:
        os.kill(int(path.name.split("-")[-2]), 0)
    except PermissionError:  # the process belongs to another user
        return False
    except (OSError, ValueError, IndexError, OverflowError):
        return True
    return False


def _first_writable(folders: list[Path]) -> Path:
    """The first of these folders that can be written. Raises OSError."""
    for folder in folders[:-1]:
        with suppress(OSError):
            folder.mkdir(parents=True, exist_ok=True)
            if os.access(folder, os.W_OK):
                return folder
    folders[-1].mkdir(parents=True, exist_ok=True)
    return folders[-1]
