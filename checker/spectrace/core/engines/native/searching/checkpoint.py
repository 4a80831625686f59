"""Saves the finished levels of a breadth-first search in a folder, for `--save` and `--resume`.

`SearchFolder` locks the folder, and refuses to resume if the spec or a setting has changed. All
kinds of search use it. `Checkpoint` writes the states of a search in memory.

The files are `states`, the *rows* (states packed into words), level by level; `parents`, the number
of each row's parent; and `checkpoint.json`, the *manifest*, which records how much of both is
valid, and their checksums. The first two are append-only; the third is replaced atomically after
they have been synced. So however the search ends, the folder holds the last levels that were
committed.

A *capacity* is the room that a row has for something without a fixed bound, such as the length of a
list. When one grows, the layout of all rows changes, and the search goes on in the subfolder
REPLACEMENT. Its checkpoint counts as soon as it has as many levels as the old one, and only then
are the old files removed. Its files move up when the search ends or, after a crash, when the folder
is next used.

Besides `format`, the `version` of spectrace and its own `checksum`, the manifest has these keys:

    about    the settings, by name
    same     the hashes that must be unchanged: those of the inputs, and of the layout of rows
    search   the progress: `SavedLevels` for a search in memory. A sorted search (levels.py) lists
             its levels in `sizes` instead of `ends`
    rooms    the capacities
    code     for each input file: its name, a hash without its comments, and its lines with code
    source   for a `.spec` file, its `text`, and its name if it is `shipped`

`_upgrade` gives the manifest of an earlier format these keys, too.

A *witness* is the first state that was found to satisfy a reachability goal.
"""

from __future__ import annotations

import errno
import json
import os
import zlib
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import field
from functools import partial
from itertools import pairwise, zip_longest
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.exits import system_error
from spectrace.core.base.fast_dataclass import dataclass, strict_dataclass
from spectrace.core.base.files import exists, replace
from spectrace.core.base.threads import start_pool
from spectrace.core.engines.native.searching.checksums import CheckpointError as CheckpointError
from spectrace.core.engines.native.searching.checksums import (
    LayoutChanged,
    checksum_of_json,
    damage_error,
    verify_file,
)
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.files import flush, lock_file, move, open_descriptor

if TYPE_CHECKING:
    from concurrent.futures import Future

# The formats of a checkpoint: states in the order found; sorted (levels.py); spread over several
# machines; with their values (../tla/levels.py).
FORMAT = 4
SORTED = 5
SHARED = 6
SERIALISED = 7
FORMATS = (FORMAT, SORTED, SHARED, SERIALISED)
# Earlier formats, which differ from the current ones only in lacking checksums.
WITHOUT_CHECKSUMS = {1: FORMAT, 2: SORTED, 3: SHARED}
REPLACEMENT = "checkpoint.wider"
TEXT_HASH = "- the hash of"  # begins the name of a setting that is the hash of an input
# The files that any kind of search may write. The manifest must be first, for `_remove_replaced`.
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
    "values",
    "records",
    "links",
    "dictionary",
    "keys",
    "hashes",
    "hashes.new",
    "lock",
)
# content of the file `lock`: shows that spectrace wrote the FILES in this folder
LOCK_CONTENT = b"spectrace\n"
LAYOUT = "the way that states are stored"  # a key in the manifest
OTHER_SEARCH = "undo that, or start the search again in a new folder"
NO_SEARCH = "--save FOLDER starts one, and continues it when you repeat the command"
FIRST_SAVE_SECONDS = 0.1  # seconds until the first levels are saved
CHUNK = 1 << 20  # states that are read at once
UNREADABLE = (CheckpointError, OSError, ValueError, LookupError, TypeError)

Ids = NDArray[np.uint32]


@dataclass
class SavedLevels:
    """What a search needs to resume. The field names are stored; see also `SearchCounters`."""

    ends: list[int] = field(default_factory=list)
    """The number of states up to the end of each level."""
    transitions: int = 0
    stats: list[int] = field(default_factory=list)
    """The number of transitions of each action."""
    cut: int = 0
    """The transitions that the spec's constraint has excluded."""
    outside: int = 0
    """The initial states that it has excluded."""
    witnesses: dict[int, tuple[int, int]] = field(default_factory=dict)
    """For each goal that was reached, the number of the first such state, and its depth."""
    checksums: dict[str, int] = field(default_factory=dict)
    """The checksum of the valid part of each file."""

    @staticmethod
    def of(search: dict[str, Any]) -> SavedLevels:
        """The inverse of `vars`."""
        witnesses = {which: (state, depth) for which, (state, depth) in search["witnesses"].items()}
        return SavedLevels(**{**search, "witnesses": witnesses})


@strict_dataclass(frozen=True)
class SearchFolder:
    """The folder in which a search saves its levels."""

    path: Path
    resumes: bool
    """Does the search start from the levels that are there?"""
    settings: dict[str, Any]
    """The settings of the search, by name. They must be unchanged to resume."""
    input_hashes: dict[str, str]
    """Likewise, hashes of the inputs that are too long to show, such as the spec."""
    version: str
    """The version of spectrace, for messages."""
    spare: int = 0
    """The bytes to leave free on the disk."""
    temporary: bool = False
    """Are the files removed when there is a verdict?"""
    owns_folder: bool = False
    """Is the folder itself removed with them?"""
    resumable: bool = True
    """Can a later search resume from it?"""
    shared: bool = False
    """Is the search distributed over several machines?"""
    capacities: dict[str, int] = field(default_factory=dict)
    """The capacities with which the states are stored."""
    replaces: SearchFolder | None = None
    """The folder above it, which holds this search with smaller capacities."""
    code: list[tuple[str, str, list[int]]] = field(default_factory=list)
    """As in the manifest. If only comments have changed, `input_hashes` need not match."""
    source: dict[str, Any] = field(default_factory=dict)
    """As in the manifest."""

    @property
    def file(self) -> Path:
        return self.path / "checkpoint.json"

    @property
    def has_levels(self) -> bool:
        return has_saved_search(self.path)

    def read(self, layout_hash: str) -> tuple[int, dict[str, Any]] | None:
        """Returns the format and the manifest's `search` entry; None if a new search begins.

        `layout_hash` identifies how this search packs states into rows. Raises CheckpointError if
        the folder does not fit this search, and OSError.
        """
        if not self.resumes:
            self.check_unused()
            return None
        try:
            data = _read_manifest(self.file)
            version = data["format"]
            settings = data["about"]
            saved_hashes = data["same"]
            pairs = zip_longest(data["code"], self.code, fillvalue=("", ""))
            edited = [new[0] or old[0] for old, new in pairs if old[1] != new[1]]
            search = data["search"]
            search["witnesses"] = {
                int(which): witness for which, witness in search["witnesses"].items()
            }
        except FileNotFoundError:
            hint = NO_SEARCH
            if (self.path / "states").exists():
                hint = "it ended before the first levels were saved"
            raise CheckpointError(f"{self.path} holds no saved search", hint) from None
        except ValueError, KeyError, TypeError, AttributeError:
            raise damage_error(self.file, "it cannot be read") from None
        if (version == SHARED) != self.shared:
            machines = "one machine" if self.shared else "several machines"
            hint = "resume it without --ray" if self.shared else "resume it with --ray"
            raise CheckpointError(f"{self.path} was saved by a search on {machines}", hint)
        # With the same code, the hashes of whole texts do not count.
        if self.code and not edited:
            saved_hashes |= self.input_hashes
            settings |= {key: x for key, x in self.settings.items() if key.startswith(TEXT_HASH)}
        # If an input was edited, only the saved settings are compared: a parameter that the edit
        # has added is no setting that the user could restore. The next loop then reports the edit.
        is_edited = not self.input_hashes.items() <= saved_hashes.items()
        for name in settings if is_edited else dict.fromkeys([*settings, *self.settings]):
            old = settings.get(name)
            new = self.settings.get(name)
            # A setting whose name begins with "-" is optional in a manifest.
            if old != new and (name in settings or not name.startswith("-")):
                raise CheckpointError(
                    f"{self.path} was saved with {_format_setting(name, old)}, "
                    f"and this search has {_format_setting(name, new)}",
                    OTHER_SEARCH,
                )
        for name, value in self._all_hashes(layout_hash).items():
            if saved_hashes.get(name) != value:
                hint = f"spectrace {data.get('version')} saved it"
                if name in self.input_hashes and edited and data["code"]:
                    name, hint = edited[0], OTHER_SEARCH
                error = LayoutChanged if name == LAYOUT else CheckpointError
                raise error(f"{name} has changed since {self.path} was saved", hint)
        return version, search

    def check_unused(self) -> None:
        """Raises CheckpointError if there is a saved search."""
        if self.has_levels:
            hint = f"--resume {self.path} continues it; a new search needs another folder"
            raise CheckpointError(f"{self.path} holds a saved search", hint)

    def remove(self) -> None:
        """Removes the files of the search, and the folder if `owns_folder` is set."""
        import shutil

        shutil.rmtree(self.path / REPLACEMENT, ignore_errors=True)
        with suppress(OSError):
            for name in FILES:
                (self.path / name).unlink(missing_ok=True)
            if self.owns_folder:
                self.path.rmdir()

    def hold(self) -> Callable[[], None]:
        """Keeps other searches out of the folder until the returned function is called.

        Raises CheckpointError, OSError.
        """
        if self.replaces:
            # This is the subfolder REPLACEMENT, so the folder above is locked. On release, the
            # stack unwinds: the replacement is moved up or dropped, and then the lock is freed. If
            # the move fails, the next search that uses the folder completes it.
            with ExitStack() as held:
                held.callback(self.replaces.hold())
                self.path.mkdir()
                held.enter_context(suppress(OSError))
                held.callback(_settle_replacement, self.replaces.path)
                return held.pop_all().close
        if self.resumes and not exists(self.path):
            missing = FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), str(self.path))
            raise system_error(missing, f"there is no folder {self.path}")
        self.path.mkdir(parents=True, exist_ok=True)
        self._mark()
        file = open_descriptor(self.path / "lock", os.O_RDWR | os.O_CREAT)
        try:
            lock_file(file, wait=False)
        except BlockingIOError:
            os.close(file)
            raise CheckpointError(f"another search uses {self.path}") from None
        except OSError:  # a file system without locks
            pass
        try:
            _settle_replacement(self.path)
        except OSError:
            os.close(file)
            raise
        return partial(self._release, file)

    def _release(self, lock: int) -> None:
        os.close(lock)
        if self.owns_folder:  # if it is empty: Windows may keep a removed lock while it is open
            with suppress(OSError):
                self.path.rmdir()

    def _mark(self) -> None:
        """Marks the folder as belonging to a search.

        Raises OSError, or CheckpointError if a file of the user would be replaced.
        """
        lock = self.path / "lock"
        size = lock.stat().st_size if lock.is_file() else None
        if size == len(LOCK_CONTENT) and lock.read_bytes() == LOCK_CONTENT:
            return
        if self.resumes and not exists(self.file):
            raise CheckpointError(f"{self.path} holds no saved search", NO_SEARCH)
        # Without the mark, an existing file of one of these names is the user's. The exceptions are
        # an empty `lock`, and the files of the search that is being resumed.
        for name in ("lock",) if self.resumes else FILES:
            if os.path.lexists(self.path / name) and (name, size) != ("lock", 0):
                raise CheckpointError(
                    f"a search would replace {self.path / name}", "name a new or empty folder"
                )
        lock.write_bytes(LOCK_CONTENT)

    def write(self, version: int, layout_hash: str, search: dict[str, Any]) -> None:
        """Replaces checkpoint.json, with `version` as its format. Raises OSError.

        In the subfolder REPLACEMENT, this also removes the old search once it has been caught up
        with.
        """
        data = {
            "format": version,
            "version": self.version,
            "about": self.settings,
            "same": self._all_hashes(layout_hash),
            "search": search,
            "rooms": self.capacities,
            "code": self.code,
            "source": self.source,
        }
        replace(self.file, json.dumps({**data, "checksum": checksum_of_json(data)}))
        if self.replaces and _is_replaced(self.replaces.path):
            _remove_replaced(self.replaces.path)

    def _all_hashes(self, layout_hash: str) -> dict[str, str]:
        return {**self.input_hashes, LAYOUT: layout_hash}


def _count_levels(path: Path) -> int:
    """Returns the number of levels that are saved in a folder; 0 if its manifest is unreadable."""
    with suppress(*UNREADABLE):
        search = _read_manifest(path / "checkpoint.json")["search"]
        return len(search["sizes"] if "sizes" in search else search["ends"])
    return 0


def _is_replaced(path: Path) -> bool:
    """Has the search in the subfolder REPLACEMENT saved at least as many levels as the old one?"""
    levels = 0 if (path / REPLACEMENT).is_symlink() else _count_levels(path / REPLACEMENT)
    return levels > 0 and levels >= _count_levels(path)


def _find_manifest(path: Path) -> Path:
    return (path / REPLACEMENT if _is_replaced(path) else path) / "checkpoint.json"


def _remove_replaced(path: Path) -> None:
    """Removes the files of a search that its replacement has overtaken.

    The manifest goes last: once it is gone, the files here may be those of the replacement.
    """
    if (path / "checkpoint.json").exists():
        for name in reversed(FILES):
            if name != "lock":
                (path / name).unlink(missing_ok=True)


def _settle_replacement(path: Path) -> None:
    """Moves the replacement up, or drops it if it has fewer levels. A crash here loses nothing."""
    import shutil

    replacement = path / REPLACEMENT
    if _is_replaced(path):
        _remove_replaced(path)
        # The manifest moves last: until then, the next search still finds it here and moves the
        # rest.
        for entry in sorted(replacement.iterdir(), key=lambda x: x.name == "checkpoint.json"):
            if entry.match("[0-9]*-of-[0-9]*"):  # the share of one machine
                shutil.rmtree(path / entry.name, ignore_errors=True)
            elif entry.name not in FILES:
                continue
            move(entry, path / entry.name)
    shutil.rmtree(replacement, ignore_errors=True)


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
    return _upgrade(data)


def _upgrade(manifest: dict[str, Any]) -> dict[str, Any]:
    """A manifest of any format in the present one, and whether it is `unverified` by checksums."""
    version = manifest["format"]
    present = WITHOUT_CHECKSUMS.get(version, version)
    return {
        "code": [],
        "source": {},
        **manifest,
        "format": present,
        "unverified": version != present,
    }


def _peek(path: Path, key: str) -> Any:
    """An entry of the manifest in a folder. None after an error; `SearchFolder.read` reports it."""
    with suppress(*UNREADABLE):
        return _read_manifest(_find_manifest(path))[key]
    return None


def has_saved_search(path: Path) -> bool:
    return exists(_find_manifest(path))


def lacks_checksums(path: Path) -> bool:
    """Is the search in this folder saved in a format without checksums?"""
    return bool(_peek(path, "unverified"))


def read_input_hashes(path: Path) -> dict[str, str]:
    """The hashes of the inputs of the search that is saved in a folder; empty if unreadable."""
    hashes = _peek(path, "same")
    return hashes if isinstance(hashes, dict) else {}


def list_shipped_text(path: Path, name: str) -> list[tuple[str, str]]:
    """The release and the text of the search in a folder, if that is of this shipped spec."""
    with suppress(*UNREADABLE):
        if (source := _peek(path, "source"))["shipped"] == name:
            return [(str(_peek(path, "version")), str(source["text"]))]
    return []


def read_code_lines(path: Path) -> dict[str, list[int]]:
    """By the name of each input file, its lines with code when the search was saved."""
    with suppress(*UNREADABLE):
        return {name: lines for name, _, lines in _peek(path, "code")}
    return {}


def read_capacities(path: Path) -> dict[str, Any]:
    """The capacities of the search that is saved in a folder; empty if unreadable."""
    capacities = _peek(path, "rooms")
    return capacities if isinstance(capacities, dict) else {}


class Checkpoint:
    """An open folder with finished levels. `saved` is its content when it was opened.

    `add` writes levels, and `commit` makes them valid. A background thread does that while the
    search continues. Its errors are raised by the next call of `due`, `add` or `commit`.

    States are numbered in the order of the files. A row has `words` words of 8 bytes, and a parent
    has 4 bytes. Anything beyond the committed rows is overwritten when the search resumes. The
    thread reads rows from the search's own memory, so those from `copied` to `written` must stay
    there.
    """

    def __init__(
        self, folder: SearchFolder, words: int, layout_hash: str, saved: SavedLevels | None = None
    ) -> None:
        self.folder = folder
        self.words = words
        self.layout_hash = layout_hash
        self.saved = saved
        # can a later search resume from here?
        self.committed = saved is not None
        self.written = saved.ends[-1] if saved else 0  # the rows that are saved or handed over
        self.witnesses = dict(saved.witnesses) if saved else {}
        self.copied = self.written  # the rows that the background thread no longer needs
        self._last = perf_counter()
        self._pause = FIRST_SAVE_SECONDS
        names = [folder.path / "states", folder.path / "parents"]
        sizes = {"states": self.written * 8 * words, "parents": self.written * 4}
        self._checksums = dict.fromkeys(sizes, 0)
        if saved:
            self._checksums = {
                name: verify_file(folder.path / name, size, saved.checksums.get(name))
                for name, size in sizes.items()
            }
        mode = "r+b" if saved else "wb"
        self._files = [open(name, mode, opener=open_descriptor) for name in names]  # noqa: SIM115
        for file, size in zip(self._files, sizes.values(), strict=True):
            file.seek(size)
        self._writer = start_pool(1)
        self._broken = False
        self._pending: deque[Future[None]] = deque()

    # -- reading

    def read(self, first: int, last: int) -> tuple[Rows, Ids]:
        """The saved states first..last-1, and their parents."""
        words = self.words
        path = self.folder.path
        rows = np.fromfile(
            path / "states", np.uint64, (last - first) * words, offset=8 * words * first
        )
        parents = np.fromfile(path / "parents", np.uint32, last - first, offset=4 * first)
        return rows.reshape(-1, words), parents

    def levels(self) -> Iterator[Iterator[Rows]]:
        """The states of each saved level, in pieces."""
        for first, last in pairwise([0, *(self.saved.ends if self.saved else ())]):
            yield (self.read(at, min(at + CHUNK, last))[0] for at in range(first, last, CHUNK))

    def counters(self) -> SearchCounters:
        """The counters and witnesses at the end of the last saved level."""
        saved = self.saved or SavedLevels()
        witnesses = {
            which: (self.read(state, state + 1)[0][0].tolist(), at)
            for which, (state, at) in saved.witnesses.items()
        }
        return SearchCounters(saved.transitions, saved.stats, saved.cut, saved.outside, witnesses)

    # -- writing

    def is_writing(self) -> bool:
        self._raise_errors()
        return bool(self._pending)

    def due(self) -> bool:
        """Is it time to save?"""
        return not self.is_writing() and perf_counter() - self._last > self._pause

    def add(self, part: Partition, end: int, witnesses: dict[int, tuple[int, int]]) -> None:
        """Starts to write the rows of `part`, the search's store of states, that are not yet
        written.

        `end` is the number of states up to the end of the last level to save. `witnesses` has the
        form of `SavedLevels.witnesses`, and is stored by the next `commit`.
        """
        pieces = part.arena.read_pieces(range(self.written, end))
        self._in_background(self._append_pieces, pieces, part.parent_ids())
        self.written = end
        self.witnesses = dict(witnesses)

    def _append_pieces(self, pieces: Iterator[Rows], all_parents: Ids) -> None:
        for rows in pieces:
            self._append(rows, all_parents[self.copied :][: len(rows)])

    def take(
        self, pieces: Iterator[tuple[Rows, Ids]], witnesses: dict[int, tuple[int, int]]
    ) -> Iterator[tuple[Rows, Ids]]:
        """Writes the levels that are carried over from an earlier search, while the new one loads
        them.

        Each piece is some rows and their parents. It is written at once, not in the background, and
        then yielded again. `witnesses` are those in these levels.
        """
        self.witnesses = dict(witnesses)
        for rows, parents in pieces:
            self._append(rows, parents)
            self.written += len(rows)
            yield rows, parents

    def _append(self, rows: Rows, parents: Ids) -> None:
        for name, file, array in zip(self._checksums, self._files, (rows, parents), strict=True):
            data = np.ascontiguousarray(array).data
            file.write(data)
            self._checksums[name] = zlib.crc32(data, self._checksums[name])
        self.copied += len(rows)

    def commit(self, ends: Iterable[int], counters: SearchCounters) -> None:
        """Makes the written levels valid, with the counters at the end of the last one.

        Raises OSError.
        """
        saved = SavedLevels(list(ends), **vars(counters))
        saved.witnesses = self.witnesses  # `counters` has their rows, but their numbers are saved
        self._in_background(self._commit, saved)

    def _commit(self, saved: SavedLevels) -> None:
        began = perf_counter()
        for file in self._files:
            file.flush()
            flush(file.fileno())
        saved.checksums = dict(self._checksums)
        self.folder.write(FORMAT, self.layout_hash, vars(saved))
        self.committed = True
        self._last = perf_counter()
        # The next save waits at least as long as this one took.
        self._pause = max(FIRST_SAVE_SECONDS, self._last - began)

    def _in_background(self, work: Callable[..., None], *args: Any) -> None:
        self._raise_errors()
        self._pending.append(self._writer.submit(self._unless_broken, work, *args))

    def _unless_broken(self, work: Callable[..., None], *args: Any) -> None:
        """Skips all work after an error, since it would build on data that was not written."""
        if not self._broken:
            self._broken = True
            work(*args)
            self._broken = False

    def _raise_errors(self) -> None:
        while self._pending and self._pending[0].done():
            self._pending.popleft().result()

    def close(self) -> None:
        """Waits until everything is written."""
        self._writer.shutdown()
        for file in self._files:
            with suppress(OSError):  # data that could not be written was not committed either
                file.close()


def _format_setting(name: str, value: Any) -> str:
    name = name.removeprefix("- ")  # it marks an optional entry
    if value is None:
        return f"no value given for {name}"
    return f"{name} = {str(value).lower() if isinstance(value, bool) else value}"
