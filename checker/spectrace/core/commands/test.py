"""`spectrace test`: checks every instance of specs against what it expects."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.checking.test_results import format_case, run_tests
from spectrace.core.checking.testing import Case
from spectrace.core.commands import options
from spectrace.core.engines.results import Limits
from spectrace.core.report.output import is_stdout, print_json, print_lines, process_seconds
from spectrace.core.report.text import ProgressLine


def command(
    specs: Annotated[
        list[str] | None,
        Argument(
            metavar="[SPEC]...",
            help="Specs, and folders of specs. Default: every shipped protocol.",
        ),
    ] = None,
    slow: Annotated[bool, Option("--slow", help="Include instances marked slow.")] = False,
    threads: options.Threads = 1,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    ray: options.Ray = None,
    pluscal: options.PlusCal = None,
    junit: Annotated[
        Path | None, Option("--junit", metavar="FILE", help="Also write a JUnit report.")
    ] = None,
    sarif: Annotated[
        Path | None,
        Option("--sarif", metavar="FILE", help="Also write a SARIF log, for code scanning."),
    ] = None,
    github: Annotated[
        bool,
        Option(
            "--github",
            help="Also print annotations for GitHub (default: if GITHUB_ACTIONS is set).",
        ),
    ] = False,
    verbose: Annotated[
        bool, Option("--verbose", "-v", help="Also print the time of each instance.")
    ] = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Check every instance against what it expects.

    Folders are searched recursively. The limits apply to each instance separately.

    Exit codes: 0 all as expected, 1 not as expected, 20 a limit was hit before a verdict.
    """
    aside = is_stdout(junit, json) or is_stdout(sarif, json)
    if junit and sarif and is_stdout(junit) and is_stdout(sarif):
        raise UsageError(
            "--junit and --sarif both write to standard output", "name a file for one of them"
        )
    limits = Limits(None, None, *options.parse_limits(max_memory, time_limit))
    progress = ProgressLine()

    def print_case(case: Case) -> None:
        progress.done()
        if not json:
            print_lines(format_case(case, verbose), aside, wrap=True)

    tests = run_tests(specs or [], slow, threads, limits, ray, progress, print_case, pluscal)
    tests.strict = strict
    tests.total = process_seconds()
    if junit:
        spec_files.write(junit, tests.junit())
    if sarif:
        spec_files.write(sarif, tests.sarif())
    if github or os.environ.get("GITHUB_ACTIONS") == "true":
        print_lines(tests.github().splitlines(), aside or json)
    if json:
        print_json(tests.data())
    else:
        print_lines(tests.summary(), aside, wrap=True)
    return tests.exit
