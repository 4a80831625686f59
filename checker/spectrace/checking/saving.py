"""The folders in which a search saves checkpoints or spills to disk, with the fingerprint that
keeps a different search from resuming them.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from dataclasses import replace
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.base.errors import UsageError
from spectrace.core.typed.instance import Instance
from spectrace.report import text as report

if TYPE_CHECKING:
    from spectrace.checking.options import SearchOptions
    from spectrace.engines.native.searching.checkpoint import SearchFolder


def prepare_folders(
    instance: Instance, options: SearchOptions
) -> tuple[SearchFolder | None, Callable[[], SearchFolder] | None]:
    """The checkpoint folder, and a function that returns the folder for spilling to disk. Each is
    None if it is not wanted.

    Raises UsageError, CheckpointError.
    """
    from spectrace.engines.native.searching.checkpoint import SearchFolder
    from spectrace.engines.native.searching.temporary import make_temporary_folder

    save = options.save
    resume = options.resume
    disk = options.disk
    native = options.engine == "native"
    given = save if resume is None else resume
    if save is not None and resume is not None and Path(save) != Path(resume):
        raise UsageError(
            "--save and --resume name different folders", "--resume FOLDER also saves there"
        )
    if given is not None and not isinstance(disk, bool) and Path(given) != Path(disk):
        raise UsageError(
            "--disk names another folder",
            "a saved search continues on disk in its own folder",
        )
    if given is not None and (options.reduce or not native):
        raise UsageError("only the search of the native engine, without --reduce, can be saved")
    if not native and not isinstance(disk, bool):
        raise UsageError("only the native engine can continue on disk")
    if not native or (given is None and disk is False):
        return None, None
    must_match = {
        "the text of the spec": hashlib.sha256(instance.model.source.whole.encode()).hexdigest()
    }
    version = import_module("spectrace").__version__
    if given is not None:
        folder = SearchFolder(
            Path(given),
            resume is not None,
            _describe(instance, options),
            must_match,
            version,
            shared=options.ray is not None,
        )
        return folder, (lambda: folder) if disk else None
    if isinstance(disk, bool):
        return None, lambda: replace(
            make_temporary_folder(
                instance.model.name, _describe(instance, options), must_match, version
            ),
            resumable=not options.reduce,
        )
    place = SearchFolder(
        Path(disk),
        False,
        _describe(instance, options),
        must_match,
        version,
        temporary=True,
        made=not Path(disk).exists(),
        resumable=not options.reduce,
    )
    place.check_unused()
    place.hold()()  # lock and release, to fail now and not when memory is full
    place.remove()
    return None, lambda: place


def _describe(instance: Instance, options: SearchOptions) -> dict[str, Any]:
    """The settings that must be the same to resume. They are stored: keep their text."""
    from spectrace.report.trace import JsonEncoder  # slow to import, and rarely needed

    plain = JsonEncoder(instance)
    sizes = {name: plain.value(value) for name, value in instance.sizes.items()}
    return {
        "spec": instance.model.name,
        "instance": instance.name,
        **sizes,
        "faults": ", ".join(report.format_faults(instance)) or "none",
        "symmetry": options.symmetry,
        "deadlocks": options.deadlock,
    }


__all__ = ["prepare_folders"]
