"""`spectrace scenario`: are these steps possible, in this order?"""

from __future__ import annotations

import sys
from typing import Annotated

from typer import Argument

from spectrace.core.checking.scenario_api import scenario
from spectrace.core.commands import options
from spectrace.core.spec.language.settings import parse_definitions


def command(
    spec: options.SpecOrModule,
    steps: Annotated[
        list[str] | None,
        Argument(
            metavar="[STEP]...",
            help=(
                "Steps as `check` prints them, `...`, `expect EXPR`, or the name of a scenario; "
                "`-` reads stdin. Default: all scenarios."
            ),
        ),
    ] = None,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    config: options.Config = None,
    library: options.Library = None,
    pluscal: options.PlusCal = None,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    html: options.Html = None,
    brief: options.Brief = False,
    verbose: options.Verbose = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Check whether a sequence of steps is possible, and if not, which guard blocks it.

    Exit codes: 0 possible (or as the spec expects), 1 usage, 2 error in a step or the spec, 12 not
    possible (or not as the spec expects), 20 a limit was hit.
    """
    memory, seconds = options.parse_limits(max_memory, time_limit)
    step_lines: list[str] = []
    for step in steps or []:
        step_lines += sys.stdin.read().split("\n") if step == "-" else [step]
    return options.run_and_print(
        lambda _: scenario(
            spec,
            step_lines,
            instance,
            parse_definitions(define or ()),
            faults=faults or "",
            max_memory=memory,
            time_limit=seconds,
            config=config,
            library=library or (),
            strict=strict,
            pluscal=pluscal,
        ),
        json,
        html,
        brief,
        verbose,
    )
