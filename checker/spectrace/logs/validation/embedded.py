r"""Parses the strings in a log line that hold JSON, so that their unread parts can be reported.

survey.py finds the values of a log that validation never reads: it changes each, and looks whether
that matters. If a string with JSON counted as one value, a binding with `json(body).stage` would
seem to read all of this line, although it leaves `body.size` unread:

    {"body": "{\"stage\": \"open\", \"size\": 3}"}

So the survey changes a part of the unpacked line, and packs it again for the binding to read.
"""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from spectrace.logs.events.functions import ParsedText, parse_json


def unpack(value: Any) -> Any:
    """A copy in which each text with a JSON object or list is replaced by that."""
    if type(value) is dict:
        return {key: unpack(part) for key, part in value.items()}
    if type(value) is list:
        return list(map(unpack, value))
    if type(value) is str and value.lstrip().startswith(("{", "[")):
        with suppress(ValueError, RecursionError):
            return parse_json(value) or value
    return value


def repack(changed: Any, original: Any) -> Any:
    """Undoes `unpack(original)` in a changed copy of it."""
    if type(changed) is type(original) is dict:
        return {key: repack(part, original.get(key)) for key, part in changed.items()}
    if type(changed) is type(original) is list:
        return list(map(repack, changed, original))
    if type(original) is not str or type(changed) not in (dict, list):
        return changed
    if repr(changed) == repr(unpack(original)):  # not `==`, as some changes equal any text
        return original
    text = ParsedText(changed)
    text.value = changed
    return text
