"""The one source of clean lines for all readers: decompressed, in UTF-8, and without marks.

Files are joined by `cat`, continued by PowerShell's `>>`, and truncated under their writers. So any
line may begin with a byte order mark, with a *hole* of zero bytes, or in another encoding:

    00 00 00 00 61 0A   FF FE 62 00 0A 00   63 0A      →      a, b and c, and a warning about line 1

Bytes that are not valid UTF-8 are passed on. Readers of text take them for latin-1.
"""

from __future__ import annotations

import bz2
import codecs
import gzip
import io
import lzma
import re
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any, BinaryIO

from spectrace.core.interface.errors import UsageError, suggest_install

# the name under which `_latin` is registered as an error handler
LATIN = "spectrace-latin"
ZERO = "spectrace-zero"  # and one that puts a zero in the place of what cannot be decoded
# by the first bytes of a file
DECOMPRESSORS: dict[bytes, Callable[[Path], Any]] = {
    b"\x1f\x8b": gzip.open,
    b"BZh": lambda path: io.BufferedReader(_Members(path, bz2.BZ2Decompressor)),
    b"\xfd7zXZ\x00": lambda path: io.BufferedReader(_Members(path, lzma.LZMADecompressor)),
}
# A file may also begin with a frame that is to be skipped, as those of `pzstd` do.
ZSTD = b"\x28\xb5\x2f\xfd", *(bytes([n]) + b"\x2a\x4d\x18" for n in range(0x50, 0x60))
ZSTD_PIECE = 1 << 10  # compressed bytes, which may stand for 40 MiB
SUFFIXES = ".gz", ".bz2", ".xz", ".zst"
MAX_LINE_BYTES = 1 << 28
DAMAGED = (OSError, EOFError, lzma.LZMAError)  # raised while a damaged file is read
CHUNK_BYTES = 1 << 16
MARKS = {
    "\ufeff".encode(name): name  # that of UTF-32-LE begins with that of UTF-16-LE
    for name in ("utf-8", "utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
}
# An odd zero may be half of a character, and the last two may begin the mark of UTF-32.
HOLE = rb"\0{4}(?:\0\0(?!\xfe\xff\0[\0-\x02]))*+"
MARK_OR_HOLE = re.compile(b"|".join([*MARKS, HOLE]))
# Lines without a zero byte, up to where another file may begin. In UTF-16, a line feed's byte can
# be half of a Chinese character, but a space or a digit soon brings a zero.
NARROW_LINES = re.compile(
    rb"[^\0]{1024}|[^\0]*\n(?:[^\0\n]*\Z|\0{4}|\xff\xfe|\xfe\xff|\0\0\xfe\xff|\0?(?:[^\0]\0){2})"
)
UNREADABLE = "bytes that are no text, such as zeros, are skipped; lines may be missing there"


def _first_bytes(path: Path) -> bytes:
    with path.open("rb") as f:
        return f.read(6)


def is_compressed(path: Path) -> bool:
    return _first_bytes(path).startswith((*ZSTD, *DECOMPRESSORS))


def check_line_length(length: int, name: str, number: int) -> None:
    if length > MAX_LINE_BYTES:
        what = f"{name}:{number}: this line is longer than {MAX_LINE_BYTES >> 20} MiB"
        raise UsageError(what, "a log has one event in each line")


class LineCleaner:
    """Converts the bytes of one file, as they arrive, to whole lines of UTF-8.

    warn: gets the number of each line in which bytes are skipped. Without it, zeros stay.
    """

    def __init__(self, name: str, warn: Callable[[int], object] | None) -> None:
        self._name = name
        self._warn = warn
        self._encoding = "utf-8"
        self._number = 1  # of the next line
        self.pending = bytearray()  # the start of that line

    def feed(self, data: bytes, is_last: bool = False) -> bytes:
        """Returns the lines that these bytes complete. Raises UsageError for an endless one."""
        if self.pending.endswith(bytes(8)) and data.count(0) == len(data):
            data = data[: len(data) % 4]  # a hole is as long as the file once was
        self.pending += data
        if not is_last and b"\n" not in self.pending[-len(data) - 3 :]:
            check_line_length(len(self.pending), self._name, self._number)
            return b""
        data = bytes(self.pending)
        has_marks = not data.isascii() and any(mark in data for mark in MARKS)
        if self._encoding == "utf-8" and not has_marks and b"\0" not in data:
            end = len(data) if is_last else data.rfind(b"\n") + 1
            self._number += data.count(b"\n")
            del self.pending[:end]
            return data[:end]
        lines = []
        start = 0
        while start < len(data) and (found := self._read_line(data, start, is_last)):
            line, start = found
            lines.append(line)
            self._number += 1
        del self.pending[:start]
        return b"".join(lines)

    def _read_line(self, data: bytes, start: int, is_last: bool) -> tuple[bytes, int] | None:
        """Returns a clean line and where the next begins, or None if it is incomplete."""
        hole = b""
        marked = None
        while skipped := MARK_OR_HOLE.match(data, start):
            marked = MARKS.get(skipped[0])
            hole = hole if marked else b"\0"
            start = skipped.end()
        encoding = marked or self._guess_encoding(data, start)
        line_feed = "\n".encode(encoding)
        end = data.find(line_feed, start)
        while end >= 0 and (end - start) % len(line_feed):
            end = data.find(line_feed, end + 1)
        if end < 0 and not is_last:
            return None
        end = len(data) if end < 0 else end + len(line_feed)
        self._encoding = encoding
        line = data[start:end]
        if encoding != "utf-8":
            line = line.decode(encoding, ZERO).encode()
        line = hole + line
        if self._warn and b"\0" in line:
            self._warn(self._number)
            line = line.replace(b"\0", b"").removeprefix(codecs.BOM_UTF8)
        return line, end

    def _guess_encoding(self, data: bytes, start: int) -> str:
        """That of a line without a mark. In UTF-16, each Latin character has one zero byte."""
        sample = data[start : start + 64].partition(b"\n")[0]
        is_long = len(sample) > (1 if self._encoding == "utf-8" else 7)
        if is_long and sample.count(0) * 3 > len(sample) and b"\0\0" not in sample:
            return "utf-16-be" if sample[::2].count(0) > sample[1::2].count(0) else "utf-16-le"
        is_narrow = self._encoding == "utf-8" or NARROW_LINES.match(data, start)
        return "utf-8" if is_narrow else self._encoding


class _CleanFile(io.RawIOBase):
    def __init__(self, file: Any, cleaner: LineCleaner, encoding: str | None) -> None:
        self._file = file
        self._cleaner = cleaner
        self._decoder = codecs.getincrementaldecoder(encoding)(LATIN) if encoding else None
        self._ready = memoryview(b"")
        self._has_ended = False

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while not (self._ready or self._has_ended):
            data = self._file.read(CHUNK_BYTES)
            self._has_ended = not self._file.peek(1)
            if self._decoder:
                data = self._decoder.decode(data, self._has_ended).encode()
            self._ready = memoryview(self._cleaner.feed(data, self._has_ended))
        size = min(len(buffer), len(self._ready))
        buffer[:size] = self._ready[:size]
        self._ready = self._ready[size:]
        return size

    def close(self) -> None:
        self._file.close()
        super().close()


class _Members(io.RawIOBase):
    """Reads the members of a compressed file. Libraries may end silently at a damaged one."""

    def __init__(self, path: Path, start_member: Callable[[], Any], error: Any = ()) -> None:
        """error: what the library raises, unless that is in DAMAGED."""
        self._error = error
        self._file = path.open("rb")
        self._start_member = start_member
        self._member = start_member()

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        data = b""
        while not data:
            packed = b""
            if self._member.eof:
                packed = self._member.unused_data.lstrip(b"\0")  # zeros may pad a member
                while not packed and (more := self._file.read(CHUNK_BYTES)):
                    packed = more.lstrip(b"\0")
                if not packed:
                    return 0
                self._member = self._start_member()
            elif self._member.needs_input and not (packed := self._file.read(CHUNK_BYTES)):
                raise EOFError("Compressed file ended before the end-of-stream marker was reached")
            try:
                data = self._member.decompress(packed, len(buffer))
            except self._error as why:
                raise OSError(str(why)) from None
        buffer[: len(data)] = data
        return len(data)

    def close(self) -> None:
        self._file.close()
        super().close()


class _ZstandardFrame:
    """Gives a decompressor of `zstandard` the interface of those in the standard library."""

    def __init__(self, library: Any) -> None:
        self._frame = library.ZstdDecompressor().decompressobj()
        self._packed = b""
        self._ready = memoryview(b"")
        self.eof = False
        self.needs_input = True
        self.unused_data = b""

    def decompress(self, packed: bytes, size: int) -> bytes:
        self._packed += packed
        while self._packed and not (self._ready or self._frame.eof):
            self._ready = memoryview(self._frame.decompress(self._packed[:ZSTD_PIECE]))
            self._packed = self._packed[ZSTD_PIECE:]
        data, self._ready = bytes(self._ready[:size]), self._ready[size:]
        self.needs_input = not (self._packed or self._ready)
        if self._frame.eof and not self._ready:
            self.eof, self.unused_data = True, self._frame.unused_data + self._packed
        return data


def open_clean(path: Path, cleaner: LineCleaner, encoding: str | None = None) -> BinaryIO:
    """Opens a file, which may be compressed, as UTF-8. Raises UsageError."""
    return io.BufferedReader(_CleanFile(_open(path), cleaner, encoding))


def _open(path: Path) -> BinaryIO:
    first = _first_bytes(path)
    if first.startswith(ZSTD):
        return io.BufferedReader(_zstd(path))
    opener: Any = next((o for mark, o in DECOMPRESSORS.items() if first.startswith(mark)), None)
    return opener(path) if opener else path.open("rb")


def _zstd(path: Path) -> Any:
    """Opens a Zstandard file, with the standard library (Python 3.14) or `zstandard`."""
    with suppress(ImportError):
        library = import_module("compression.zstd")
        return _Members(path, library.ZstdDecompressor, library.ZstdError)
    with suppress(ImportError):
        library = import_module("zstandard")
        return _Members(path, partial(_ZstandardFrame, library), library.ZstdError)
    raise UsageError(
        f"{path} is compressed with Zstandard",
        f"`{suggest_install('zstandard')}`, or decompress it with `zstd -d`",
    )


def _latin(why: UnicodeError) -> tuple[str, int]:
    """Error handler of a decoder: reads invalid UTF-8 as latin-1."""
    if not isinstance(why, UnicodeDecodeError):
        raise why
    if not why.encoding.startswith("utf-8"):
        return "\N{REPLACEMENT CHARACTER}", why.end
    return why.object[why.start : why.end].decode("latin-1"), why.end


codecs.register_error(LATIN, _latin)
codecs.register_error(ZERO, lambda why: ("\0", why.end))
