"""`spectrace drive`: tests code by taking the steps of a spec in it."""

from __future__ import annotations

import sys
from contextlib import ExitStack, redirect_stdout
from pathlib import Path
from typing import Any

from spectrace.core.interface.commands import (
    REPORT_FLAGS,
    Flag,
    Printer,
    derive_flags,
    parse_duration,
    reword,
)
from spectrace.core.interface.reports import write_stderr
from spectrace.drivers.api import drive
from spectrace.drivers.runner import REPORTS_INTERRUPT

FLAGS: list[Flag | str] = [
    Flag("SPEC", "A spec to drive COMMAND with, or a Python driver: FILE.py[:CLASS].", "driver"),
    Flag("COMMAND", "After `--`: a program that speaks the protocol.", kind=list[str]),
    Flag("--code-leads", "Run the code's own messages and timers, and test only the properties."),
    Flag(
        "--steps N",
        "Total length of the random walks; --code-leads takes 5 times as many, unless --no-tour.",
        least=0,
    ),
    Flag("--depth D", "Maximum length of a walk.", least=1),
    Flag("--no-tour", "Skip the tour, which takes every transition after the random walks."),
    Flag("--max-transitions N", "With more transitions, guided walks replace the tour.", least=0),
    Flag("--replay FILE", "Take only the steps of this trace, or record of `run`.", kind=Path),
    Flag(
        "--write-tour FOLDER",
        "Only write the tour (or --no-tour: walks) as ITF files.",
        kind=Path,
    ),
    Flag("--no-shrink", "Do not shorten a failure."),
    Flag("--no-saved", "Neither replay nor save failures in .spectrace/."),
    Flag(
        "--step-timeout TIME",
        "A longer step counts as hanging.",
        parse=parse_duration,
        default="10s",
    ),
    *REPORT_FLAGS,
    reword("verbose", "Also print timings, and the conversation with COMMAND."),
    "Races",
    Flag("--threads N", "Test for races: let the calls of N threads overlap.", kind=int),
    Flag("--schedules N", "Schedules to try with --threads (default 2,000).", kind=int),
]


@derive_flags(drive, FLAGS)
def command(printer: Printer, **keywords: Any) -> int:
    """Test code by taking the steps of a spec in it.

    That is model-based testing. With --code-leads it is deterministic simulation testing: the code
    takes its own steps, and the spec's properties judge them.

    `spectrace drive driver.py` runs a Python driver. `spectrace drive SPEC -- COMMAND` drives a
    program in any language: see `spectrace docs drive-protocol`.
    `spectrace drive SPEC --write-tour FOLDER` writes test cases for your own test runner: see
    `spectrace docs test-cases`.

    Exit codes: 0 nothing was found, 1 usage, 2 error in the spec, 10 assumption fails, 12 a
    property is violated, 14 the code differs from the spec, 20 no verdict,
    75 evaluation error, 130 interrupted.
    """
    # What the code prints must not get into the result.
    with redirect_stdout(sys.stderr), ExitStack() as cleanup:
        cleanup.callback(REPORTS_INTERRUPT.reset, REPORTS_INTERRUPT.set(True))
        result = drive(**keywords, echo=write_stderr if printer.verbose else None)
    return printer.print(result)
