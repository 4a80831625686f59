"""`spectrace linearizable`: searches for a linearization of a history of clients.

A history is a log of the calls that clients made to a store, lock or queue, with the replies. This
file only declares the flags and parses `--initial`. `derive_flags` passes their values as keywords
to the library function `linearizable` (../api.py), which does the check.
"""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.commands import REPORT_FLAGS, Flag, Printer, derive_flags, reword
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import NestingError, limit_json
from spectrace.histories.api import linearizable
from spectrace.histories.objects.json_values import canonical
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.numbers import JSON_DECODER


def parse_initial_values(texts: Iterable[str]) -> dict[object, object]:
    """Parses the values of --initial: VALUE or KEY=VALUE, in JSON or as plain text.

    In the result, the key None stands for every key without a value of its own.
    """
    values: dict[object, object] = {}
    for text in texts:
        if (value := _decode_json(text)) is MISSING and "=" in text:
            key, value = (_parse_value(x) for x in text.split("=", 1))
            values.setdefault(key if isinstance(key, int | float | str) else str(key), value)
        elif None in values:
            raise UsageError("--initial: two values for every key", "KEY=VALUE is for one")
        else:
            values[None] = _parse_value(text)
    return values


def _decode_json(text: str) -> Any:
    try:
        return canonical(JSON_DECODER.decode(limit_json(text)))
    except NestingError as error:
        raise UsageError(f"--initial is {error}") from None
    except msgspec.DecodeError:
        return MISSING


def _parse_value(text: str) -> Any:
    return text if (value := _decode_json(text)) is MISSING else value


FLAGS = [
    Flag("HISTORY", "Requests and responses of clients (NDJSON, JSON, CSV or EDN), or `-`."),
    Flag(
        "[HISTORY...]", "More files of the same history; their lines need times.", "more", list[str]
    ),
    Flag(
        "--object SPEC",
        "Sequential spec of the object (default: a shipped object that has the operations).",
    ),
    Flag("--whole", "One object or store, not one for each key."),
    reword("max_states", "Stop at N configurations."),
    Flag(
        "--initial [KEY=]VALUE",
        "Initial value, in JSON (default: nothing).",
        kind=list[str],
        parse=parse_initial_values,
    ),
    Flag("--any-initial", "Allow any initial value."),
    Flag(
        "--null-reply REPLY",
        "A read with this status or error text, such as 404, has returned null.",
        kind=list[str],
    ),
    Flag("--uncertainty TIME", "Maximum clock skew between clients, such as 5ms.", default="0"),
    Flag(
        "--isolation LEVEL",
        "Check transactions for serializable, snapshot-isolation or read-committed; "
        "the prefix strong-session- adds the order of each client, and strong- real time.",
    ),
    Flag("--audit TIME", "How long the linearization is replayed: 10s, `full` or `off`."),
    Flag("--explain", "Also print the order of the operations."),
    Flag("--output -o FILE", "After an ACCEPT, write that order as an ITF trace.", kind=Path),
    *REPORT_FLAGS,
]


@derive_flags(linearizable, FLAGS)
def command(printer: Printer, history: str, more: list[str] | None = None, **keywords: Any) -> int:
    """Is a history of clients linearizable?

    Exit codes: 0 accepted, 1 usage or an unreadable history, 2 error in the spec of --object,
    14 rejected, 20 inconclusive, 71 the audit contradicts an ACCEPT,
    130 interrupted.
    """
    return printer.print(linearizable([history, *(more or ())], **keywords))
