"""Reads CSV as programs, people and spreadsheets write it.

Logs and histories may be tables, with one event in each row. Their format is not declared, so
`read_table` guesses it. The separator is a comma, a semicolon or a tab. The header may follow
titles and comments; it is the widest row of names that fits the rows below it. Spaces around a cell
count only inside quotes.

`log_rows` then converts the cells. A cell is a string, unless it can be read without loss as a
number, a JSON or Python constant, a list or an object. So `1.10` and `12e3` stay strings, as they
may be versions or ids. A column in one fixed format, such as `0.250` and `0.500`, is numeric.
"""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from typing import Any

import msgspec

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import MAX_NESTING, NestingError, limit_json
from spectrace.core.interface.machine import ROUNDED
from spectrace.logs.files.layouts import Row, parse_literal
from spectrace.logs.numbers import JSON_DECODER, parse_float

SEPARATORS = ",;\t"
SEPARATOR_LINE = re.compile(r'"?sep=([^\r\n"])"?[,;\t]*(?=[\r\n])')  # a first line for Excel
LINE = re.compile(r"([^\r\n]*)(?:\r\n|\r|\n|\Z)")
LINE_END = re.compile(r"\r\n|\r|\n")
SPACE = re.compile(r"\s")
# The name of a column is quoted, or begins with a letter, `_`, `@`, `#` or `%`.
NAME = re.compile(r'"[^"]+"|(?:[^\W\d]|[@#%])[^,;\t{}"=]*')
INTEGER = re.compile(r"0|-?[1-9]\d{0,300}", re.ASCII)
# Group 1 has the decimal places. Group 2 has the exponent's sign, and is None without an exponent.
NUMBER = re.compile(r"-?(?:0|[1-9]\d{0,300})(?:\.(\d+))?(?:[eE]([+-]?)\d{1,3})?", re.ASCII)
# The hint for a long number that a spreadsheet has rounded, as to `1.23457E+15`.
ROUNDED_HINT = "export the table again, or import this column into the spreadsheet as text"
WORDS: dict[str, bool | None] = {"null": None, "None": None}
WORDS |= dict.fromkeys(("true", "True", "TRUE"), True)
WORDS |= dict.fromkeys(("false", "False", "FALSE"), False)
HEADER_ROWS = 20  # rows among which the header is searched
SAMPLE_ROWS = 5  # rows below a possible header that are compared with it

Cells = tuple[int, list[str]]  # a line number, and cells with their quotes and spaces


@dataclass
class CsvTable:
    """A table whose cells are still text. An empty cell is an empty string."""

    name: str
    separator: str
    columns: list[str]
    rows: list[tuple[int, dict[str, str]]]  # with their line numbers
    padded: set[tuple[int, str]]  # line and column of the cells with spaces, and without quotes
    warnings: dict[str, str] = field(default_factory=dict)
    truncated_line = 0  # a short last row without a line end, which is not among the rows

    def strip_padding(self, kept: Collection[str] = ()) -> None:
        """Strips the spaces around unquoted cells, in place, except from the texts in `kept`.

        Adds a warning if that makes two different texts equal, such as `a` and `a `, unless they
        are numbers.
        """
        # Maps each text after stripping to the first cell that gave it.
        spellings: dict[str, str] = {}
        for line, row in self.rows if self.padded else ():
            for column, cell in row.items():
                if (line, column) in self.padded and cell not in kept:
                    row[column] = cell.strip()
                other = spellings.setdefault(row[column], cell)
                if other != cell and row[column] and not NUMBER.fullmatch(row[column]):
                    what = f"{other!r:.40} and {cell!r:.40} are taken for one value"
                    warning = f"{self.name}:{line}: {what}; spaces count only inside quotes"
                    self.warnings.setdefault("padding", warning)


@dataclass
class _Header:
    """A row that may name the columns. `fits`: the rows below it have these columns."""

    separator: str
    line: int
    cells: list[str]
    fits: bool


def read_table(text: str, name: str) -> CsvTable | None:
    """The table in a text; None if no row names columns. Raises UsageError."""
    header = _find_header(text, name)
    if header is None:
        return None
    columns = [_unquote(cell.strip()).strip() for cell in header.cells]
    columns[0] = columns[0].removeprefix("# ")
    for column, count in Counter(columns).items():
        if column and count > 1:
            raise UsageError(f"{name}:{header.line}: {count} columns are called `{column}`")
    # If the header has spaces around its cells, they are only layout, in all rows.
    is_padded = any(cell != cell.strip() for cell in header.cells)
    rows = []
    short_line = 0
    padded = set[tuple[int, str]]()
    for line, cells in _split_rows(text, header.separator, name):
        short_line = 0
        if line <= header.line or cells == header.cells:  # joined files repeat the header
            continue
        if len(cells) == 1 and cells[0].strip() == "```":  # the end of a code fence
            continue
        joined = "".join(cells)
        if is_padded or (" " in joined and _has_space_after_separators(cells)):
            cells = [cell.strip() for cell in cells]
        texts = [_unquote(cell) for cell in cells] if '"' in joined else cells
        if len(joined) > MAX_NESTING:
            _limit_cells(texts, f"{name}:{line}")
        if SPACE.search(joined):
            for column, cell, unquoted in zip(columns, cells, texts):
                if cell == unquoted and cell != cell.strip():
                    padded.add((line, column))
        # The usual row has a cell for each column. Any other row is skipped if it is blank; else it
        # may be short, and loses its cells in columns without a name.
        if len(texts) == len(columns) and all(columns) and texts[0].strip():
            rows.append((line, dict(zip(columns, texts, strict=True))))
        elif _width(texts):
            _check_named(texts, columns, f"{name}:{line}", header.line)
            short_line = line if len(texts) < _width(columns) else 0
            rows.append((line, {c: x for c, x in zip(columns, texts, strict=False) if c}))
    table = CsvTable(name, header.separator, [c for c in columns if c], rows, padded)
    if short_line and not text.endswith(("\n", "\r")):
        table.truncated_line = rows.pop()[0]
    return table


def _check_named(texts: list[str], columns: list[str], place: str, header_line: int) -> None:
    """Raises UsageError if a column without a name has a value. The first may hold row numbers."""
    hint = "one row names all columns; a cell that contains the separator needs double quotes"
    if len(texts) > len(columns) and _width(texts) > len(columns):
        what = f"{_width(texts)} cells, but line {header_line} names {len(columns)} fields"
        raise UsageError(f"{place}: {what}", hint)
    for index in range(1, min(len(texts), len(columns))):
        if not columns[index] and texts[index].strip():
            what = f"column {index + 1} has a value, but no name in line {header_line}"
            raise UsageError(f"{place}: {what}", hint)


# ── rows and cells ──


def _split_rows(text: str, separator: str, name: str) -> Iterator[Cells]:
    """The rows of a text. A quoted cell may span lines. Raises UsageError."""
    mark = re.escape(separator)
    # a quoted cell, or one that does not begin with a quote; and then what ends it
    cell_pattern = re.compile(rf'( *"(?:[^"]|"")*+" *|(?! *")[^{mark}\r\n]*)({mark}|\r\n|\r|\n|\Z)')
    position = 0
    number = 1
    while position < len(text):
        line = LINE.match(text, position)
        assert line is not None
        if '"' not in line[1]:
            yield number, line[1].split(separator)
            position = line.end()
            number += 1
            continue
        cells: list[str] = []
        end = separator
        start = position
        while end == separator:
            cell = cell_pattern.match(text, position)
            if cell is None:
                what = f"the quotes of cell {len(cells) + 1} do not close at its end"
                raise UsageError(f"{name}:{number}: {what}", 'inside quotes, a quote is written ""')
            cells.append(cell[1])
            end = cell[2]
            position = cell.end()
        yield number, cells
        number += len(LINE_END.findall(text, start, position))


def _unquote(cell: str) -> str:
    """The text of a cell."""
    if '"' in cell and cell.lstrip(" ").startswith('"'):
        return cell.strip(" ")[1:-1].replace('""', '"')
    return cell


def _width(texts: Sequence[str]) -> int:
    """The number of cells up to the last one that is not blank."""
    width = len(texts)
    while width and texts[width - 1].strip() in ("", '""'):
        width -= 1
    return width


def _has_space_after_separators(cells: list[str]) -> bool:
    """Is the row typed as `a, b, c`?"""
    return all(cell.startswith(" ") for cell in cells[1:] if cell)


# ── the header ──


def _find_header(text: str, name: str) -> _Header | None:
    """Finds the header and the separator, by trying each separator on the first rows.

    The widest header that fits the rows below it wins, and the earliest among equals. If none fits,
    the first row counts if it has names. Returns None otherwise.
    """
    declared = SEPARATOR_LINE.match(text)
    headers: list[_Header] = []
    for separator in declared[1] if declared else SEPARATORS:
        rows: list[Cells] = []
        with suppress(UsageError):  # reported when the rows are read, if this is the separator
            rows.extend(islice(_split_rows(text, separator, name), HEADER_ROWS + SAMPLE_ROWS))
        headers += _possible_headers(rows[1:] if declared else rows, separator)
    return max(headers, key=lambda h: (h.fits, _width(h.cells), -h.line), default=None)


def _possible_headers(rows: list[Cells], separator: str) -> Iterator[_Header]:
    """Yields the rows of names that follow an empty row, or nothing but titles and comments.

    A title is a row with one filled cell, and a comment begins with `#`. A row that does not fit
    the rows below it is yielded only if it is the first that is not empty.
    """
    # `index` is a row's position among all rows, and `rank` its position among the filled ones.
    filled = [(index, row) for index, row in enumerate(rows) if _width(row[1])]
    only_titles = True
    for rank, (index, (line, cells)) in enumerate(filled[:HEADER_ROWS]):
        if _has_names(cells) and (only_titles or not _width(rows[index - 1][1])):
            below = [row for _, (_, row) in filled[rank + 1 : rank + 1 + SAMPLE_ROWS]]
            # No row below has more values than there are names, and some row has a cell for each.
            fits = all(_width(row) <= _width(cells) for row in below)
            fits = fits and any(len(row) >= _width(cells) for row in below)
            if fits or rank == 0:
                yield _Header(separator, line, cells, fits)
            # The rest is data. Only a comment that looks like a header may precede the real one.
            if fits and not cells[0].startswith("#"):
                return
        is_title = sum(bool(cell.strip()) for cell in cells) == 1 or cells[0].startswith("#")
        only_titles = only_titles and is_title


def _limit_cells(cells: list[str], place: str) -> None:
    """Raises UsageError for a cell that is too deep for the JSON decoder."""
    try:
        for cell in cells:
            if cell.lstrip().startswith(("[", "{")):
                limit_json(cell)
    except NestingError as error:
        raise UsageError(f"{place}: {error}") from None


def _has_names(cells: list[str]) -> bool:
    names = [cell.strip() for cell in cells if cell.strip() not in ("", '""')]
    return len(names) > 1 and all(map(NAME.fullmatch, names))


def match_columns(columns: Collection[str], fields: Collection[str]) -> dict[str, str]:
    """Maps columns to the fields that they are in another spelling: `ORDER ID` → `order_id`."""
    unmatched = {fold_name(name): name for name in sorted(fields) if name not in columns}
    counts = Counter(map(fold_name, columns))
    return {
        column: unmatched[folded]
        for column in columns
        if (folded := fold_name(column)) in unmatched
        and counts[folded] == 1
        and column not in fields
    }


def fold_name(name: str) -> str:
    """Returns a name in lower case and without the spaces, `_` and `-` between its words."""
    return re.sub(r"(?<=\w)[ _-]", "", name).casefold()


def rename_fields(row: dict[str, Any], names: dict[str, str]) -> dict[str, Any]:
    return {names.get(column, column): x for column, x in row.items()} if names else dict(row)


# ── values ──


def cell_value(text: str) -> Any:
    """The value of a cell that is not empty."""
    word = text.strip()
    if INTEGER.fullmatch(word):
        return int(word)
    if NUMBER.fullmatch(word):
        return float(word) if repr(float(word)) == word else text
    if word[:1] in ("[", "{", "("):
        try:
            return JSON_DECODER.decode(word)
        except msgspec.DecodeError, RecursionError:
            value = parse_literal(word)
            return value if isinstance(value, list | dict) else text
    return WORDS.get(word, text)


def log_rows(table: CsvTable) -> Iterator[Row]:
    """The rows as lines of a log. An empty cell is a missing field."""
    table.strip_padding()
    columns = [{row.get(column, "") for _, row in table.rows} for column in table.columns]
    numbers = _formatted_numbers([set(map(str.strip, texts)) - {""} for texts in columns])
    values: dict[str, Any] = {}
    for text in set().union(*columns):
        if word := text.strip():
            values[text] = numbers[word] if word in numbers else cell_value(text)
    for line, row in table.rows:
        yield line, {column: values[text] for column, text in row.items() if text in values}


def _formatted_numbers(columns: list[set[str]]) -> dict[str, float]:
    """The cells of columns that are printed in one format, such as `%.3f`, as numbers.

    That loses nothing, unless another cell of the table has the same number in other digits.
    """
    formatted = [texts for texts in columns if _has_one_format(texts)]
    if not formatted:
        return {}
    every = {text for texts in columns for text in texts if NUMBER.fullmatch(text)}
    spellings = Counter(float(text) for text in every if not INTEGER.fullmatch(text))
    numbers: dict[str, float] = {}
    for texts in formatted:
        if all(spellings[float(text)] == 1 and math.isfinite(float(text)) for text in texts):
            numbers |= {text: parse_float(text) for text in texts}
    return numbers


def _has_one_format(texts: set[str]) -> bool:
    """Are these several numbers with equally many decimal places, and all or none with an exponent?

    Numbers that a spreadsheet may have rounded (ROUNDED) do not count.
    """
    formats = set()
    for text in texts:
        number = NUMBER.fullmatch(text)
        if number is None or not number[1] or ROUNDED.fullmatch(text):
            return False
        formats.add((len(number[1]), number[2] is None))
    return len(texts) > 1 and len(formats) == 1
