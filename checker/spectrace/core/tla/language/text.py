r"""Prepares the text of a TLA+ file for the tree-sitter parser, and maps its positions back.

The parser does not read the file as it is:

- Comments are blanked, since the parser would read PlusCal inside them.
- Columns decide where a bulleted list of `/\` or `\/` ends, so spaces are added until they are
  those of SANY, the parser of TLC. It has tab stops of 8 columns and counts some characters twice.
- Very long lines are wrapped, since the parser's time is quadratic in their length.

`Code` holds the result, and turns the parser's rows and byte columns into positions in the file.
"""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from pathlib import Path

from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.source import HIDDEN_CODE, Source, Span, decode_text, find_hiding_break
from spectrace.core.base.spec_files import load_bytes
from spectrace.core.tla.language import errors
from spectrace.core.tla.semantics.terms import Location, Term, number
from spectrace.core.tla.semantics.values import describe_integers, fits_integer

TAB_WIDTH = 8
STRING = r'"(?:[^"\\\n]|\\.)*"'
_HEADER = re.compile(r"-{4,}\s*MODULE\b\s*(\w*)")
# What matters for finding comments and the end of a module: a string, the start of a comment, and
# the first and last line of a module.
_LANDMARK = re.compile(rf"{STRING}|\\\*.*|\(\*|-{{4,}}\s*MODULE\b|={{4,}}")
_COMMENT_MARK = re.compile(r"\(\*|\*\)")
_NOT_LAYOUT = re.compile(r"[^\n\t]")
_STRING = compile_on_use(STRING)
# A gap is a place after a token, at which a line may be broken.
_GAP_OR_BULLET = compile_on_use(
    rf"""{STRING} | (?P<bullet>/\\|\\/|\\land|\\lor|[∧∨])
    | (?P<gap>, | (?<=\S)[ ] | (?<=[\w)])(?=[-+*=]))""",
    re.VERBOSE,
)
# The end of a text after which `/\` is no infix operator
_BEFORE_BULLET = compile_on_use(
    r"""( [^\w)\]}>⟩〉"'@′ℕℤℝ] | [^>]> | @@ | \\[a-zA-Z]+ | \[\] | \([-+./]\) | \(\\X\)
    | <[\d+*]+>\w*
    | \b(IF|THEN|ELSE|IN|CASE|ENABLED|UNCHANGED|SUBSET|UNION|DOMAIN|PROVE|SUFFICES|HAVE|TAKE|BY|USE
        |HIDE|ONLY|WITNESS|ASSUME|ASSUMPTION|AXIOM|THEOREM|LEMMA|PROPOSITION|COROLLARY) )\Z""",
    re.VERBOSE,
)
_LOOK_BACK = 16  # characters
_LONGEST_LINE = 400
_LAST_NARROW = "\uffff"  # later characters have two units in Java, and so two columns in SANY
_MOST_DIGITS = 1000  # Python refuses to convert many more


def read_source(path: Path) -> Source:
    """The text of a file. Raises UsageError and SpecErrors."""
    data = load_bytes(path)
    try:
        text = decode_text(data)
    except UnicodeDecodeError:
        # Old specs have Latin-1 in their comments. Anywhere else, it is a syntax error.
        text = decode_text(data, errors="replace")
    try:
        name = str(path.relative_to(Path.cwd()))
    except ValueError, OSError:
        name = str(path)
    if (offset := find_hiding_break(text, r"\\\*", STRING)) is not None:
        source = Source(name, text)
        message, hint = HIDDEN_CODE
        raise errors.error(errors.SYNTAX, message, Location(source, source.span_at(offset)), hint)
    return make_source(name, text)


def make_source(name: str, text: str) -> Source:
    return Source(name, text.replace("\r\n", "\n").replace("\r", "\n"))


def locate_offset(source: Source, start: int, end: int) -> Location:
    """The location of characters in one line."""
    starts = _find_line_starts(source.text)
    line = bisect(starts, start) or 1
    column = start - starts[line - 1] + 1
    return Location(source, Span(line, column, line, column + end - start))


@lru_cache(maxsize=1)
def _find_line_starts(text: str) -> list[int]:
    return [0, *(end.end() for end in re.finditer("\n", text))]


def parse_number(digits: str, base: int, location: Location) -> Term:
    """The term for a numeral. Raises SpecErrors if it is too large."""
    if len(digits) > _MOST_DIGITS or not fits_integer(int(digits, base)):
        hint = describe_integers()
        raise errors.error(errors.UNSUPPORTED, "this number is too large", location, hint)
    return number(int(digits, base))


def blank(text: str) -> str:
    return _NOT_LAYOUT.sub(" ", text)


def skip_comment(source: Source, start: int) -> int:
    """The end of the `(* ... *)` that begins at `start`."""
    depth = 0
    for mark in _COMMENT_MARK.finditer(source.text, start):
        depth += 1 if mark[0] == "(*" else -1
        if depth == 0:
            return mark.end()
    location = locate_offset(source, start, start + 2)
    hint = "comments nest, so each `(*` inside needs its own `*)`"
    raise errors.lexical_error("this comment is never closed", location, hint)


def find_module(source: Source, name: str) -> int | None:
    """Where the module of this name begins, in a file with several."""
    headers = _HEADER.finditer(source.text)
    return next((header.start() for header in headers if header[1] == name), None)


def find_first_module(source: Source) -> int:
    if not source.text.strip():
        raise UsageError(f"{source.name} is empty")
    header = _HEADER.search(source.text)
    if header is None:
        hint = f"begin it with `---- MODULE {Path(source.name).stem} ----`, and end it with `====`"
        location = locate_offset(source, 0, 1)
        raise errors.error(errors.SYNTAX, "this file has no module", location, hint)
    return header.start()


def extract_module(source: Source, start: int) -> str:
    """Returns the text up to the end of the module at `start`, with only its code left.

    The code keeps its lines and columns. Modules may be nested, so their first and last lines are
    counted. Raises SpecErrors.
    """
    text = source.text
    pieces = [blank(text[:start])]
    position = start
    depth = 0
    while landmark := _LANDMARK.search(text, position):
        pieces.append(text[position : landmark.start()])
        position = landmark.end()
        token = landmark[0]
        if token == "(*":
            position = skip_comment(source, landmark.start())
            token = blank(text[landmark.start() : position])
        elif token.startswith("\\"):
            token = ""
        elif token.startswith("-"):
            depth += 1
        elif token.startswith("="):
            depth -= 1
        pieces.append(token)
        if depth == 0:
            return "".join(pieces).replace("\f", " ")
    location = locate_offset(source, start, start + 4)
    hint = "end it with a line `====`"
    raise errors.error(errors.SYNTAX, "this module has no end", location, hint)


def blank_comments(source: Source) -> str:
    """The text of an expression without its comments."""
    text = source.text
    position = 0
    while landmark := _LANDMARK.search(text, position):
        start, position = landmark.span()
        if landmark[0] == "(*":
            position = skip_comment(source, start)
        if landmark[0].startswith(("(*", "\\*")):
            text = text[:start] + blank(text[start:position]) + text[position:]
    return text


def strip_comments(source: Source) -> str:
    """A text that stays the same if only comments and blank lines of a module or a `.cfg` change.

    The modules are also listed on their own, since the prose around them may look like a comment.
    """
    try:
        starts = [header.start() for header in _HEADER.finditer(source.text)]
        modules = [Code(source, extract_module(source, start)).data.decode() for start in starts]
        lines = "\n".join([blank_comments(source), *modules]).split("\n")
    except SpecErrors:
        return source.text
    return "\n".join(filter(None, map(str.rstrip, lines)))


class Code:
    """What the parser reads of a source."""

    def __init__(self, source: Source, text: str, before: str = "", after: str = "") -> None:
        """Lays out `text`, which is the source without its comments, for the parser.

        `before` and `after` are whole lines that complete the text to a module.
        """
        self.source = source
        self.added_rows = before.count("\n")
        self.text = text
        self._columns: dict[int, list[int]] = {}
        """For lines with tabs or Unicode: the column in the source of each byte."""
        if "\t" in source.text or not source.text.isascii():
            pairs = zip(text.split("\n"), source.text.split("\n"), strict=False)
            text = "\n".join(self._align(row, *pair) for row, pair in enumerate(pairs))
        self._origins: list[tuple[int, int]] = []
        """If lines were wrapped, for each piece: its row, and what to add to its columns."""
        lines = text.split("\n")
        if max(map(len, lines)) > _LONGEST_LINE:
            pieces = [(row, *piece) for row, line in enumerate(lines) for piece in _wrap(line)]
            self._origins = [(row, shift) for row, shift, _ in pieces]
            text = "\n".join(piece for _, _, piece in pieces)
        self.data = f"{before}{text}{after}\n".encode(errors="replace")

    def _align(self, row: int, line: str, written: str) -> str:
        """Pads a line so that tabs and wide characters keep their columns.

        `written` is the line in the source, which still has its comments.
        """
        if "\t" not in line and written.isascii():
            return line
        strings = _STRING.finditer(line)
        quoted = {column for match in strings for column in range(match.start(), match.end() - 1)}
        aligned = ""
        columns = []
        width = 0
        for column, character in enumerate(line):
            if character == "\t":
                width += TAB_WIDTH - width % TAB_WIDTH
            else:
                width += 2 if written[column] > _LAST_NARROW else 1
            piece = character
            # Padding inside a string would change its value, so it is added after the string.
            if column not in quoted:
                piece = piece.replace("\t", " ").ljust(width - len(aligned))
            aligned += piece
            columns += [column] * len(piece.encode(errors="replace"))
        self._columns[row] = [*columns, len(line)]
        return aligned

    def span(self, start: tuple[int, int], end: tuple[int, int]) -> Span:
        """The span between two of the parser's positions."""
        return Span(*self._find_position(*start), *self._find_position(*end))

    def _find_position(self, row: int, column: int) -> tuple[int, int]:
        row = max(0, row - self.added_rows)
        if self._origins:
            row, shift = self._origins[min(row, len(self._origins) - 1)]
            column += shift
        if columns := self._columns.get(row):
            column = columns[min(column, len(columns) - 1)]
        return row + 1, column + 1


def may_open_list(before: str) -> bool:
    r"""May a `/\` or `\/` after this text be a bullet, and not an infix operator?"""
    return bool(_BEFORE_BULLET.search(f"~{before}".rstrip()[-_LOOK_BACK:]))


def _wrap(line: str) -> Iterator[tuple[int, str]]:
    """Breaks a long line between tokens, and yields (shift, text) for each piece.

    The parser finds the column of a token by reading its line again, which takes quadratic time.
    Each piece is indented so that it stays in its bulleted list, and bullets keep their columns.
    The shift is what to add to a column of the piece to get that of the line, in bytes.
    """
    breaks = [(0, 0)]  # a position, and the indentation of the piece that starts there
    first_gap = None  # since the last bullet
    previous = 0  # the end of the last `/\` or `\/`
    for token in _GAP_OR_BULLET.finditer(line) if len(line) > _LONGEST_LINE else ():
        position = token.start()
        start, indent = breaks[-1]
        if token["bullet"]:
            before, previous = line[previous:position], token.end()
            if not may_open_list(before):
                continue
            first_gap = None
            # This piece has been moved to the left, so the bullet needs a piece of its own.
            if start != indent:
                breaks.append((position, position))
        elif token["gap"] is None:  # a string
            continue
        elif first_gap is None:
            first_gap = position  # it is to the right of the bullet, so it is the indentation
        elif first_gap and position - start > _LONGEST_LINE + 2 * first_gap:
            breaks.append((position, first_gap))
    offset = 0
    for (start, indent), (end, _) in pairwise([*breaks, (len(line), 0)]):
        yield offset - indent, " " * indent + line[start:end]
        offset += len(line[start:end].encode(errors="replace"))
