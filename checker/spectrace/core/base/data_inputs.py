"""The data files and environment variables that a spec reads while it runs.

A saved result is valid only as long as they stay the same. Which they are may depend on the state,
so each is recorded when it is read: `{"the file log.json": hash}`. These names are stored.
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
    """Records a file that belongs to no model."""
    note_data({}, f"{FILE}{os.path.abspath(path)}")


@contextmanager
def record_data() -> Iterator[dict[str, str]]:
    """The inputs of all models that are evaluated in a block."""
    _recordings.append({})
    try:
        yield _recordings[-1]
    finally:
        _recordings.pop()


def find_changed_data(hashes: Mapping[str, str]) -> str | None:
    """The name of an input that is not as it was recorded."""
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
