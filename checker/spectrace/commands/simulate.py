"""`spectrace simulate`: random walks through an instance."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from typer import Option

from spectrace.checking.simulation import parse_weights, simulate
from spectrace.commands import options
from spectrace.language.settings import parse_definitions
from spectrace.report.output import is_stdout

# ── on the command line ──


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    traces: Annotated[int, Option("--traces", metavar="N", help="How many walks.", min=1)] = 100,
    depth: Annotated[
        int, Option("--depth", metavar="D", help="The most steps of a walk.", min=0)
    ] = 50,
    seed: Annotated[
        int | None, Option("--seed", metavar="S", help="The same seed, the same walks.", min=0)
    ] = None,
    weight: Annotated[
        list[str] | None,
        Option(
            "--weight",
            metavar="ACTION=W",
            help="Choose an action more or less often than the others, which have weight 1.",
        ),
    ] = None,
    no_deadlock: options.NoDeadlock = False,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    output: Annotated[
        Path | None,
        Option(
            "-o", "--output", metavar="FILE", help="Write behaviours here, as ITF (`-`: to stdout)."
        ),
    ] = None,
    brief: options.Brief = False,
    json: options.Json = False,
) -> int:
    """Walk through an instance at random.

    Exit code 0 says that nothing wrong was seen, which proves nothing.  -o writes ITF: the walk
    that shows something
    wrong, or else all walks, numbered.
    """
    aside = is_stdout(output, json)
    max_bytes, seconds = options.parse_limits(max_memory, time_limit)
    answer = simulate(
        spec,
        instance,
        parse_definitions(define or ()),
        traces=traces,
        depth=depth,
        seed=seed,
        deadlock=not no_deadlock,
        max_memory=max_bytes,
        time_limit=seconds,
        faults=faults or "",
        weights=parse_weights(weight or ()),
    )
    if output:
        files = answer.save(output)
        answer.files = [] if aside else files
    return options.print_result(answer, json, aside, brief=brief)
