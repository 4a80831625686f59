"""Merges the records (NDJSON logs) of the nodes of a real cluster into one, after `spectrace run`.

The result has one header line, and its lines are numbered anew. spectrace_impl/records/merge.py
decides their order. The header says what the records of the nodes have lacked.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path

import msgspec

from spectrace.logs.files.lines import Log, LogLine
from spectrace_impl.records.merge import merge_lines
from spectrace_impl.records.pieces import Pieces
from spectrace_impl.runtime.records.journal import list_pieces

OF_PIECE = ("piece", "lines", "open", "continued")  # keys of a header that are about its file


def list_logs(files: Iterable[Path]) -> list[Log]:
    """The contiguous pieces of these records."""
    paths = (path for file in files for path in list_pieces(file))
    return [Log(str(path)) for path in paths if path.exists() and path.stat().st_size]


def merge_records(files: list[Path], fault: str | None = None) -> Iterator[bytes]:
    """Merges records: first the header line, then all events in a causal order.

    fault: the spec fault with which the run has ended. Raises UsageError.
    """
    if not (logs := list_logs(files)):
        return
    pieces = Pieces(logs, is_whole=False)
    header = {key: x for key, x in pieces.header.data.items() if key not in OF_PIECE}
    if pieces.missing:
        header["missing"] = pieces.missing
    events = (line.data for line in merge_lines(list(map(_list_events, pieces.read()))))
    failure = [{"at": time.time(), "event": "failure", "reason": fault}] if fault else []
    for n, data in enumerate(chain([header], events, failure), 1):
        yield msgspec.json.encode({"n": n} | data | {"n": n}) + b"\n"


def _list_events(lines: Iterable[LogLine]) -> Iterator[LogLine]:
    """The second piece of a node repeats its state; that line is left out, like the headers."""
    begun = False
    for line in lines:
        event = line.data.get("event")
        if event != "run" and not (event == "resume" and begun):
            begun = True
            yield line
