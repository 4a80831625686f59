"""The finished levels of the search in disk.py, and the checkpoint to resume from.

The files `records`, `links` and `dictionary` are append-only. checkpoint.json says how much of them
is valid, and is replaced after they have been synced. Keys are not saved, but computed again.
"""

from __future__ import annotations

import zlib
from collections import Counter
from typing import Any

from spectrace.core.engines.native.searching.blockfile import AppendFile
from spectrace.core.engines.native.searching.checkpoint import SERIALISED, SearchFolder
from spectrace.core.engines.native.searching.checksums import verify_file
from spectrace.core.engines.native.searching.levels import SYNC_SHARE
from spectrace.core.engines.native.searching.records import RecordFile
from spectrace.core.engines.native.tla.serialiser import Serialiser
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.files import flush

_EMPTY: dict[str, Any] = {
    "ends": [],
    "reached": [],
    "bytes": 0,
    "dictionary": {"entries": 0, "bytes": 0, "checksum": 0},
}


class SerialLevels:
    """The levels in an open folder. Raises CheckpointError, OSError.

    saved: what `commit` wrote there before, if anything.
    """

    def __init__(
        self, folder: SearchFolder, layout_hash: str, memory: int, saved: dict[str, Any] | None
    ) -> None:
        self.folder = folder
        self.committed = saved is not None  # can a later search resume from here?
        self._layout_hash = layout_hash
        saved = saved or _EMPTY
        self.ends: list[int] = list(saved["ends"])
        self._bytes = saved["bytes"]
        self.reached: Counter[int] = Counter(dict(saved["reached"]))
        """The number of states that each action has reached first, if rows name it."""
        self._reached = saved["reached"]
        extent = saved["dictionary"]
        self._dictionary = file = AppendFile(folder.path / "dictionary", extent["bytes"])
        self._checksum = verify_file(file.path, file.size, extent["checksum"])
        self.serialiser = Serialiser(memory, file.read_bytes(0, file.size), extent["entries"])
        self.states = RecordFile(folder, sum(self.ends[-1:]), self._bytes)
        self.files = [self.states.data, self.states.links, self._dictionary]
        self._next_commit = 0.0

    def end_level(self) -> None:
        self.ends.append(len(self.states))
        self._bytes = self.states.data.size
        self._reached = list(self.reached.items())

    def due(self) -> bool:
        """Is it time to save?"""
        return perf_counter() >= self._next_commit

    def commit(self, search: dict[str, Any]) -> None:
        """Writes a checkpoint with the finished levels and the search's own data."""
        began = perf_counter()
        new = self.serialiser.entries[self._dictionary.size :]
        self._dictionary.append(new)
        self._checksum = zlib.crc32(new.data, self._checksum)
        for file in self.files:
            flush(file.descriptor)
        dictionary = {
            "entries": self.serialiser.count,
            "bytes": self._dictionary.size,
            "checksum": self._checksum,
        }
        extent = {"ends": self.ends, "bytes": self._bytes, "reached": self._reached}
        self.folder.write(
            SERIALISED, self._layout_hash, {**extent, "dictionary": dictionary, **search}
        )
        self.committed = True
        for name in ("states", "parents", "values", "sorted", "index"):  # of the search before
            (self.folder.path / name).unlink(missing_ok=True)
        self._next_commit = began + (perf_counter() - began) / SYNC_SHARE

    def close(self) -> None:
        while self.files:
            self.files.pop().close()
