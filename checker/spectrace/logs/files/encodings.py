"""Gives all readers their lines: decompressed, in UTF-8, and without byte order marks.

A file has one encoding: that of its byte order mark, that which the user names, or UTF-8. Bytes
that do not fit it are passed on as invalid UTF-8, so that a reader can refuse the lines that it
uses. Files are joined by `cat` and truncated under their writers, so any line may begin with a mark
or with a run of zero bytes.
"""

from __future__ import annotations

import bz2
import codecs
import glob
import gzip
import io
import json
import lzma
import re
import shlex
import zlib
from collections.abc import Callable, Sequence
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass
from pathlib import Path
from typing import Any, BinaryIO

from spectrace.core.interface.errors import UsageError, arguments

# by the first bytes of a file
DECOMPRESSORS: dict[bytes, Callable[[Path], Any]] = {
    b"\x1f\x8b": gzip.open,
    b"BZh": lambda path: io.BufferedReader(_Members(path, bz2.BZ2Decompressor)),
    b"\xfd7zXZ\x00": lambda path: io.BufferedReader(_Members(path, lzma.LZMADecompressor)),
}
# A file may also begin with a frame that is to be skipped, as those of `pzstd` do.
ZSTD = b"\x28\xb5\x2f\xfd", *(bytes([n]) + b"\x2a\x4d\x18" for n in range(0x50, 0x60))
SUFFIXES = ".gz", ".bz2", ".xz", ".zst"
MAX_LINE_BYTES = 1 << 28
DAMAGED = (OSError, EOFError, lzma.LZMAError, zlib.error)  # raised while a damaged file is read
CHUNK_BYTES = 1 << 16
MARKS = {
    "\ufeff".encode(name): name  # that of UTF-32-LE begins with that of UTF-16-LE
    for name in ("utf-8", "utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
}
LEADING_MARKS = re.compile(rb"(?m)^(\0*)(?:\xef\xbb\xbf)+")
# Latin text in a wider encoding than that of the file
WIDE_TEXT = re.compile(rb"(?:[^\0]\0{1,3}){4}")
# Lines without a zero byte, up to where another file may begin. In UTF-16, a line feed's byte can
# be half of a Chinese character, but a space or a digit soon brings a zero.
NARROW_LINES = re.compile(
    rb'(?:\xef\xbb\xbf)?\{"[^\0]{2}|'  # a followed log has no end at which it would be noticed
    rb"[^\0]{1024}|[^\0]*\n(?:[^\0\n]*\Z|\0{4}|\xff\xfe|\xfe\xff|\0\0\xfe\xff|\0?(?:[^\0]\0){2})"
)
SWAPPED = re.compile("[\u0a00\ufffe]")  # no characters: a line feed or a mark with swapped bytes
UNDECODED = re.compile("[\udc80-\udcff]")  # what `surrogateescape` makes of a byte
CONTINUATION_BYTES = bytes(range(0x80, 0xC0))  # of a character that a rotation has cut
CONVERT = "if it has several encodings, convert its parts with `iconv`"
_GIVEN: ContextVar[Sequence[str | Path]] = ContextVar("given_logs", default=())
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


@dataclass
class Encodings:
    """The encodings that the user has declared, in the rules of `extract` or by `--encoding`."""

    by_pattern: dict[str, str]  # of file names; "" stands for all other files
    is_in_rules: bool = False

    @staticmethod
    def from_option() -> Encodings:
        return Encodings(arguments.LOG_ENCODING.get() or {})

    def find(self, path: str | Path) -> str | None:
        return self.by_pattern.get(self._find_pattern(path))

    def _find_pattern(self, path: str | Path) -> str:
        return next((x for x in self.by_pattern if _matches(path, x)), "")

    def advise(self, name: str) -> str:
        """How to declare the encoding of this file alone, since others may differ.

        `a.log` also matches `new/a.log`, so it may need its whole path.
        """
        pattern = glob.escape("-" if name == "<stdin>" else name)
        if len({Path(x).absolute() for x in _GIVEN.get() if _matches(x, pattern)}) > 1:
            pattern = glob.escape(str(Path(name).absolute()))
        if self.is_in_rules:
            entry = f'{json.dumps(pattern, ensure_ascii=False)} = "NAME"'
            how = f"in the rules, as in `encoding = {{ {entry} }}`"
        else:
            how = f"as in `--encoding {shlex.quote(f'{pattern}=NAME')}`"
        if self.by_pattern:
            return f"name the encoding of this file {how}"
        return f"name its encoding {how.replace('NAME', 'cp1252')}"

    def check_shared(self, paths: Sequence[str | Path]) -> None:
        """Raises UsageError if one encoding for several files would garble one that is UTF-8."""
        _GIVEN.set(paths)
        patterns = {x: self._find_pattern(x) for x in paths}
        for path, pattern in patterns.items():
            shared = self.by_pattern.get(pattern, "utf-8")
            matched = [x for x in paths if not pattern or _matches(x, pattern)]
            is_shared = matched[1:] and codecs.lookup(shared).name != "utf-8"
            if is_shared and _has_utf8_letters(Path(path)):
                what = f"{path}: this file is valid UTF-8, which {shared} would garble"
                others = (x for x in matched if not _has_utf8_letters(Path(x)))
                advice = self.advise(str(next(others, "FILE"))).replace("NAME", shared)
                raise UsageError(what, advice.replace("this file", "each file that needs it"))


def _matches(path: str | Path, pattern: str) -> bool:
    path = Path(path)
    return bool(Path(pattern).parts) and (path.match(pattern) or path.absolute().match(pattern))


def _has_utf8_letters(path: Path) -> bool:
    if not path.is_file():  # a pipe can be read only once
        return False
    with suppress(UnicodeError, *DAMAGED), _open(path) as file:
        text = codecs.utf_8_decode(file.read().lstrip(CONTINUATION_BYTES))[0]
        return not (text.isascii() or text.startswith("\ufeff"))
    return False


def encoding_error(place: str, encoding: str | None, remedy: str = "") -> UsageError:
    remedy = remedy or Encodings.from_option().advise(place.rpartition(":")[0])
    what = f"{place}: this line is not {(encoding or 'utf-8').upper()}"
    return UsageError(what, f"{remedy}; {CONVERT}")


class LineCleaner:
    """Converts the bytes of one file, as they arrive, to whole lines of UTF-8.

    warn: gets the number of each line in which zeros are skipped. Without it, they stay.
    """

    def __init__(
        self,
        name: str,
        warn: Callable[[int], object] | None,
        encoding: str | None,
        remedy: str = "",
    ) -> None:
        self._name = name
        self._warn = warn
        self._encoding = encoding or "utf-8"
        self._remedy = remedy
        self._first_bytes: bytes | None = b""  # until they show whether there is a mark
        self._number = 1  # of the next line
        self._pending = bytearray()  # the start of that line

    def feed(self, data: bytes, is_last: bool = False) -> bytes:
        """Returns the lines that these bytes complete. Raises UsageError."""
        if self._first_bytes is not None:
            data = self._first_bytes = self._first_bytes + data
            if not is_last and any(mark.startswith(data) for mark in MARKS):
                return b""
            self._start(data)
        if self._encoding != "utf-8":
            data = self._recode(data, is_last)
        if self._pending.endswith(bytes(8)) and data.count(0) == len(data):
            data = b""  # a hole is as long as the file once was
        self._pending += data
        if not is_last and b"\n" not in data:
            check_line_length(len(self._pending), self._name, self._number)
            return b""
        end = len(self._pending) if is_last else self._pending.rfind(b"\n") + 1
        lines = bytes(self._pending[:end])
        del self._pending[:end]
        if not lines.isascii() and codecs.BOM_UTF8 in lines:
            lines = LEADING_MARKS.sub(rb"\1", lines)
        if self._warn and b"\0" in lines:
            for number, line in enumerate(lines.split(b"\n"), self._number):
                if WIDE_TEXT.search(line):
                    error = self._error(number)
                    hint = str(error.hint).replace("cp1252", "utf-16-le")
                    raise UsageError(error.text, hint if number == 1 else CONVERT)
                if b"\0" in line:
                    self._warn(number)
            lines = lines.replace(b"\0", b"")
        self._number += lines.count(b"\n")
        return lines

    def _start(self, data: bytes) -> None:
        self._first_bytes = None
        self._encoding = next((MARKS[x] for x in MARKS if data.startswith(x)), self._encoding)
        self._is_wide = b"\0" in "\n".encode(self._encoding)
        # After a wrong byte in a wide encoding, nobody knows where the lines begin.
        errors = "strict" if self._is_wide else "surrogateescape"
        self._decoder = codecs.getincrementaldecoder(self._encoding)(errors)

    def _recode(self, data: bytes, is_last: bool) -> bytes:
        try:
            text = self._decoder.decode(data, is_last and not self._is_wide)
        except UnicodeError as why:
            before = data[: getattr(why, "start", 0)].decode(self._encoding, "ignore")
            raise self._error(self._number + before.count("\n")) from None
        if self._is_wide and (is_last or not (text.isascii() and self._pending.isascii())):
            self._refuse_other_encoding(text, is_last)
        return text.encode(errors="surrogatepass")

    def _refuse_other_encoding(self, text: str, is_last: bool) -> None:
        """Nearly any bytes are valid UTF-16, so lines in another encoding would vanish."""
        lines = (self._pending[:4096].decode(errors="ignore") + text).split("\n")
        for index, line in enumerate(lines):
            is_end = is_last and index == len(lines) - 1
            end = self._decoder.getstate()[0] if is_end else "\n".encode(self._encoding)
            written = line.lstrip("\0").encode(self._encoding) + end
            if SWAPPED.search(line) or NARROW_LINES.match(written):
                raise self._error(self._number + index)

    def _error(self, number: int) -> UsageError:
        return encoding_error(f"{self._name}:{number}", self._encoding, self._remedy)


class _CleanFile(io.RawIOBase):
    def __init__(self, file: Any, cleaner: LineCleaner) -> None:
        self._file = file
        self._cleaner = cleaner
        self._ready = memoryview(b"")
        self._has_ended = False

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while not (self._ready or self._has_ended):
            data = self._file.read(CHUNK_BYTES)
            self._has_ended = not self._file.peek(1)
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


def open_clean(path: Path, cleaner: LineCleaner) -> BinaryIO:
    """Opens a file, which may be compressed, as UTF-8. Raises UsageError."""
    return io.BufferedReader(_CleanFile(_open(path), cleaner))


def _open(path: Path) -> BinaryIO:
    first = _first_bytes(path)
    if first.startswith(ZSTD):
        from compression import zstd  # a build of Python may lack it

        return io.BufferedReader(_Members(path, zstd.ZstdDecompressor, zstd.ZstdError))
    opener: Any = next((o for mark, o in DECOMPRESSORS.items() if first.startswith(mark)), None)
    return opener(path) if opener else path.open("rb")
