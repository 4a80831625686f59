"""The folders in which a search saves checkpoints or spills to disk, with the fingerprint that keeps a different search from
resuming them."""

from __future__ import annotations

import hashlib
import os
import shutil
import tempfile
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.checker.caching import cache
from spectrace.checker.core.instance import Instance
from spectrace.checker.errors import Mistake
from spectrace.checker.report import text as report
from spectrace.checker.report.trace import Plain

if TYPE_CHECKING:
    from spectrace.checker.engines.native.checkpoint import Folder

SPARE_DISK = 0.5  # fraction of the free disk space that a search in the cache folder leaves free

Place = str | Path


def folders_of(
    instance: Instance,
    save: Place | None,
    resume: Place | None,
    disk: Place | bool,
    native: bool,
    reduce: bool,
    symmetry: bool,
    deadlock: bool,
    shared: bool = False,
) -> tuple[Folder | None, Callable[[], Folder] | None]:
    """The checkpoint folder, if one is given, and a function that returns the folder for spilling to disk.

    native: the native engine is used.  shared: the search runs on several machines.  Raises Mistake, Unusable.
    """
    from spectrace.checker.engines.native.checkpoint import Folder

    given = save if resume is None else resume
    if save is not None and resume is not None and Path(save) != Path(resume):
        raise Mistake("--save and --resume name different folders", "--resume FOLDER also saves there")
    if given is not None and not isinstance(disk, bool) and Path(given) != Path(disk):
        raise Mistake("--disk names another folder", "a search that is saved goes on from disk in the folder where it is saved")
    if given is not None and (reduce or not native):
        raise Mistake("only the search of the native engine, without --reduce, can be saved")
    if not native and not isinstance(disk, bool):
        raise Mistake("only the search of the native engine goes on from disk")
    if not native or (given is None and disk is False):
        return None, None
    plain = Plain(instance)
    sizes = {name: plain.value(value) for name, value in instance.sizes.items()}
    about = {
        "spec": instance.model.name,
        "instance": instance.name,
        **sizes,
        "faults": ", ".join(report.faults(instance)) or "none",
        "symmetry": symmetry,
        "deadlocks": deadlock,
    }
    same = {"the text of the spec": hashlib.sha256(instance.model.source.whole.encode()).hexdigest()}
    version = import_module("spectrace").__version__
    if given is not None:
        folder = Folder(Path(given), resume is not None, about, same, version, shared=shared)
        return folder, (lambda: folder) if disk else None
    if isinstance(disk, bool):
        return None, lambda: replace(beside_the_cache(instance.model.name, about, same, version), resumable=not reduce)
    place = Folder(Path(disk), False, about, same, version, temporary=True, made=not Path(disk).exists(), resumable=not reduce)
    place.check_unused()
    place.hold()()  # lock and release, to fail now and not when memory is full
    place.remove()
    return None, lambda: place


def beside_the_cache(name: str, about: dict[str, Any], same: dict[str, str], version: str) -> Folder:
    """A new temporary folder beside the cache.  Also removes the folders that dead searches have left there."""
    from spectrace.checker.engines.native.checkpoint import Folder, Unusable

    around = _made([base / "spectrace" / "searches" for base in (cache.base(), Path(tempfile.gettempdir())) if base])
    for path in filter(_is_orphan, around.iterdir()):
        left = Folder(path, False, {}, {}, version, made=True)
        with suppress(Unusable, OSError):
            left.hold()()
            left.remove()
    path = Path(tempfile.mkdtemp(prefix=f"{name}-{os.getpid()}-", dir=around))
    spare = int(shutil.disk_usage(path).free * SPARE_DISK)
    return Folder(path, False, about, same, version, spare, temporary=True, made=True)


def _is_orphan(path: Path) -> bool:
    """Has the process that made this folder ended?  A new folder is not locked yet, so the lock alone cannot tell."""
    try:
        os.kill(int(path.name.split("-")[-2]), 0)
    except PermissionError:  # that of another user
        return False
    except (OSError, ValueError, IndexError, OverflowError):
        return True
    return False


def _made(folders: list[Path]) -> Path:
    """The first of these folders that can be written.  Raises OSError."""
    for folder in folders[:-1]:
        with suppress(OSError):
            folder.mkdir(parents=True, exist_ok=True)
            if os.access(folder, os.W_OK):
                return folder
    folders[-1].mkdir(parents=True, exist_ok=True)
    return folders[-1]


__all__ = ["beside_the_cache", "folders_of"]
