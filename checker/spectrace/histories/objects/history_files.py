"""Detects the format of a history's file, and parses it into one dict for each entry.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. The format
is told from the first bytes:

    NDJSON         {"op": "read", …} on each line
    a JSON array   [{…}, {…}], also wrapped as in {"history": […]}
    a table        CSV with a header; see cells.py
    EDN            {:type :invoke, :f :read, …}, the Clojure notation of Jepsen's `history.edn`
    columns        `process :type :f value` on each line, as in Jepsen's `history.txt`

histories.py interprets the fields.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import TOO_DEEP
from spectrace.histories.objects.cells import table_lines
from spectrace.histories.objects.fields import CLIENTS
from spectrace.logs.files.edn import COLUMNS, Notations, NotEdn, parse_columns, parse_forms
from spectrace.logs.files.encodings import encoding_error
from spectrace.logs.files.layouts import FRAME
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.numbers import JSON_DECODER

# After blanks and `;` comments, EDN begins with a bracket, or with a `#` tag before one.
EDN_START = re.compile(rb"(?:\s|;[^\n]*\n)*+(?:[{\[(]|#[_\w.:/-]*\s*[{\[(#])")
HINT = "`spectrace docs linearizable` explains histories"


def read_lines(log: Log) -> Iterator[LogLine]:
    """Yields the objects in a file, with their places. Raises UsageError, RecursionError."""
    data = log.bytes()
    first = data.lstrip()[:1]
    # `{'` begins the text of a Python dict, which is left to the reader of JSON lines.
    is_edn = first in (b"{", b"[") and not _is_json(data) and not data.lstrip().startswith(b"{'")
    if is_edn or _has_bracketed_prefix(data):
        yield from _edn(log, data)
    elif first == b"[":
        yield from _array(log, data)
    elif first in (b"{", b""):
        lines = _indented_object(log, data) or list(log)
        may_be_wrapper = len(lines) == 1 and not any(n in lines[0].data for n in CLIENTS)
        lists = [v for v in lines[0].data.values() if _is_object_list(v)] if may_be_wrapper else []
        if len(lists) == 1:  # `{"history": [...]}`
            for name in (name for name, x in lines[0].data.items() if x is not lists[0]):
                log.warnings[name] = f"{log.name}: `{name}` beside the operations is not read"
            yield from (LogLine(log.name, n, x) for n, x in enumerate(lists[0], 1))
        else:
            yield from lines
    elif not EDN_START.match(data) and (table := log.table()):
        log.has_types = False
        yield from table_lines(table)
        log.warnings |= table.warnings
    elif first == b"`":
        raise UsageError(f"{log.name}: it begins with a code fence", "remove the lines with ```")
    else:
        yield from _edn(log, data)


def _indented_object(log: Log, data: bytes) -> list[LogLine]:
    """Parses a file that is one JSON object over several lines, and contains a list of objects.

    Returns that object as a single line, or an empty list for any other file.
    """
    # FRAME matches a data frame that pandas has written as one JSON object.
    if not re.match(rb"\s*\{[ \t]*[\r\n]", data) or FRAME.match(data):
        return []
    try:
        whole = JSON_DECODER.decode(log.limit_json(data))
    except msgspec.DecodeError:
        return []
    log.warn_of_repeated_fields(data, whole)
    return [LogLine(log.name, 1, whole)] if any(map(_is_object_list, whole.values())) else []


def _has_bracketed_prefix(data: bytes) -> bool:
    """Does it begin like `[main] INFO jepsen.util - 3 :invoke :read nil`? No vector does."""
    return re.match(rb"\s*\[[^][{}\n]+\][^\n;]*\w", data) is not None


def _is_object_list(x: Any) -> bool:
    return isinstance(x, list) and bool(x) and all(isinstance(y, dict) for y in x)


def _is_json(data: bytes) -> bool:
    """Does the file begin like JSON? In an EDN map, no colon follows a key."""
    return re.match(rb"\s*\[?\s*(\{\s*(\"([^\"\\]|\\.)*\"\s*:|\})|[^:{]*\Z)", data) is not None


def _array(log: Log, data: bytes) -> Iterator[LogLine]:
    try:
        items = JSON_DECODER.decode(log.limit_json(data))
    except msgspec.DecodeError as why:
        raise UsageError(f"{log.name}: not JSON: {why}") from None

    log.warn_of_repeated_fields(data, items)
    for n, x in enumerate(items, 1):
        if not isinstance(x, dict):
            raise UsageError(f"{log.name}: element {n} is not an object", HINT)
        yield LogLine(log.name, n, x)


def _is_cut_off(last: str, has_columns: bool) -> bool:
    """Is the text after the last line end only the start of an operation?"""
    if has_columns:
        matched = COLUMNS.match(last)
        if not (matched and matched[4]):
            return bool(last.strip())
        last = matched[4].partition("\t")[0]
    try:
        parse_forms(last)
    except NotEdn as why:
        # An unmatched bracket closes a form of earlier lines.
        return not str(why).startswith(("unmatched", TOO_DEEP))
    return False


def _edn(log: Log, data: bytes) -> Iterator[LogLine]:
    notations = Notations() if b'"' in data or b"#{" in data else None
    begins_form = data.lstrip()[:1] in (b"{", b"[", b"(", b"#", b";")
    parse = parse_forms if begins_form and not _has_bracketed_prefix(data) else parse_columns
    # Other lines and the free text of an error are not used, so they may have any bytes.
    is_lenient = parse is parse_columns and not data.isascii()
    text = data.decode(errors="surrogateescape") if is_lenient else log.decode(data)
    try:
        text = re.sub(r"\r\n?", "\n", text)
        whole, _, last = text.rpartition("\n")
        if whole.strip() and _is_cut_off(last, parse is parse_columns):
            log.truncated_line = text.count("\n") + 1
            text = whole
        forms = list(parse(text, notations))
    except NotEdn as why:
        raise UsageError(f"{log.name}:{why.line}: not EDN: {why}", HINT) from None
    if notations and notations.confusion:
        log.warnings["spelling"] = "{}:{}: {}".format(log.name, *notations.confusion)
    if not forms:
        hint = "`spectrace extract` converts a text log to a history: see `spectrace docs extract`"
        what = "this is not JSON, CSV, EDN, or lines of `process :type :f value`"
        raise UsageError(f"{log.name}: {what}", hint)
    for n, x in forms:
        if not isinstance(x, dict):
            raise UsageError(f"{log.name}:{n}: this is not a map", HINT)
        if is_lenient and "\\udc" in repr(x):
            raise encoding_error(f"{log.name}:{n}", log.encoding)
        yield LogLine(log.name, n, x)
