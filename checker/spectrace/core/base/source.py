"""The text of a spec's files, and the locations in it that error messages and traces point to.

A `Span` does not name its file. A spec may import modules, whose declarations become part of it, so
the file is encoded in the line number: line 12 of the second imported module has the number
`2 * LINES_PER_MODULE + 12`. `Source.place` decodes that. A lemma file is numbered like a last
imported module.
"""

from __future__ import annotations

import codecs
import re
from functools import cached_property
from pathlib import PurePath

from spectrace.core.base.fast_dataclass import dataclass, field

UNUSUAL_BREAKS = "\r\x0b\x0c\x85\u2028\u2029"
HIDDEN_CODE = (
    "this comment has an unusual line end, and text after it",
    "replace that character by a newline if the text is code, or else by a space",
)
MARKS = {
    codecs.BOM_UTF8: "utf-8-sig",
    codecs.BOM_UTF32_LE: "utf-32",  # it begins with BOM_UTF16_LE, so it is tried first
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}


def find_unusual_break(text: str) -> int | None:
    """Returns the offset of the first character other than a newline that may end a line."""
    return min((text.index(char) for char in UNUSUAL_BREAKS if char in text), default=None)


def find_hiding_break(text: str, comment: str, string: str) -> int | None:
    """Returns the offset of the first unusual line end in a comment that has code after it.

    Some viewers break the line there and others do not, so readers would disagree on what is code.
    comment, string: patterns for the mark of a comment up to the end of its line, and for a string.
    """
    if find_unusual_break(text) is None or "\n" not in text.strip():
        return None
    rest = rf"[^\n{UNUSUAL_BREAKS}]*+"
    hiding = rf"(?P<hiding>[{UNUSUAL_BREAKS}])[^\S\n]*+(?!{comment})\S"
    matches = re.finditer(f"{string}|{comment}{rest}(?:{hiding})?", text)
    return next((match.start("hiding") for match in matches if match["hiding"]), None)


def decode_text(data: bytes, errors: str = "strict") -> str:
    """Decodes a file as UTF-8, unless its first bytes show another encoding."""
    return data.decode(detect_encoding(data), errors)


def detect_encoding(data: bytes) -> str:
    for mark, encoding in MARKS.items():
        if data.startswith(mark):
            return encoding
    # UTF-16 without a byte order mark: every other byte of Latin text is 0
    if b"\0" in data[:64]:
        is_little_endian = data[1:64:2].count(0) > data[:64:2].count(0)
        return "utf-16-le" if is_little_endian else "utf-16-be"
    return "utf-8"


@dataclass(frozen=True, slots=True)
class Span:
    """A part of a file.

    Lines and columns count from 1; `end_column` is one past the last character.
    """

    line: int
    column: int
    end_line: int
    end_column: int

    def __reduce__(self) -> tuple[type[Span], tuple[int, int, int, int]]:
        """Models hold thousands of spans, and the default for classes with slots is slow."""
        return Span, (self.line, self.column, self.end_line, self.end_column)

    @property
    def empty(self) -> bool:
        """Is it the location of something that is not in the text?"""
        return (self.line, self.column) == (self.end_line, self.end_column)

    def to(self, other: Span) -> Span:
        """Returns the span from the start of this one to the end of the other."""
        return Span(self.line, self.column, other.end_line, other.end_column)


LEMMAS_ENDING = ".lemmas"  # of the file beside a spec that has the lemmas of its proof
MODULE_MARKER = "#| imported module "
# the lines of the n-th imported module are numbered from n * LINES_PER_MODULE
LINES_PER_MODULE = 10_000_000


def line_name(number: int, file: str | None = None) -> str:
    """Formats a line number for a message that does not name the spec's file.

    `file` is the name of the file that has the line, if that is not the spec itself.
    """
    if file is not None:
        return f"{number % LINES_PER_MODULE} of {file}"
    if number < LINES_PER_MODULE:
        return str(number)
    return f"{number % LINES_PER_MODULE} of an imported module"


@dataclass(frozen=True)
class Source:
    """The name and the text of a file."""

    name: str
    text: str
    imported: tuple[Source, ...] = field(default=(), compare=False, repr=False)
    """The modules from which it imports declarations, and then any lemma file."""
    is_stored: bool = field(default=False, repr=False)
    """Is it from a record, a cluster or a saved search, so that its author cannot correct it?"""

    def __getstate__(self) -> dict[str, object]:
        return vars(self).copy()  # another thread may add `lines` while this one pickles

    @cached_property
    def lines(self) -> list[str]:
        """The lines as the parser counts them."""
        return self.text.split("\n")

    def span_at(self, offset: int) -> Span:
        """The span of the character at an offset."""
        line = self.text.count("\n", 0, offset) + 1
        column = offset - self.text.rfind("\n", 0, offset)
        return Span(line, column, line, column + 1)

    def line(self, number: int) -> str:
        """The text of a line (from 1), without its end; empty past the end."""
        if number > LINES_PER_MODULE:
            index = number // LINES_PER_MODULE - 1
            if index < len(self.imported):
                return self.imported[index].line(number % LINES_PER_MODULE)
            return ""
        return self.lines[number - 1].rstrip("\r") if 0 < number <= len(self.lines) else ""

    @property
    def lemmas(self) -> Source | None:
        """The lemma file that is read with it, if any."""
        if self.imported and self.imported[-1].name.endswith(LEMMAS_ENDING):
            return self.imported[-1]
        return None

    def lemma_file_of(self, line: int) -> str | None:
        """The name of the lemma file, without its folder, if the line is in it."""
        if self.lemmas is None or line // LINES_PER_MODULE != len(self.imported):
            return None
        return PurePath(self.lemmas.name).name

    @property
    def whole(self) -> str:
        """The text, followed by the texts of all imported modules."""
        return "\n".join([self.text, *(module.text for module in self.imported)])

    @property
    def packed(self) -> str:
        """The text with all imported modules appended as comments, for storing a spec."""
        lines = [self.text]
        for module in self.imported:
            lines += [MODULE_MARKER + module.name, *(f"#|{line}" for line in module.lines)]
        return "\n".join(lines)

    @staticmethod
    def unpack(name: str, text: str) -> Source:
        """The inverse of `packed`."""
        own, *modules = text.split(f"\n{MODULE_MARKER}")
        imported = []
        for module in modules:
            path, *lines = module.split("\n")
            imported.append(Source(path, "\n".join(line.removeprefix("#|") for line in lines)))
        return Source(name, own, tuple(imported), is_stored=True)

    def place(self, span: Span) -> tuple[Source, Span]:
        """The file that a span lies in, and the span with that file's own line numbers."""
        if span.line < LINES_PER_MODULE:
            return self, span
        module = span.line // LINES_PER_MODULE
        offset = module * LINES_PER_MODULE
        local = Span(span.line - offset, span.column, span.end_line - offset, span.end_column)
        return self.imported[module - 1], local

    def locate(self, span: Span | None) -> str | None:
        """Returns `file:line` for a span, or None without a span."""
        if span is None:
            return None
        source, span = self.place(span)
        return f"{source.name}:{span.line}"

    def snippet(self, span: Span) -> str:
        """The text at a span. If the span has several lines, only the first, followed by " …"."""
        if span.line == span.end_line:
            return self.line(span.line)[span.column - 1 : span.end_column - 1]
        return self.line(span.line)[span.column - 1 :].rstrip() + " …"
