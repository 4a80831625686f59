"""Converts the rows of a CSV table into the JSON-like lines of a history.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. A table has
no types, and the verdict depends on which values are equal. So the meaning of a cell is decided
from the whole table, mainly from what its operations *write*, that is, store in the object:

- Tools write `NULL`, `NA` or `<nil>` where there is no value. Such a placeholder is an empty cell,
  unless an operation writes it.
- Two spellings that are both written, such as `1` and `1.0`, are two values. Likewise, spaces
  around a cell are padding unless they alone tell two written values apart.
- If the history appends to texts, a number is a piece of text, and keeps its spelling.
- A bare `true` is a truth value, but `"true"` inside a JSON cell is a string. If a table has both,
  the bare cell may be either, so the table is refused.

Throughout, `names` maps each column's heading to its standard field name (fields.py). A `row` has
the text of its cells by heading, and `cells` has the same by field name. The constants of fields.py
list the field names for one purpose: NAMES for the operation's name, and OLD and NEW for the two
values of a `cas` (compare and swap). `cell_value` reads a text as a number, truth value, null or
JSON if it can.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import ROUNDED
from spectrace.histories.objects import fields
from spectrace.histories.objects.json_values import canonical, identity_name, parts_of, value_text
from spectrace.logs.files.lines import LogLine
from spectrace.logs.files.tables import ROUNDED_HINT, CsvTable, cell_value

# The columns with arguments and results, those with times, and all that are compared for equality.
VALUES = {*fields.ARGUMENTS, *fields.ANSWERS, *fields.OLD, *fields.NEW}
TIMES = {*fields.FIRST, *fields.LAST, *fields.LENGTHS, *fields.STAMPS} - VALUES
COMPARED = {*VALUES, *fields.KEYS, *fields.CALL_IDS, *fields.CLIENTS}
# The operations that store no value from their row.
WITHOUT_ARGUMENT = {"read", "dequeue", "acquire", "release", "increment", "decrement"}
WITHOUT_ARGUMENT |= {"remove", "peek"}
DECIMAL_COMMA = re.compile(r" *-?\d+,\d+(?:[eE][+-]?\d+)? *", re.ASCII)


def table_lines(table: CsvTable) -> list[LogLine]:
    """Returns a line for each row of a table. An empty cell is null. Raises UsageError."""
    names = {column: fields.field_name(column) for column in table.columns}
    if table.padded:
        table.strip_padding(_cells_with_own_spaces(table, names))
    lines = list(_decode_rows(table, names))
    _check_unambiguous(table, names, lines)
    return lines


def _cells_with_own_spaces(table: CsvTable, names: dict[str, str]) -> set[str]:
    """Returns the cells whose spaces are data: in appended texts, or to tell values apart."""
    rows = [{names[column]: cell for column, cell in row.items()} for _, row in table.rows]
    if _appends_texts(table, names):
        return {cell for cells in rows for name, cell in cells.items() if name in VALUES}
    # If both "a" and " a" are written, both are kept. The empty text is included so that a written
    # cell of only spaces differs from an empty one.
    written = {cells.get(name, "") for cells in rows for name in _written_columns(cells)} | {""}
    spellings = Counter(cell.strip() for cell in written)
    return {cell for cell in written if spellings[cell.strip()] > 1}


def _decode_rows(table: CsvTable, names: dict[str, str]) -> Iterator[LogLine]:
    """Yields a line for each row, with each cell as a text, a converted value, or None.

    A cell stays text if it is one of `_cells_that_stay_text`, or a number that is a piece of an
    appended text. An empty cell is None, and so is any other placeholder among the VALUES.
    """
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


def _check_unambiguous(table: CsvTable, names: dict[str, str], lines: list[LogLine]) -> None:
    """Raises UsageError if a bare cell such as `true` also occurs as a string inside a JSON
    cell."""
    columns = [column for column in table.columns if names[column] in VALUES]
    line_of_string: dict[str, int] = {}
    for line in lines:
        for column in columns:
            if isinstance(line.data[column], list | dict):
                for part in parts_of(line.data[column]):
                    if isinstance(part, str):
                        line_of_string.setdefault(part, line.number)
    if not line_of_string:
        return
    for line, (_, row) in zip(lines, table.rows, strict=True):
        for column in columns:
            cell = row.get(column)
            if not cell or cell not in line_of_string:
                continue
            value = line.data[column]
            # Values are compared by this name. It is the same for 1 and "1", so they do no harm.
            if identity_name(value) == identity_name(cell):
                continue
            if names[column] in fields.ANSWERS and not _returns_stored_value(row, names):
                continue
            raise UsageError(
                f"{line.place}: `{column}` is ambiguous: the cell {cell} is read as "
                f"{value_text(value)}, but line {line_of_string[cell]} has the string "
                f"{value_text(cell)}",
                "write the value the same way in both cells, or save the history as NDJSON",
            )


def _returns_stored_value(row: dict[str, str], names: dict[str, str]) -> bool:
    """May the result in a row be a stored value, and not just say whether an update succeeded?"""
    cells = {names[column]: cell for column, cell in row.items()}
    return {"cas", "write", "enqueue"}.isdisjoint(_possible_actions(cells))


def _possible_actions(cells: dict[str, str]) -> Collection[str]:
    """Returns the normalised name of a row's operation, and its synonyms."""
    return fields.possible_actions(fields.first(cells, (*fields.NAMES, "type"), "").strip())


def _appends_texts(table: CsvTable, names: dict[str, str]) -> bool:
    """Does the history append to texts? Then `1.0` and `true` are pieces of one."""
    operations = [column for column in table.columns if names[column] in fields.NAMES]
    if not any(
        row.get(c, "").strip().lower() == "append" for _, row in table.rows for c in operations
    ):
        return False
    # If some cell is a JSON list, the appends are to lists.
    return not any(cell.startswith("[") for _, row in table.rows for cell in row.values())


def _has_decimal_commas(table: CsvTable, names: dict[str, str]) -> bool:
    """Do times have a decimal comma? Spreadsheets that write one separate cells by semicolons."""
    times = (cell for _, row in table.rows for c, cell in row.items() if names[c] in TIMES)
    return table.separator == ";" and not any("." in cell for cell in times)


def _cells_that_stay_text(table: CsvTable, names: dict[str, str]) -> set[str]:
    """Returns the written cells that would otherwise be mistaken for null, or for another value.

    If one operation writes `NA`, that cell is a text wherever it is compared. If a column has
    writes of both `1` and `1.0`, the first becomes a number and the second stays a text.
    """
    written: dict[str, set[str]] = defaultdict(set)  # the written cells, by their field name
    for _, row in table.rows:
        cells = {names[column]: cell for column, cell in row.items()}
        for name in _written_columns(cells):
            if cells.get(name):
                written[name].add(cells[name])
        if "cas" in _possible_actions(cells):
            # The new value of a `cas` may also be inside a cell `[old, new]`.
            match cell_value(fields.first(cells, fields.ARGUMENTS, "")):
                case [_, str(new)] if fields.is_placeholder(new):
                    written["new"].add(new)
    texts = set()
    for column in written.values():
        spellings = defaultdict(list)  # the cells for each value, by its usual spelling in JSON
        for cell in column:
            value = cell_value(cell)
            if not isinstance(value, str | list | dict):
                spellings[value_text(canonical(value))].append(cell)
            if value is not None and fields.is_placeholder(cell):
                texts.add(cell)
        # Of several spellings of one value, only the usual one is converted.
        for usual, same in spellings.items():
            if len(same) > 1:
                texts |= set(same) - {usual}
    return texts


def _written_columns(cells: dict[str, str]) -> tuple[str, ...]:
    """Returns the field names under which a row may have a value that its operation stores.

    A row need not have them all. For a `cas` without a cell for the new value, the name is "".
    """
    actions = _possible_actions(cells)
    if "cas" in actions:
        return (fields.first_name(cells, fields.NEW) or "",)
    return () if WITHOUT_ARGUMENT.intersection(actions) else fields.ARGUMENTS
