"""`spectrace scenario`: are these steps possible, in this order?"""

from __future__ import annotations

import sys
from typing import Annotated

from typer import Argument

from spectrace.checking.scenario_api import scenario
from spectrace.commands import options
from spectrace.language.settings import parse_definitions

# ── on the command line ──


def command(
    spec: options.Spec,
    steps: Annotated[
        list[str] | None,
        Argument(
            metavar="[STEP]...",
            help="Steps as they are printed, `...`, `expect EXPR`; or the name of a scenario. `-`: from stdin. "
            "Default: all scenarios.",
        ),
    ] = None,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    html: options.Html = None,
    brief: options.Brief = False,
    json: options.Json = False,
) -> int:
    """Are these steps possible, in this order? If not, which guard forbids them?

    Exit codes: 0 possible (or as the spec says), 1 usage, 2 a step or the spec is wrong, 12 not
    possible (or not as the spec says), 20 a limit came first.
    """
    memory, seconds = options.parse_limits(max_memory, time_limit)
    given = [
        line for x in steps or [] for line in (sys.stdin.read().split("\n") if x == "-" else [x])
    ]
    return options.run_and_print(
        lambda _: scenario(
            spec,
            given,
            instance,
            parse_definitions(define or ()),
            faults=faults or "",
            max_memory=memory,
            time_limit=seconds,
        ),
        json,
        html,
        brief,
    )
