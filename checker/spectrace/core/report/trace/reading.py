"""Reads traces of Apalache, Quint, TLC and spectrace as ITF objects.

ITF is the JSON format for traces of Apalache and Quint, and TLC's notations are converted to it
(tlc.py). The format is recognized from the content. A *trace*, which is a list of states, must also
be told from a *log*, which has one JSON object for each event on a line of its own.
"""

from __future__ import annotations

from typing import Any

import msgspec

from spectrace.core.base.errors import UsageError
from spectrace.core.base.nesting import NestingError, limit_json
from spectrace.core.base.source import decode_text
from spectrace.core.base.spec_files import refuse_gzip
from spectrace.core.report.trace import tlc


def read_text(data: bytes, name: str) -> str:
    """Decodes the content of a file. Raises UsageError."""
    refuse_gzip(data, name)
    try:
        return decode_text(data)
    except UnicodeDecodeError as error:
        problem = f"{error.reason} at byte {error.start}"
        raise UsageError(f"{name} is not {error.encoding.upper()}: {problem}") from None


def is_trace(data: bytes, named: bool = False) -> bool:
    """Whether a file holds a trace of states rather than a log.

    `named` says that the file's name indicates a single JSON document. A damaged file that looks
    like a trace counts as one, so that the error is reported by the reader of traces.
    """
    try:
        text = read_text(data, "").strip()
    except UsageError:
        return named and b'"states"' in data
    if not text.startswith("{"):
        return not text.startswith("[") and tlc.has_trace(text)
    try:
        document = msgspec.json.decode(limit_json(text))
    except msgspec.DecodeError, ValueError, RecursionError:
        may_be_one_document = (named or "\n" in text) and not begins_log(text.encode())
        return may_be_one_document and ('"states"' in text or '"state"' in text)
    if _is_itf(document) and (named or "vars" in document):
        return True
    return tlc.from_json(document, "") is not None


def begins_log(first: bytes) -> bool:
    """Whether the first line is a whole JSON object."""
    try:
        return isinstance(msgspec.json.decode(limit_json(first.partition(b"\n")[0])), dict)
    except msgspec.DecodeError, ValueError, RecursionError:
        return False


def _is_itf(document: Any) -> bool:
    states = document.get("states") if isinstance(document, dict) else None
    return isinstance(states, list) and all(isinstance(state, dict) for state in states)


def read_itf(data: bytes, name: str) -> dict[str, Any]:
    """Reads a trace in any of the supported formats as an ITF object. Raises UsageError."""
    text = read_text(data, name)
    if not text.lstrip().startswith(("{", "[")) and tlc.has_trace(text):
        return tlc.from_text(text, name)
    try:
        document = msgspec.json.decode(limit_json(text))
        if (from_tlc := tlc.from_json(document, name)) is not None:
            return from_tlc
    except (msgspec.DecodeError, ValueError) as error:
        raise UsageError(f"{name} is not JSON: {error}") from None
    except NestingError as error:
        raise error.locate(name) from None
    if not _is_itf(document):
        raise UsageError(f"{name} is not an ITF trace: it has no list of states")
    return dict(document)
