"""Finished levels of a search in a folder, so that a later search can resume from them.

Files: `states`, the rows, level by level; `parents`, the number of each row's parent; and
`checkpoint.json`, which records how much of both is valid, and their checksums. The first two are
append-only; the third is replaced atomically after they
have been synced. So however the search ends, the folder holds the last levels that were committed.
"""

from __future__ import annotations

import errno
import fcntl
import json
import os
import time
import zlib
from collections import deque
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.base.exits import system_error
from spectrace.base.files import flush, replace
from spectrace.engines.native.searching.checksums import (
    CheckpointError,
    checksum_of_json,
    damage_error,
    verify_file,
)
from spectrace.engines.native.searching.findings import SearchCounters
from spectrace.engines.native.searching.partition import Partition, Rows

# The formats of a checkpoint: states in the order found; sorted (levels.py); spread over several
# machines.
FORMAT = 4
SORTED = 5
SHARED = 6
FORMATS = (FORMAT, SORTED, SHARED)
# earlier formats, which differ in nothing else
WITHOUT_CHECKSUMS = {1: FORMAT, 2: SORTED, 3: SHARED}
NEW_SUFFIX = ".new"  # suffix of files that will replace those of a search with smaller capacities
FILES = (
    "checkpoint.json",
    "states",
    "parents",
    "states.new",
    "parents.new",
    "sorted",
    "index",
    "runs",
    "received",
    "lock",
)
# content of the file `lock`: shows that spectrace wrote the FILES in this folder
LOCK_CONTENT = b"spectrace\n"
FIRST_SAVE_SECONDS = 0.1  # seconds until the first levels are saved
CHUNK = 1 << 20  # states that are read, or renumbered, at once

Ids = NDArray[np.uint32]


@dataclass
class SavedLevels:
    """What a search needs to resume. ends: the number of states up to the end of each level.
    witnesses: for each predicate, the number of a state and its depth. The counters are those of
    `SearchCounters`.
    """

    ends: list[int] = field(default_factory=list)
    transitions: int = 0
    stats: list[int] = field(default_factory=list)
    cut: int = 0
    outside: int = 0
    witnesses: dict[int, tuple[int, int]] = field(default_factory=dict)
    checksums: dict[str, int] = field(default_factory=dict)  # of the valid part of each file

    @staticmethod
    def of(search: dict[str, Any]) -> SavedLevels:
        """The inverse of `vars`."""
        return SavedLevels(
            **{
                **search,
                "witnesses": {
                    which: (state, depth) for which, (state, depth) in search["witnesses"].items()
                },
            }
        )


@dataclass(frozen=True)
class SearchFolder:
    """Where a search saves its levels. resumes: the search starts from the levels that are there.

    about: the settings of the search, by name. same: hashes of inputs that are too long to show,
    such as the spec, by name. Both must be unchanged to resume. version: that of spectrace, for
    messages.
    """

    path: Path
    resumes: bool
    about: dict[str, Any]
    same: dict[str, str]
    version: str
    spare: int = 0  # bytes on the disk that are left free
    temporary: bool = False  # are the files removed when there is a verdict?
    made: bool = False  # is the folder itself removed, too?
    resumable: bool = True  # can a later search resume from it?
    shared: bool = False  # is the search distributed over several machines?
    # the sizes that the spec leaves out, as used for the stored states
    capacities: dict[str, int] = field(default_factory=dict)
    # it holds the same search with smaller capacities, which stays valid until the next commit
    replaces: bool = False

    @property
    def file(self) -> Path:
        return self.path / "checkpoint.json"

    def read(self, places: str) -> tuple[int, dict[str, Any]] | None:
        """The format and the data of the saved search; None if a new search begins. places: a hash
        of the state layout. Raises CheckpointError, OSError.
        """
        if self.replaces:
            return None
        if not self.resumes:
            self.check_unused()
            return None
        try:
            data = _read_manifest(self.file)
            version = WITHOUT_CHECKSUMS.get(data["format"], data["format"])
            about, known, search = (data[name] for name in ("about", "same", "search"))
            search["witnesses"] = {
                int(which): witness for which, witness in search["witnesses"].items()
            }
        except FileNotFoundError:
            begun = (self.path / "states").exists()
            hint = (
                "it ended before the first levels were saved"
                if begun
                else "--save FOLDER makes one"
            )
            raise CheckpointError(f"{self.path} holds no saved search", hint) from None
        except (ValueError, KeyError, TypeError, AttributeError):
            raise damage_error(self.file, "it cannot be read") from None
        if (version == SHARED) != self.shared:
            where = (
                ("one machine", "without --ray")
                if self.shared
                else ("several machines", "with --ray")
            )
            raise CheckpointError(
                f"{self.path} was saved by a search on {where[0]}", f"resume it {where[1]}"
            )
        for name in dict.fromkeys([*about, *self.about]):
            old = about.get(name)
            new = self.about.get(name)
            if old != new:
                raise CheckpointError(
                    f"{self.path} was saved with {_setting_text(name, old)}, "
                    f"and this search has {_setting_text(name, new)}"
                )
        for name, value in self._same(places).items():
            if known.get(name) != value:
                raise CheckpointError(
                    f"{name} has changed since {self.path} was saved",
                    f"spectrace {data.get('version')} saved it",
                )
        return version, search

    def check_unused(self) -> None:
        """Raises CheckpointError if there is a saved search."""
        if self.file.exists():
            hint = f"--resume {self.path} continues it; a new search needs another folder"
            raise CheckpointError(f"{self.path} holds a saved search", hint)

    def remove(self) -> None:
        """Removes the files of the search, and the folder if `made` is set."""
        with suppress(OSError):
            for name in FILES:
                (self.path / name).unlink(missing_ok=True)
            if self.made:
                self.path.rmdir()

    def hold(self) -> Callable[[], None]:
        """Keeps other searches out of the folder until the returned function is called.

        Raises CheckpointError, OSError.
        """
        if self.resumes and not self.path.exists():
            missing = FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), str(self.path))
            raise system_error(missing, f"there is no folder {self.path}")
        self.path.mkdir(parents=True, exist_ok=True)
        self._mark()
        file = os.open(self.path / "lock", os.O_RDWR | os.O_CREAT, 0o666)
        try:
            # the lock is released when the process ends
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            os.close(file)
            raise CheckpointError(f"another search uses {self.path}") from None
        except OSError:  # a file system without locks
            pass
        return partial(os.close, file)

    def _mark(self) -> None:
        """Marks the folder as belonging to a search.

        Raises OSError, or CheckpointError if a file of the user would be replaced.
        """
        lock = self.path / "lock"
        size = lock.stat().st_size if lock.is_file() else None
        if size == len(LOCK_CONTENT) and lock.read_bytes() == LOCK_CONTENT:
            return
        if self.resumes and not self.file.exists():
            raise CheckpointError(f"{self.path} holds no saved search", "--save FOLDER makes one")
        for name in ("lock",) if self.resumes else FILES:
            if os.path.lexists(self.path / name) and (name, size) != ("lock", 0):
                raise CheckpointError(
                    f"a search would replace {self.path / name}", "name a new or empty folder"
                )
        lock.write_bytes(LOCK_CONTENT)

    def write(self, version: int, places: str, search: dict[str, Any]) -> None:
        """Replaces checkpoint.json. Raises OSError."""
        data = {
            "format": version,
            "version": self.version,
            "about": self.about,
            "same": self._same(places),
            "search": search,
        }
        data["rooms"] = self.capacities
        replace(self.file, json.dumps({**data, "checksum": checksum_of_json(data)}))

    def _same(self, places: str) -> dict[str, str]:
        return {**self.same, "the way that states are stored": places}


def _read_manifest(file: Path) -> dict[str, Any]:
    """The content of checkpoint.json.

    Raises CheckpointError, OSError, and the errors of malformed data.
    """
    data: dict[str, Any] = json.loads(file.read_text(encoding="utf-8"))
    version = data["format"]
    if version not in FORMATS and version not in WITHOUT_CHECKSUMS:
        raise CheckpointError(
            f"{file} is in format {version}, which is unknown",
            f"spectrace {data.get('version')} can resume it",
        )
    if (version in FORMATS or "checksum" in data) and data["checksum"] != checksum_of_json(data):
        raise damage_error(file)
    return data


def lacks_checksums(path: Path) -> bool:
    """Is the search in this folder saved in a format without checksums?"""
    with suppress(CheckpointError, OSError, ValueError, LookupError, TypeError):
        return _read_manifest(path / "checkpoint.json")["format"] in WITHOUT_CHECKSUMS
    return False


def read_capacities(path: Path) -> dict[str, Any]:
    """The `rooms` of the search that is saved in a folder; empty if they cannot be read, which
    `Folder.read` reports.
    """
    with suppress(CheckpointError, OSError, ValueError, LookupError, TypeError):
        return dict(_read_manifest(path / "checkpoint.json")["rooms"])
    return {}


@dataclass(frozen=True)
class StateNumbering:
    """Maps the local numbers of one partition's states in the last level to their numbers in the
    checkpoint. The state with the local number `first` has the number `start`.

    listed: all the numbers, if they are not consecutive because a partition was split.
    """

    first: int
    start: int
    listed: Ids | None = None

    def of(self, state: int) -> int:
        return (
            self.start + state - self.first
            if self.listed is None
            else int(self.listed[state - self.first])
        )


class Checkpoint:
    """An open folder with finished levels. saved: its content when it was opened.

    A background thread writes while the search continues. Its errors are raised by the next call
    of `due`, `add` or `commit`.
    """

    def __init__(
        self, folder: SearchFolder, words: int, places: str, saved: SavedLevels | None = None
    ) -> None:
        self.folder = folder
        self.words = words
        self.places = places
        self.saved = saved
        # can a later search resume from here?
        self.committed = saved is not None or (folder.replaces and folder.file.exists())
        self.written = saved.ends[-1] if saved else 0
        self.witnesses = dict(saved.witnesses) if saved else {}
        self._numbers: list[StateNumbering] = []  # in each partition
        self._last = time.perf_counter()
        self._pause = FIRST_SAVE_SECONDS
        names = [
            folder.path / (name + NEW_SUFFIX * folder.replaces) for name in ("states", "parents")
        ]
        self._new = names if folder.replaces else []
        sizes = {"states": self.written * 8 * words, "parents": self.written * 4}
        self._checksums = dict.fromkeys(sizes, 0)
        if saved:
            self._checksums = {
                name: verify_file(folder.path / name, size, saved.checksums.get(name))
                for name, size in sizes.items()
            }
        self._files = [open(name, "r+b" if saved else "wb") for name in names]  # noqa: SIM115
        for file, size in zip(self._files, sizes.values(), strict=True):
            file.seek(size)
        self._writer = ThreadPoolExecutor(1)
        self._broken = False
        self._todo: deque[Future[None]] = deque()

    # -- reading

    def read(self, first: int, last: int) -> tuple[Rows, Ids]:
        """The saved states first..last-1, and their parents."""
        words = self.words
        path = self.folder.path
        rows = np.fromfile(
            path / "states", np.uint64, (last - first) * words, offset=8 * words * first
        )
        return rows.reshape(-1, words), np.fromfile(
            path / "parents", np.uint32, last - first, offset=4 * first
        )

    def levels(self) -> Iterator[Iterator[Rows]]:
        """The states of each saved level, in pieces."""
        for first, last in pairwise([0, *(self.saved.ends if self.saved else ())]):
            yield (self.read(at, min(at + CHUNK, last))[0] for at in range(first, last, CHUNK))

    def known(self) -> SearchCounters:
        """The counters and witnesses at the end of the last saved level."""
        s = self.saved or SavedLevels()
        witnesses = {
            which: ([int(w) for w in self.read(state, state + 1)[0][0]], at)
            for which, (state, at) in s.witnesses.items()
        }
        return SearchCounters(s.transitions, s.stats, s.cut, s.outside, witnesses)

    # -- writing

    def due(self) -> bool:
        """Is it time to save?"""
        self._raise_errors()
        return not self._todo and time.perf_counter() - self._last > self._pause

    def add(
        self, parts: list[Partition], ends: list[int], witnesses: dict[int, tuple[int, int]]
    ) -> None:
        """Writes the levels that are finished and not yet written.

        With several partitions call it at the end of each level.
        """
        if len(parts) == 1:
            new = slice(self.written, ends[-1])
            self._in_background(self._append, parts[0].rows()[new], parts[0].parent_ids()[new])
            self.written = ends[-1]
        else:
            numbers = []
            for part in parts:
                new = slice(part.source, part.end)
                # in chunks, to keep temporary arrays small
                for at in range(new.start, new.stop, CHUNK):
                    chunk = slice(at, min(at + CHUNK, new.stop))
                    self._in_background(
                        self._append_renumbered,
                        part.rows()[chunk],
                        part.parent_ids()[chunk],
                        self._numbers,
                    )
                numbers.append(StateNumbering(part.source, self.written))
                self.written += part.end - part.source
            self._numbers = numbers
        for which, (state, depth) in witnesses.items():
            # its state is in the level just written, or there is one partition
            if which not in self.witnesses:
                number = (
                    state
                    if len(parts) == 1
                    else self._numbers[state % len(parts)].of(state // len(parts))
                )
                self.witnesses = {**self.witnesses, which: (number, depth)}

    def take(
        self, pieces: Iterator[tuple[Rows, Ids]], witnesses: dict[int, tuple[int, int]]
    ) -> Iterator[tuple[Rows, Ids]]:
        """Writes the first levels piece by piece, and yields the pieces again.

        witnesses: those in these levels.
        """
        self.witnesses = dict(witnesses)
        for rows, parents in pieces:
            self._append(rows, parents)
            self.written += len(rows)
            yield rows, parents

    def renumber(self, new_ids: Ids, first: int, last: int, parts: int) -> None:
        """Records that the only partition was split into `parts`. new_ids: the new id of each
        state, by its old one. The latest level has the old ids first..last-1.
        """
        latest = new_ids[first:last]
        owners = latest % parts
        places = latest // parts
        self._numbers = []
        for me in range(parts):
            mine = np.flatnonzero(owners == me)
            self._numbers.append(
                StateNumbering(
                    int(places[mine[0]]) if len(mine) else 0, 0, (first + mine).astype(np.uint32)
                )
            )

    def _append_renumbered(self, rows: Rows, parents: Ids, numbers: list[StateNumbering]) -> None:
        """Like `_append`, but translates the ids of parents, which are in the previous level, to
        their saved numbers.
        """
        n = len(numbers)
        places = parents // np.uint32(n)
        owners = parents - places * np.uint32(n)
        renumbered = (
            places
            + np.array([(one.start - one.first) % (1 << 32) for one in numbers], np.uint32)[owners]
        )
        for me, one in enumerate(numbers):
            if one.listed is not None:
                mine = owners == me
                renumbered[mine] = one.listed[places[mine] - np.uint32(one.first)]
        self._append(rows, renumbered)

    def _append(self, rows: Rows, parents: Ids) -> None:
        for name, file, array in zip(self._checksums, self._files, (rows, parents), strict=True):
            data = np.ascontiguousarray(array).data
            file.write(data)
            self._checksums[name] = zlib.crc32(data, self._checksums[name])

    def commit(self, ends: list[int], known: SearchCounters) -> None:
        """Makes the written levels valid, with the counters at the end of the last one.

        Raises OSError.
        """
        saved = SavedLevels(
            list(ends), known.transitions, known.stats, known.cut, known.outside, self.witnesses
        )
        self._in_background(self._commit, saved)

    def _commit(self, saved: SavedLevels) -> None:
        began = time.perf_counter()
        for file in self._files:
            file.flush()
            flush(file.fileno())
        while self._new:
            self.committed = False
            self.folder.file.unlink(missing_ok=True)
            os.replace(name := self._new.pop(), name.with_suffix(""))
        saved.checksums = dict(self._checksums)
        self.folder.write(FORMAT, self.places, vars(saved))
        self.committed = True
        self._last = time.perf_counter()
        self._pause = max(FIRST_SAVE_SECONDS, self._last - began)

    def _in_background(self, work: Callable[..., None], *args: Any) -> None:
        self._raise_errors()
        self._todo.append(self._writer.submit(self._unless_broken, work, *args))

    def _unless_broken(self, work: Callable[..., None], *args: Any) -> None:
        """Skips all work after an error, since it would build on data that was not written."""
        if not self._broken:
            self._broken = True
            work(*args)
            self._broken = False

    def _raise_errors(self) -> None:
        while self._todo and self._todo[0].done():
            self._todo.popleft().result()

    def close(self) -> None:
        """Waits until everything is written."""
        self._writer.shutdown()
        for file in self._files:
            with suppress(OSError):  # data that could not be written was not committed either
                file.close()
        for name in self._new:
            name.unlink(missing_ok=True)


def _setting_text(name: str, value: Any) -> str:
    return f"{name} = {str(value).lower() if isinstance(value, bool) else value}"


__all__ = [
    "Checkpoint",
    "CheckpointError",
    "SavedLevels",
    "SearchFolder",
    "lacks_checksums",
    "read_capacities",
]
