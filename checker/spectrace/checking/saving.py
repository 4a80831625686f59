"""Prepares the folders in which a search saves checkpoints or spills to disk.

Each records the spec and the settings, so that a different search cannot resume from it.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Mapping
from dataclasses import replace
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.base.errors import UsageError
from spectrace.report import text as report
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.model import Model

if TYPE_CHECKING:
    from spectrace.checking.options import SearchOptions
    from spectrace.engines.native.searching.checkpoint import SearchFolder

SPEC_HASH = "the text of the spec"  # a stored key


def find_saved_model(model: Model, folder: str | Path) -> Model | None:
    """The released version of a shipped spec, if the search in this folder was saved with it.

    States are only valid for the text that reached them, so the search must go on with that text.
    """
    from spectrace.engines.native.searching.checkpoint import read_input_hashes
    from spectrace.models.loading.released import RELEASES, find_released_text, load_released

    saved = read_input_hashes(Path(folder)).get(SPEC_HASH)
    if saved == _hash_text(model.source.whole):
        return None
    for release in RELEASES:
        text = find_released_text(model, release)
        if text is not None and saved == _hash_text(text):
            return load_released(model, release)
    return None


def _hash_text(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def prepare_folders(
    instance: Instance, options: SearchOptions
) -> tuple[SearchFolder | None, Callable[[], SearchFolder] | None]:
    """The checkpoint folder, and a function that returns the folder for spilling to disk.

    Each is None if it is not wanted. Raises UsageError, CheckpointError.
    """
    model = instance.model
    return open_folders(
        model.name, model.source.whole, lambda: _describe(instance, options), options
    )


def open_folders(
    name: str, text: str, describe: Callable[[], dict[str, Any]], options: SearchOptions
) -> tuple[SearchFolder | None, Callable[[], SearchFolder] | None]:
    """Like `prepare_folders`, for a spec with this name and text in any language.

    describe: returns the settings that must be the same to resume.
    """
    from spectrace.engines.native.searching.checkpoint import SearchFolder
    from spectrace.engines.native.searching.temporary import make_temporary_folder

    save = options.save
    resume = options.resume
    disk = options.disk
    native = options.engine != "python"
    saved_in = save if resume is None else resume
    if save is not None and resume is not None and Path(save) != Path(resume):
        raise UsageError(
            "--save and --resume name different folders", "--resume FOLDER also saves there"
        )
    if saved_in is not None and not isinstance(disk, bool) and Path(saved_in) != Path(disk):
        raise UsageError(
            "--disk names another folder",
            "a saved search continues on disk in its own folder",
        )
    if saved_in is not None and (options.reduce or not native):
        raise UsageError("only the search of the native engine, without --reduce, can be saved")
    if not native and not isinstance(disk, bool):
        raise UsageError("only the native engine can continue on disk")
    if not native or (saved_in is None and disk is False):
        return None, None
    must_match = {SPEC_HASH: _hash_text(text)}
    version = import_module("spectrace").__version__
    if saved_in is not None:
        folder = SearchFolder(
            Path(saved_in),
            resume is not None,
            describe(),
            must_match,
            version,
            shared=options.ray is not None,
        )
        return folder, (lambda: folder) if disk else None
    if isinstance(disk, bool):

        def make_folder() -> SearchFolder:
            folder = make_temporary_folder(name, describe(), must_match, version)
            return replace(folder, resumable=not options.reduce)

        return None, make_folder
    spill_folder = SearchFolder(
        Path(disk),
        False,
        describe(),
        must_match,
        version,
        temporary=True,
        owns_folder=not Path(disk).exists(),
        resumable=not options.reduce,
    )
    spill_folder.check_unused()
    spill_folder.hold()()  # lock and release, to fail now and not when memory is full
    spill_folder.remove()
    return None, lambda: spill_folder


def _describe(instance: Instance, options: SearchOptions) -> dict[str, Any]:
    """The settings that must be the same to resume. They are stored: keep their text."""
    from spectrace.report.trace import JsonEncoder  # slow to import, and rarely needed

    encoder = JsonEncoder(instance)
    sizes = {name: encoder.value(value) for name, value in instance.sizes.items()}
    names = {"spec": instance.model.name, "instance": instance.name}
    faults = ", ".join(report.format_faults(instance)) or "none"
    flags = {"faults": faults, "symmetry": options.symmetry, "deadlocks": options.deadlock}
    return join_settings(names, sizes, flags)


def join_settings(
    names: dict[str, str], sizes: Mapping[str, Any], flags: dict[str, Any]
) -> dict[str, Any]:
    """The stored settings. An entry that another of its name replaces is also stored as a flag."""
    lost = {f"--{name}": value for name, value in names.items() if name in sizes}
    lost |= {f"-D {name}": value for name, value in sizes.items() if name in flags}
    return {**names, **sizes, **flags, **lost}


__all__ = ["find_saved_model", "join_settings", "prepare_folders"]
