"""Prepares the folders in which a search saves checkpoints or spills to disk.

`--save` and `--resume` name a folder for checkpoints. A search that fills the memory *spills*: it
continues on disk, in that same folder if there is one, else in that of `--disk`, else in a
temporary one.

Each folder records the hash of the spec and the settings, so that a different search cannot resume
from it. A further search of the same check, as with `--all`, is saved in a subfolder.

No engine removes a folder from which a search can resume. `settle_folders` does, after the verdict.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.version import __version__
from spectrace.core.checking.options import KeptWork, SearchOptions

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.checkpoint import SearchFolder
    from spectrace.core.engines.results import Result

# The name of a file, its text without comments, and the numbers of its lines with code.
FileCode = tuple[str, str, list[int]]

SPEC_HASH = "the text of the spec"  # a key in saved searches, so it must not change
PURPOSE = "- the purpose"  # likewise, among the settings
FURTHER = "further-"  # begins the names of the subfolders
RESUMABLE_STOPS = (
    StopCause.STATES,
    StopCause.DEPTH,
    StopCause.MEMORY,
    StopCause.TIME,
    StopCause.DISK,
    StopCause.INTERRUPT,
)


def hash_text(text: str) -> str:
    import hashlib

    return hashlib.sha256(text.encode()).hexdigest()


def choose_start(options: SearchOptions) -> SearchOptions:
    """Makes `--save` continue the search in its folder, if there is one, and else begin it."""
    folder = options.save
    # The first search may have ended before it saved anything, while a further one has.
    if folder is None and options.resume and any(Path(options.resume).glob(f"{FURTHER}*")):
        folder = options.resume
    if folder is None or Path(options.resume or folder) != Path(folder):
        return options
    from spectrace.core.engines.native.searching.checkpoint import has_saved_search

    return replace(options, save=folder, resume=folder if has_saved_search(Path(folder)) else None)


def prepare_further_search(options: SearchOptions, purpose: str) -> SearchOptions:
    """Returns the options for another search of the same check, which is saved if the first is."""
    saved_in = options.save or options.resume
    options = replace(options, save=None, resume=None, purpose=purpose, kept=KeptWork())
    if saved_in is None:
        return options
    folder = Path(saved_in) / f"{FURTHER}{hash_text(purpose)[:16]}"
    # A temporary folder is gone after the first verdict.
    save = folder if folder.parent.exists() else None
    return choose_start(replace(options, save=save, disk=options.disk is not False))


def name_folder(folders: Iterable[SearchFolder], result: Result) -> None:
    """Makes the result of a stopped search say from which folder it can be resumed."""
    if result.saved_in or result.verdict != "unknown" or result.stopped_by not in RESUMABLE_STOPS:
        return
    if folder := next((x for x in folders if x.resumable and _has_work(x)), None):
        path = folder.path
        while PURPOSE in folder.settings and path.name.startswith(FURTHER):
            path = path.parent
        result.saved_in = str(path)
        remedy = f"--resume {path} continues the search"
        result.message = "; ".join(filter(None, [result.message, remedy]))


def _has_work(folder: SearchFolder) -> bool:
    return folder.has_levels or any(folder.path.glob(f"{FURTHER}*"))


def settle_folders(folders: list[SearchFolder], result: Result) -> None:
    """Removes the temporary folders at the end of a check, unless its result names one."""
    name_folder(folders, result)
    for folder in folders:
        if folder.temporary and not result.saved_in:
            folder.remove()


def open_folders(
    name: str,
    text: str,
    describe: Callable[[], dict[str, Any]],
    list_code: Callable[[], Iterable[FileCode]],
    options: SearchOptions,
    describe_source: Callable[[], dict[str, Any]] = dict,
) -> tuple[SearchFolder | None, Callable[[], SearchFolder] | None]:
    """Returns the checkpoint folder, and a function that returns the folder for spilling to disk.

    Each is None if it is not wanted. The second is a function since most searches never spill.

    name, text: the name and the whole text of the spec.
    describe: returns the settings that must be the same to resume.
    list_code: returns the code of each file of the spec.
    describe_source: returns the `source` of the manifest.

    Raises UsageError, CheckpointError.
    """
    from spectrace.core.engines.native.searching.checkpoint import SearchFolder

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
    must_match = {SPEC_HASH: hash_text(text)}

    def register(folder: SearchFolder) -> SearchFolder:
        code = [(Path(file).name, hash_text(code), lines) for file, code, lines in list_code()]
        options.kept.folders.append(replace(folder, code=code, source=describe_source()))
        return options.kept.folders[-1]

    # `--resume` finds a further search only below the folder of the first.
    is_resumable = not (options.reduce or options.purpose)
    if saved_in is not None:
        from spectrace.core.engines.native.searching.temporary import is_temporary

        # A search that resumes from a temporary folder removes it once there is a verdict.
        is_spilled = save is None and is_temporary(Path(saved_in))
        folder = SearchFolder(
            Path(saved_in),
            resume is not None,
            describe(),
            must_match,
            __version__,
            temporary=is_spilled,
            owns_folder=is_spilled,
            shared=options.ray is not None,
        )
        folder = register(folder)
        return folder, (lambda: folder) if disk else None
    if isinstance(disk, bool):
        parent = options.disk_parent

        def make_folder() -> SearchFolder:
            from spectrace.core.engines.native.searching.temporary import make_temporary_folder

            folder = make_temporary_folder(name, describe(), must_match, __version__, parent)
            return register(replace(folder, resumable=is_resumable))

        return None, make_folder
    spill_folder = SearchFolder(
        Path(disk),
        False,
        describe(),
        must_match,
        __version__,
        temporary=True,
        owns_folder=not Path(disk).exists(),
        resumable=is_resumable,
    )
    spill_folder.check_unused()
    spill_folder.hold()()  # lock and release, to fail now and not when memory is full
    spill_folder.remove()
    return None, lambda: register(spill_folder)


def join_settings(
    names: dict[str, str], sizes: Mapping[str, Any], options: SearchOptions, **more: str
) -> dict[str, Any]:
    """Merges the settings that must be the same to resume into one dict.

    The keys are stored on disk, so their text must not change. A size may have the name of another
    setting, such as `symmetry`. The entry that would be overwritten is then also stored under its
    flag, as `-D symmetry`.
    """
    flags = {**more, "symmetry": options.symmetry, "deadlocks": options.deadlock}
    lost = {f"--{name}": value for name, value in names.items() if name in sizes}
    lost |= {f"-D {name}": value for name, value in sizes.items() if name in flags}
    purpose = {PURPOSE: options.purpose} if options.purpose else {}
    return {**names, **sizes, **flags, **lost, **purpose}
