"""Files as text, compressed or not, in UTF-8, UTF-16 or UTF-32.

Bytes that are not valid UTF-8 are read as latin-1.
"""

from __future__ import annotations

import bz2
import codecs
import gzip
import io
import lzma
from importlib import import_module
from pathlib import Path
from typing import Any, BinaryIO

from spectrace.core.interface.errors import UsageError, suggest_install
from spectrace.core.interface.files import MARKS

# the name under which `_latin` is registered as an error handler
LATIN = "spectrace-latin"
# by the first bytes of a file
DECOMPRESSORS = {b"\x1f\x8b": gzip.open, b"BZh": bz2.open, b"\xfd7zXZ\x00": lzma.open}
ZSTD = b"\x28\xb5\x2f\xfd"
MAX_LINE_BYTES = 1 << 28
DAMAGED = (OSError, EOFError, lzma.LZMAError)  # raised while a damaged file is read


def _first_bytes(path: Path) -> bytes:
    with path.open("rb") as f:
        return f.read(6)


def is_compressed(path: Path) -> bool:
    return _first_bytes(path).startswith((ZSTD, *DECOMPRESSORS))


def check_line_length(length: int, name: str, number: int) -> None:
    if length > MAX_LINE_BYTES:
        what = f"{name}:{number}: this line is longer than {MAX_LINE_BYTES >> 20} MiB"
        raise UsageError(what, "a log has one event in each line")


class _LimitedLines(io.RawIOBase):
    """Passes a file on, but raises UsageError at a line that might fill the memory."""

    def __init__(self, file: Any, name: str) -> None:
        self._file = file
        self._name = name
        self._number = 1
        self._length = 0  # of the line so far

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        data = self._file.read1(len(buffer))
        self._number += data.count(b"\n")
        end = max(data.rfind(b"\n"), data.rfind(b"\r"))
        self._length = self._length + len(data) if end < 0 else len(data) - end - 1
        check_line_length(self._length, self._name, self._number)
        buffer[: len(data)] = data
        return len(data)

    def close(self) -> None:
        self._file.close()
        super().close()


def open_decompressed(path: Path, name: str = "") -> BinaryIO:
    """Opens a file for reading, and decompresses it if it is compressed. Raises UsageError."""
    return io.BufferedReader(_LimitedLines(_open(path), name or str(path)))


def _open(path: Path) -> BinaryIO:
    first = _first_bytes(path)
    if first.startswith(ZSTD):
        return io.BufferedReader(_zstd(path))
    opener: Any = next((o for mark, o in DECOMPRESSORS.items() if first.startswith(mark)), None)
    return opener(path, "rb") if opener else path.open("rb")


def _zstd(path: Path) -> Any:
    """Opens a Zstandard file, with the standard library (Python 3.14) or `zstandard`."""
    for module in ("compression.zstd", "zstandard"):
        try:
            return import_module(module).open(path, "rb")
        except ImportError:
            continue
    raise UsageError(
        f"{path} is compressed with Zstandard",
        f"`{suggest_install('zstandard')}`, or decompress it with `zstd -d`",
    )


def encoding_of(first: bytes) -> str:
    """The encoding of a text that begins with these bytes."""
    for mark, name in MARKS.items():
        if first.startswith(mark):
            return name
    sample = first[:64]
    # ASCII characters in UTF-16 have one zero byte each
    if len(sample) >= 4 and sample.count(0) * 3 >= len(sample):
        return "utf-16-be" if sample[0] == 0 else "utf-16-le"
    return "utf-8"


def open_text(path: Path, encoding: str | None = None) -> io.TextIOWrapper:
    """Opens a file as text."""
    f = open_decompressed(path)
    return io.TextIOWrapper(f, encoding or encoding_of(f.peek(64)), errors=LATIN)  # type: ignore[attr-defined]


def _latin(why: UnicodeError) -> tuple[str, int]:
    """Error handler of a decoder: reads invalid UTF-8 as latin-1."""
    if not isinstance(why, UnicodeDecodeError):
        raise why
    if not why.encoding.startswith("utf-8"):
        return "\N{REPLACEMENT CHARACTER}", why.end
    return why.object[why.start : why.end].decode("latin-1"), why.end


codecs.register_error(LATIN, _latin)
