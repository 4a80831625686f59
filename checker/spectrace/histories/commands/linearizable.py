"""`spectrace linearizable`: searches for a linearization of a history of clients."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Annotated, Any

import msgspec
from typer import Argument, Option

from spectrace.core.base.errors import UsageError
from spectrace.core.commands import options
from spectrace.core.models.plain.floats import JSON_DECODER
from spectrace.core.report.output import is_stdout
from spectrace.core.spec.language.settings import parse_duration
from spectrace.histories.api import linearizable
from spectrace.histories.objects.json_values import canonical
from spectrace.histories.result import MAX_STATES
from spectrace.logs.events.expressions import MISSING


def parse_initial_values(texts: Iterable[str]) -> dict[object, object]:
    """Parses the values of --initial: VALUE or KEY=VALUE, in JSON or as plain text."""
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
        return canonical(JSON_DECODER.decode(text))
    except msgspec.DecodeError:
        return MISSING


def _parse_value(text: str) -> Any:
    return text if (value := _decode_json(text)) is MISSING else value


def command(
    history: Annotated[
        str,
        Argument(
            metavar="HISTORY",
            help="Requests and responses of clients (NDJSON, JSON, CSV or EDN), or `-`.",
        ),
    ],
    more: Annotated[
        list[str] | None,
        Argument(
            metavar="[HISTORY...]", help="More files of the same history; their lines need times."
        ),
    ] = None,
    object: Annotated[
        str | None,
        Option(
            "--object",
            metavar="SPEC",
            help=(
                "Sequential spec of the object (default: a shipped object that has the operations)."
            ),
        ),
    ] = None,
    instance: options.Instance = None,
    whole: Annotated[
        bool, Option("--whole", help="One object or store, not one for each key.")
    ] = False,
    max_states: Annotated[
        int, Option("--max-states", metavar="N", help="Stop at N configurations.", min=1)
    ] = MAX_STATES,
    time_limit: options.TimeLimit = None,
    initial: Annotated[
        list[str] | None,
        Option(
            "--initial",
            metavar="[KEY=]VALUE",
            help="Initial value, in JSON (default: nothing).",
        ),
    ] = None,
    any_initial: Annotated[bool, Option("--any-initial", help="Allow any initial value.")] = False,
    uncertainty: Annotated[
        str,
        Option(
            "--uncertainty",
            metavar="TIME",
            help="Maximum clock skew between clients, such as 5ms.",
        ),
    ] = "0",
    html: options.Html = None,
    brief: options.Brief = False,
    verbose: options.Verbose = False,
    strict: options.Strict = False,
    json: options.Json = False,
    isolation: Annotated[
        str | None,
        Option(
            metavar="LEVEL",
            help="Check transactions for serializable, snapshot-isolation or read-committed.",
        ),
    ] = None,
    config: options.Config = None,
    library: options.Library = None,
) -> int:
    """Is a history of clients linearizable?

    Exit codes: 0 accepted, 1 usage, a history that cannot be read, 14 rejected, 20 inconclusive: a
    bound was hit, or no outcome or order is known.
    """
    is_stdout(html, json)  # rejects `--html -` with --json before the work starts
    seconds = parse_duration(time_limit) if time_limit else None
    answer = linearizable(
        [history, *(more or ())],
        object,
        instance,
        whole=whole,
        max_states=max_states,
        initial=parse_initial_values(initial or ()) or None,
        any_initial=any_initial,
        uncertainty=uncertainty,
        time_limit=seconds,
        strict=strict,
        isolation=isolation,
        config=config,
        library=library or (),
    )
    return options.print_result(answer, json, html=html, brief=brief, verbose=verbose)
