"""Records the data files and environment variables that a spec reads while it runs.

A TLA+ module can read a log from a file, for example. A saved search, or a stored result of a
sweep, is valid only as long as these inputs stay the same. Which they are may depend on the state,
so each is recorded when it is read: `{"the file /work/log.json": hash}`. `find_changed_data`
compares such a record with the present inputs.

The names are stored with the results, so the texts below must not change.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

FILE = "the file "
VARIABLE = "the environment variable "
VARIABLE_NAMES = "the set of environment variables"

_recordings: list[dict[str, str]] = []


def note_data(hashes: dict[str, str], name: str) -> None:
    """Records an input that is about to be read. If it changes later, its first hash stays."""
    for each in (hashes, *_recordings):
        if name not in each:
            each[name] = _hash_data(name)


def note_file(path: str | Path) -> None:
    """Records a file that belongs to no model, for the enclosing `record_data` blocks."""
    note_data({}, f"{FILE}{os.path.abspath(path)}")


@contextmanager
def record_data() -> Iterator[dict[str, str]]:
    """Yields a dict that collects the hashes of all inputs that are read in the block."""
    _recordings.append({})
    try:
        yield _recordings[-1]
    finally:
        _recordings.pop()


def find_changed_data(hashes: Mapping[str, str]) -> str | None:
    """Returns the name of an input that has changed since it was recorded, or None."""
    return next((name for name, old in hashes.items() if _hash_data(name) != old), None)


def _hash_data(name: str) -> str:
    if name.startswith(FILE):
        path = Path(name.removeprefix(FILE))
        with suppress(OSError):
            if path.is_file():
                return hashlib.sha256(path.read_bytes()).hexdigest()
        return "unreadable" if os.path.exists(path) else "missing"
    variables = dict(os.environ)
    value = variables.get(name.removeprefix(VARIABLE))
    text = ascii(sorted(variables) if name == VARIABLE_NAMES else value)
    return hashlib.sha256(text.encode()).hexdigest()
