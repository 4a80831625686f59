"""Copies the checkpoints of a distributed search into a folder that every machine can access.

Each machine stores a *share* of the states, level by level, on its local disk. With `--save`, it
copies the new data after each checkpoint; the files only grow, so that is their ends. The search
thus survives the loss of a machine, and can be resumed later. With a different number of machines,
each state may have another owner, so every new share picks its states from all the old copies.

The second of three shares has the subfolder `1-of-3`.
"""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from spectrace.core.base.files import replace
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.levels import DiskLevels
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.system.files import flush
from spectrace.distributed.share import reopen_levels, split_by_owner

MANIFEST = "checkpoint.json"  # records how much of the append-only files is valid
SORTED_FILES = ("sorted", "index", MANIFEST)  # the files of a share of a `.spec` search
RECORD_FILES = ("records", "links")  # what a share of a TLA+ search has instead
BLOCKS_PER_READ = 512  # blocks that are read at once


class ShareCopy:
    """The copy of share `me` out of `owners`, in a subfolder of `folder`."""

    def __init__(
        self, folder: Path, me: int, owners: int, names: tuple[str, ...] = SORTED_FILES
    ) -> None:
        self._names = names
        self.path = folder / f"{me}-of-{owners}"
        # For each file that only grows, the number of its bytes that the copy has.
        self._copied = {name: 0 for name in names if name != MANIFEST}

    def update(self, source: Path) -> None:
        """Copies what was added to the files in `source` since the last call. Raises OSError."""
        self.path.mkdir(parents=True, exist_ok=True)
        for name, done in self._copied.items():
            target = os.open(self.path / name, os.O_WRONLY | os.O_CREAT, 0o666)
            with open(source / name, "rb") as old, open(target, "wb") as new:
                old.seek(done)
                new.seek(done)
                shutil.copyfileobj(old, new, 1 << 20)
                self._copied[name] = new.tell()
                new.flush()
                flush(new.fileno())
        # The manifest comes last, so that it never describes data that the copy lacks.
        if MANIFEST in self._names:
            replace(self.path / MANIFEST, (source / MANIFEST).read_bytes())

    def verify(self, words: int, layout_hash: str, count: int) -> None:
        """Checks the first `count` levels of the copy, and raises CheckpointError for damage.

        words: the size of a state. layout_hash: identifies how states are encoded.
        """
        reopen_levels(_saved_folder(self.path), words, layout_hash, count).close()

    def fetch(self, target: Path) -> None:
        """Copies all files to `target`. Raises OSError."""
        for name in self._names:
            shutil.copyfile(self.path / name, target / name)


def repartition(
    folder: Path, old_owners: int, words: int, layout_hash: str, count: int, me: int, owners: int
) -> Iterator[Iterator[Rows]]:
    """For each of the first `count` levels, the states that belong to share `me` of `owners`.

    They are read from the copies that `old_owners` shares saved. Raises CheckpointError, OSError.
    """
    old = [
        reopen_levels(_saved_folder(folder / f"{k}-of-{old_owners}"), words, layout_hash, count)
        for k in range(old_owners)
    ]
    try:
        for level in range(count):
            yield _owned_rows(old, level, me, owners)
    finally:
        for levels in old:
            levels.close()


def _saved_folder(path: Path) -> SearchFolder:
    """Returns a folder to resume from, with no settings that would have to match."""
    return SearchFolder(path, True, {}, {}, "")


def _owned_rows(old: list[DiskLevels], level: int, me: int, owners: int) -> Iterator[Rows]:
    for levels in old:
        index = levels.level(level)
        for i in range(0, len(index), BLOCKS_PER_READ):
            rows = levels.file.rows(index[i : i + BLOCKS_PER_READ])
            yield split_by_owner(rows, owners)[me].copy()


def remove_stale_copies(folder: Path, owners: int | None = None) -> None:
    """Removes all copies except those made for `owners` shares."""
    for path in folder.glob("*-of-*"):
        if (match := re.fullmatch(r"\d+-of-(\d+)", path.name)) and int(match[1]) != owners:
            with suppress(OSError):  # a folder that also holds the user's files stays
                for name in (*reversed(SORTED_FILES), *RECORD_FILES):
                    (path / name).unlink(missing_ok=True)
                path.rmdir()
