"""Lists of byte strings, in memory and in files: the serialised states of a TLA+ search from disk.

These states differ in length, and there are too many for a Python object each. So a list of
*records* is one array of bytes with their bounds and their hashes, which the kernels
(../kernels/search/keys.py) read directly. `RecordFile` stores the states in the order found.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.blockfile import PADDING, AppendFile
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.checksums import damage_error
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.worker import Cells

KEY_KERNELS = get_kernels("search/keys")

LINK_BYTES = 24


@dataclass(frozen=True)
class Records:
    """Record i is `data[bounds[i] : bounds[i + 1]]`. PADDING bytes follow the last one."""

    data: NDArray[np.uint8]
    bounds: Cells
    hashes: Cells

    @classmethod
    def of(cls, data: NDArray[np.uint8], bounds: Cells) -> Records:
        hashes = np.empty(len(bounds) - 1, np.int64)
        KEY_KERNELS.hash_records(address_of(data), bounds, hashes)
        return cls(data, bounds, hashes)

    @classmethod
    def unpack(cls, data: bytes, sizes: NDArray[Any]) -> Records:
        bounds = np.zeros(len(sizes) + 1, np.int64)
        np.cumsum(sizes, dtype=np.int64, out=bounds[1:])
        return cls.of(np.frombuffer(bytearray(data + bytes(PADDING)), np.uint8), bounds)

    @classmethod
    def join(cls, lists: Sequence[Records]) -> Records:
        if len(lists) == 1:
            return lists[0]
        data = b"".join(records.data[: records.size].data for records in lists)
        return cls.unpack(data, np.concatenate([np.diff(records.bounds) for records in lists]))

    def __reduce__(self) -> tuple[Any, ...]:
        """A short pickle, without the hashes and the unused bytes."""
        sizes = np.diff(self.bounds)
        sizes = sizes.astype(np.min_scalar_type(sizes.max(initial=0)))
        return Records.unpack, (self.data[: self.size].tobytes(), sizes)

    def __len__(self) -> int:
        return len(self.hashes)

    @property
    def size(self) -> int:
        return int(self.bounds[-1])

    def select(self, chosen: Cells) -> Records:
        """The records at these ascending positions."""
        if len(chosen) == len(self):
            return self
        data = np.empty(self.size + PADDING, np.uint8)
        bounds = np.zeros(len(chosen) + 1, np.int64)
        KEY_KERNELS.select_records(
            address_of(self.data), self.bounds, chosen, address_of(data), bounds
        )
        return Records(data, bounds, self.hashes[chosen])


class RecordFile:
    """The states of a search on disk, and their parents, by number.

    The file `records` has the states, and `links` three words for each: its end, its parent, and a
    checksum, which is verified whenever the state is read. Threads may read while one adds. The
    methods raise OSError.

    count, size: the states and their bytes to keep of what the folder has.
    """

    def __init__(self, folder: SearchFolder, count: int, size: int) -> None:
        self.data = AppendFile(folder.path / "records", size, folder.spare)
        self.links = AppendFile(folder.path / "links", LINK_BYTES * count)

    @staticmethod
    def reopen(folder: SearchFolder) -> RecordFile:
        """Opens the file of a folder with all the records that it already holds."""
        paths = folder.path / "links", folder.path / "records"
        links, size = (path.stat().st_size if path.exists() else 0 for path in paths)
        return RecordFile(folder, links // LINK_BYTES, size)

    def truncate(self, count: int) -> None:
        """Keeps the first states. Raises CheckpointError if there are fewer."""
        last = self.links.read_bytes(LINK_BYTES * max(count - 1, 0), LINK_BYTES * count)
        self.data.truncate(int(last.view(np.int64)[:1].sum()))
        self.links.truncate(LINK_BYTES * count)

    def close(self) -> None:
        self.data.close()
        self.links.close()

    def __len__(self) -> int:
        return self.links.size // LINK_BYTES

    def add(self, records: Records, parents: Cells) -> None:
        ends = records.bounds[1:] + self.data.append(records.data[: records.size])
        self.links.append(np.column_stack([ends, parents, records.hashes ^ parents]))

    def read(self, first: int, last: int) -> tuple[Records, Cells]:
        """The states first..last-1, and their parents. Raises CheckpointError."""
        links = self.links.read_bytes(LINK_BYTES * max(first - 1, 0), LINK_BYTES * last)
        ends, parents, checksums = links.view(np.int64).reshape(-1, 3)[first - last :].T
        start = int(links.view(np.int64)[0]) if first else 0
        bounds = np.concatenate([[start], ends])
        if start < 0 or (bounds[1:] <= bounds[:-1]).any() or ends[-1] > self.data.size:
            raise damage_error(self.links.path, "it does not describe the saved states")
        data = self.data.read_bytes(start, int(ends[-1]))
        records = Records.of(np.concatenate([data, np.zeros(PADDING, np.uint8)]), bounds - start)
        if (records.hashes ^ parents != checksums).any():
            raise damage_error(self.data.path, "it does not match the checksums in `links`")
        return records, parents
