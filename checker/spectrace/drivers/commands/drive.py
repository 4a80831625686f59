"""`spectrace drive`: tests code by taking the steps of a spec in it."""

from __future__ import annotations

import sys
from contextlib import ExitStack, redirect_stdout
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.base.stops import REPORTS_INTERRUPT
from spectrace.core.commands import options
from spectrace.core.report.output import is_stdout
from spectrace.core.spec.language.settings import parse_definitions, parse_duration
from spectrace.drivers.api import drive


def command(
    driver: Annotated[
        str,
        Argument(
            metavar="SPEC",
            help="A spec to drive COMMAND with, or a Python driver: FILE.py[:CLASS].",
        ),
    ],
    command: Annotated[
        list[str] | None,
        Argument(metavar="COMMAND", help="After `--`: a program that speaks the protocol."),
    ] = None,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    seed: Annotated[int, Option("--seed", metavar="S", help="Random seed.", min=0)] = 0,
    steps: Annotated[
        int, Option("--steps", metavar="N", help="Total length of the random walks.", min=0)
    ] = 20_000,
    depth: Annotated[
        int, Option("--depth", metavar="D", help="Maximum length of a walk.", min=1)
    ] = 200,
    no_tour: Annotated[
        bool, Option("--no-tour", help="Do not take every transition after the walks.")
    ] = False,
    max_transitions: Annotated[
        int,
        Option(
            "--max-transitions",
            metavar="N",
            help="With more transitions, guided walks replace the tour.",
            min=0,
        ),
    ] = 250_000,
    replay: Annotated[
        Path | None,
        Option("--replay", metavar="FILE", help="Take only the steps of this trace."),
    ] = None,
    threads: Annotated[
        int | None, Option("--threads", metavar="N", help="Let the calls of N threads overlap.")
    ] = None,
    schedules: Annotated[
        int | None,
        Option("--schedules", metavar="N", help="Schedules to try with --threads (default 2,000)."),
    ] = None,
    no_shrink: Annotated[bool, Option("--no-shrink", help="Do not shorten a failure.")] = False,
    no_saved: Annotated[
        bool, Option("--no-saved", help="Neither replay nor save failures in .spectrace/.")
    ] = False,
    step_timeout: Annotated[
        str, Option("--step-timeout", metavar="TIME", help="A longer step counts as hanging.")
    ] = "10s",
    time_limit: options.TimeLimit = None,
    verbose: Annotated[
        bool,
        Option("--verbose", "-v", help="Also print timings, and the conversation with COMMAND."),
    ] = False,
    html: options.Html = None,
    brief: options.Brief = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Test code by taking the steps of a spec in it.

    `spectrace drive driver.py` runs a Python driver. `spectrace drive SPEC -- COMMAND` drives a
    program in any language: see `spectrace docs drive-protocol`. Exit code 14 means that the code
    differs from the spec.
    """
    is_stdout(html, json)
    _, seconds = options.parse_limits(None, time_limit)
    # What the code prints must not get into the result.
    with redirect_stdout(sys.stderr), ExitStack() as cleanup:
        cleanup.callback(REPORTS_INTERRUPT.reset, REPORTS_INTERRUPT.set(True))
        result = drive(
            driver,
            instance,
            parse_definitions(define or ()),
            command=command or None,
            faults=faults or "",
            seed=seed,
            steps=steps,
            depth=depth,
            tour=not no_tour,
            max_transitions=max_transitions,
            time_limit=seconds,
            step_timeout=parse_duration(step_timeout),
            shrink=not no_shrink,
            saved=not no_saved,
            replay=replay,
            echo=_echo if verbose else None,
            threads=threads,
            strict=strict,
            schedules=schedules,
        )
    return options.print_result(result, json, html=html, brief=brief, verbose=verbose)


def _echo(text: str) -> None:
    sys.stderr.write(text)
