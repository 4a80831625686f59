"""Merges the records (NDJSON logs) of the nodes of a real cluster into one, after `spectrace run`.

The result has one header line, and its lines are numbered anew. spectrace_impl/records/merge.py
decides their order. A node's record may be rotated into two files, its *pieces* (journal.py). The
header has `part` if the record of any node begins in the middle of the run.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from itertools import chain
from pathlib import Path

import msgspec

from spectrace.core.interface.files import exists
from spectrace.logs.files.lines import Log, LogLine
from spectrace_impl.records.lines import read_record
from spectrace_impl.records.merge import merge_lines
from spectrace_impl.runtime.records.journal import list_pieces


def merge_records(files: list[Path], fault: str | None = None) -> Iterator[bytes]:
    """Merges records: first the header line, then all events in a causal order.

    fault: the spec fault with which the run has ended.
    """
    existing = [f for f in files if exists(f)]
    headers = [next((x.data for x in _read_lines(f)), {}) for f in existing]
    n = 0
    if header := next((h for h in headers if h.get("event") == "run"), None):
        kept = {k: v for k, v in header.items() if k not in ("piece", "part")}
        if any(h.get("part") for h in headers):
            kept["part"] = True
        n += 1
        yield msgspec.json.encode({**kept, "n": n}) + b"\n"
    for line in merge_lines([_read_events(f) for f in existing]):
        n += 1
        yield msgspec.json.encode({**line.data, "n": n}) + b"\n"
    if fault and n:
        failure = {"n": n + 1, "at": time.time(), "event": "failure", "reason": fault}
        yield msgspec.json.encode(failure) + b"\n"


def _read_lines(path: Path) -> Iterator[LogLine]:
    return chain.from_iterable(read_record(Log(str(p))) for p in list_pieces(path))


def _read_events(path: Path) -> Iterator[LogLine]:
    """The events of all pieces.

    The second piece repeats the state of the node; that line is left out.
    """
    begun = False
    for line in _read_lines(path):
        event = line.data.get("event")
        if event != "run" and not (event == "resume" and begun):
            begun = True
            yield line
