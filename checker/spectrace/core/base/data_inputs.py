"""Records the data files and environment variables that a spec reads while it runs.

A TLA+ module can read a log from a file, for example. A saved search, or a stored result of a
sweep, is valid only as long as these inputs stay the same. Which they are may depend on the state,
so each is recorded when it is read: `{"the file log.json": hash}`. `find_changed_data` compares
such a record with the present inputs. A relative path stays relative, so that the record of a
copied folder speaks of the files in the copy.

The names are stored with the results, so the texts below must not change.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

from spectrace.core.base.spec_files import shipped_folder

FILE = "the file "
VARIABLE = "the environment variable "
VARIABLE_NAMES = "the set of environment variables"
# `mcp` sets this for its commands and their workers: what a spec may see, as `NAME=NAME=…`
VISIBLE_VARIABLE = "_SPECTRACE_VISIBLE"

_recordings: list[dict[str, str]] = []
_folders: list[Path] = []  # of the enclosing `record_data` blocks


def read_environment() -> Mapping[str, str]:
    """The environment variables that a spec may see."""
    if (names := os.environ.get(VISIBLE_VARIABLE)) is None:
        return os.environ
    return {name: os.environ[name] for name in names.split("=") if name in os.environ}


def note_data(hashes: dict[str, str], name: str) -> None:
    """Records an input that is about to be read. If it changes later, its first hash stays."""
    for each in (hashes, *_recordings):
        if name not in each:
            each[name] = _hash_data(name)


def note_file(path: str | Path, written: str | None = None) -> None:
    """Records a file that belongs to no model, for the enclosing `record_data` block.

    written: the path from which `locate_data` has found it, if it has.
    """
    if not _folders:
        return
    name = os.path.join(os.path.realpath(Path(path).parent), Path(path).name)
    is_fixed = os.path.isabs(path) and not _folders[-1].is_absolute()
    if not is_fixed and shipped_folder() not in Path(name).parents:
        with suppress(ValueError):  # it is on another drive
            name = os.path.relpath(name, os.path.realpath(_folders[-1]))
    note_data({}, f"{FILE}{written or name}")


def locate_data(path: str, folder: str | Path | None = None) -> str:
    """A path below the folder, by default that of `record_data`, if it exists there."""
    folder = _folders[-1] if folder is None and _folders else folder
    below = Path(folder or "", path)
    return str(below) if path and os.path.exists(below) else path


@contextmanager
def record_data(folder: str | Path = "") -> Iterator[dict[str, str]]:
    """Yields a dict that collects the hashes of all inputs that are read in the block.

    folder: where relative paths are looked up before the working directory.
    """
    _recordings.append({})
    _folders.append(Path(folder))
    try:
        yield _recordings[-1]
    finally:
        _recordings.pop()
        _folders.pop()


def find_changed_data(hashes: Mapping[str, str], folder: str | Path = "") -> str | None:
    """Returns the name of an input that has changed since it was recorded, or None."""
    return next((name for name, old in hashes.items() if _hash_data(name, folder) != old), None)


def _hash_data(name: str, folder: str | Path | None = None) -> str:
    if name.startswith(FILE):
        path = Path(locate_data(name.removeprefix(FILE), folder))
        with suppress(OSError):
            if path.is_file():
                return hashlib.sha256(path.read_bytes()).hexdigest()
        return "unreadable" if os.path.exists(path) else "missing"
    variables = read_environment()
    value = variables.get(name.removeprefix(VARIABLE))
    text = ascii(sorted(variables) if name == VARIABLE_NAMES else value)
    return hashlib.sha256(text.encode()).hexdigest()
