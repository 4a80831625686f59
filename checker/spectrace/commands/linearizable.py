"""`spectrace linearizable`: searches for a linearization of a history of clients."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Annotated, Any

import msgspec
from typer import Argument, Option

from spectrace.base.errors import UsageError
from spectrace.commands import options
from spectrace.conformance.api.linearizable import MAX_STATES, linearizable
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects.json_values import canonical
from spectrace.language.settings import parse_duration
from spectrace.report.output import is_stdout

if TYPE_CHECKING:
    pass


def initials(texts: Iterable[str]) -> dict[object, object]:
    """The values of --initial as the argument `initial`.  Each is VALUE or KEY=VALUE, in JSON or as
    plain text.  Raises Mistake.
    """
    found: dict[object, object] = {}
    for text in texts:
        if (value := _decoded(text)) is MISSING and "=" in text:
            key, value = (_plain(x) for x in text.split("=", 1))
            found.setdefault(key if isinstance(key, int | float | str) else str(key), value)
        elif None in found:
            raise UsageError("--initial: two values for every key", "KEY=VALUE is for one")
        else:
            found[None] = _plain(text)
    return found


def _decoded(text: str) -> Any:
    try:
        return canonical(msgspec.json.decode(text))
    except msgspec.DecodeError:
        return MISSING


def _plain(text: str) -> Any:
    return text if (value := _decoded(text)) is MISSING else value


# ── on the command line ──


def command(
    history: Annotated[
        str,
        Argument(
            metavar="HISTORY",
            help="What clients asked and were answered (NDJSON, JSON, CSV or EDN), or `-`.",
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
                "What the object does without concurrency (default: "
                "a shipped object that has the operations)."
            ),
        ),
    ] = None,
    instance: options.Instance = None,
    whole: Annotated[bool, Option("--whole", help="One object, not one for each key.")] = False,
    max_states: Annotated[
        int, Option("--max-states", metavar="N", help="Stop at N configurations.", min=1)
    ] = MAX_STATES,
    time_limit: options.TimeLimit = None,
    initial: Annotated[
        list[str] | None,
        Option(
            "--initial",
            metavar="[KEY=]VALUE",
            help="What there is at first, in JSON (default: nothing).",
        ),
    ] = None,
    any_initial: Annotated[
        bool, Option("--any-initial", help="Keys may hold anything at first.")
    ] = False,
    uncertainty: Annotated[
        str,
        Option(
            "--uncertainty",
            metavar="TIME",
            help="The clocks of two clients may differ by this much, as 5ms.",
        ),
    ] = "0",
    html: options.Html = None,
    brief: options.Brief = False,
    json: options.Json = False,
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
        initial=initials(initial or ()) or None,
        any_initial=any_initial,
        uncertainty=uncertainty,
        time_limit=seconds,
    )
    return options.print_result(answer, json, html=html, brief=brief)
