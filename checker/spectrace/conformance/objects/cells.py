"""The rows of a table as lines of a history.

Tools write `NULL`, `NA` or `<nil>` where there is no value. Such a placeholder is an empty cell,
unless an operation writes it. Two spellings that are both written are two values.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.conformance.logs.lines import LogLine
from spectrace.conformance.logs.tables import ROUNDED, ROUNDED_HINT, CsvTable, cell_value
from spectrace.conformance.objects import fields
from spectrace.conformance.objects.json_values import canonical, value_text

VALUES = {*fields.ARGUMENTS, *fields.ANSWERS, *fields.OLD, *fields.NEW}
TIMES = {*fields.FIRST, *fields.LAST, *fields.LENGTHS, *fields.STAMPS} - VALUES
COMPARED = {*VALUES, *fields.KEYS, *fields.CALL_IDS, *fields.CLIENTS}
WITHOUT_ARGUMENT = {"read", "dequeue", "acquire", "release", "increment", "decrement"}
DECIMAL_COMMA = re.compile(r" *-?\d+,\d+(?:[eE][+-]?\d+)? *", re.ASCII)


def table_lines(table: CsvTable) -> Iterator[LogLine]:
    """The rows of a table. An empty cell is null. Raises UsageError."""
    names = {column: fields.field_name(column) for column in table.columns}
    texts = _cells_that_stay_text(table, names)
    decimal_comma = _has_decimal_commas(table, names)
    holds_texts = _appends_texts(table, names)
    for number, row in table.rows:
        data: dict[str, Any] = dict.fromkeys(table.columns)
        for column, cell in row.items():
            if not cell:
                continue
            name = names[column]
            if name in COMPARED and ROUNDED.fullmatch(cell):
                what = f"`{column}` is {cell}: a spreadsheet has rounded it"
                raise UsageError(f"{table.name}:{number}: {what}", ROUNDED_HINT)
            if decimal_comma and name in TIMES and DECIMAL_COMMA.fullmatch(cell):
                cell = cell.replace(",", ".")
            if cell in texts and name in COMPARED:
                data[column] = cell
            elif not (name in VALUES and fields.is_placeholder(cell)):
                value = cell_value(cell)
                is_piece = holds_texts and name in VALUES and isinstance(value, int | float)
                data[column] = cell if is_piece else value
        yield LogLine(table.name, number, data)


def _appends_texts(table: CsvTable, names: dict[str, str]) -> bool:
    """Does the history append to texts? Then `1.0` and `true` are pieces of one."""
    operations = [column for column in table.columns if names[column] in fields.NAMES]
    if not any(row.get(c, "").lower() == "append" for _, row in table.rows for c in operations):
        return False
    return not any(cell.startswith("[") for _, row in table.rows for cell in row.values())


def _has_decimal_commas(table: CsvTable, names: dict[str, str]) -> bool:
    """Spreadsheets use semicolons where the comma is the decimal mark."""
    times = (cell for _, row in table.rows for c, cell in row.items() if names[c] in TIMES)
    return table.separator == ";" and not any("." in cell for cell in times)


def _cells_that_stay_text(table: CsvTable, names: dict[str, str]) -> set[str]:
    """The written cells that would otherwise be mistaken for no value, or for another value."""
    written: dict[str, set[str]] = defaultdict(set)
    for _, row in table.rows:
        cells = {names[column]: cell for column, cell in row.items()}
        for name in _written_columns(cells):
            if cells.get(name):
                written[name].add(cells[name])
    texts = set()
    for column in written.values():
        spellings = defaultdict(list)
        for cell in column:
            value = cell_value(cell)
            if not isinstance(value, str | list | dict):
                spellings[value_text(canonical(value))].append(cell)
            if value is not None and fields.is_placeholder(cell):
                texts.add(cell)
        for usual, same in spellings.items():
            if len(same) > 1:
                texts |= set(same) - {usual}
    return texts


def _written_columns(cells: dict[str, str]) -> tuple[str, ...]:
    """The columns of a row whose values the operation can store."""
    meanings = fields.possible_actions(fields.first(cells, (*fields.NAMES, "type"), "").strip())
    if "cas" in meanings:
        return (fields.first_name(cells, fields.NEW) or "",)
    return () if WITHOUT_ARGUMENT.intersection(meanings) else fields.ARGUMENTS
