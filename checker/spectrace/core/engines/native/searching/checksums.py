"""Checksums of the files of a search, and the error for a file that does not match its own.

A single changed bit can turn a violation into `holds`, so nothing that was stored is used
unchecked.
"""

from __future__ import annotations

import json
import zlib
from pathlib import Path
from typing import Any

from spectrace.core.base.exits import Error

READ_BYTES = 1 << 22


class CheckpointError(Error):
    """A folder in which this search can neither begin nor resume."""


class LayoutChanged(CheckpointError):
    """The saved states are packed in another way than those of this search."""


def damage_error(path: Path, how: str = "its checksum does not match") -> CheckpointError:
    return CheckpointError(
        f"{path} is damaged: {how}",
        "restore the folder from a copy, or start the search again in a new one",
    )


def checksum_of_file(path: Path, start: int, end: int, previous: int = 0) -> int:
    """The CRC-32 of a range of bytes, continued from that of the bytes before it.

    Raises CheckpointError, OSError.
    """
    checksum = previous
    with path.open("rb") as file:
        file.seek(start)
        while start < end:
            data = file.read(min(READ_BYTES, end - start))
            if not data:
                raise damage_error(path, "it is shorter than it was")
            checksum = zlib.crc32(data, checksum)
            start += len(data)
    return checksum


def verify_file(path: Path, size: int, expected: int | None) -> int:
    """Returns the CRC-32 of the first `size` bytes.

    `expected` is None in earlier formats. Raises CheckpointError, OSError.
    """
    checksum = checksum_of_file(path, 0, size)
    if expected not in (None, checksum):
        raise damage_error(path)
    return checksum


def checksum_of_json(data: dict[str, Any]) -> int:
    """The CRC-32 of an object without its key `checksum`. Indentation does not matter."""
    content = {key: value for key, value in data.items() if key != "checksum"}
    return zlib.crc32(json.dumps(content).encode())
