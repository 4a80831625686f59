"""Reads traces of Apalache, Quint, TLC and spectrace as ITF objects."""

from __future__ import annotations

from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.base.source import decode_text
from spectrace.report.trace import tlc


def read_text(data: bytes, name: str) -> str:
    """The text of a file.  Raises UsageError."""
    try:
        return decode_text(data)
    except UnicodeDecodeError as why:
        raise UsageError(
            f"{name} is not {why.encoding.upper()}: {why.reason} at byte {why.start}"
        ) from None


def is_trace(data: bytes, named: bool = False) -> bool:
    """Does a file hold a trace of states rather than a log?

    named: the file's name indicates a single JSON document.
    """
    try:
        text = read_text(data, "").strip()
    except UsageError:
        return named and b'"states"' in data
    if text[:1] != "{":
        return text[:1] != "[" and tlc.has_behaviour(text)
    try:
        found = msgspec.json.decode(text)
    except (msgspec.DecodeError, ValueError, RecursionError):
        return (
            not begins_log(text.encode())
            and (named or "\n" in text)
            and ('"states"' in text or '"state"' in text)
        )
    return (_is_itf(found) and (named or "vars" in found)) or tlc.from_json(found, "") is not None


def begins_log(first: bytes) -> bool:
    """Is the first line a whole JSON object?"""
    try:
        return isinstance(msgspec.json.decode(first.partition(b"\n")[0]), dict)
    except (msgspec.DecodeError, ValueError, RecursionError):
        return False


def _is_itf(found: Any) -> bool:
    states = found.get("states") if isinstance(found, dict) else None
    return isinstance(states, list) and all(isinstance(s, dict) for s in states)


def read_itf(data: bytes, name: str) -> dict[str, Any]:
    """The ITF object in the content of a file.  Raises UsageError."""
    text = read_text(data, name)
    if text.lstrip()[:1] not in ("{", "[") and tlc.has_behaviour(text):
        return tlc.from_text(text, name)
    try:
        found = msgspec.json.decode(text)
        if (from_tlc := tlc.from_json(found, name)) is not None:
            return from_tlc
    except (msgspec.DecodeError, ValueError) as why:
        raise UsageError(f"{name} is not JSON: {why}") from None
    except RecursionError:
        raise UsageError(f"{name} is nested too deep") from None
    if not _is_itf(found):
        raise UsageError(f"{name} is not an ITF trace: it has no list of states")
    return dict(found)
