"""`spectrace test`: checks every instance of specs against what it expects."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.checking.cases import Case
from spectrace.core.checking.test_results import format_case, test
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag, reword
from spectrace.core.commands.printing import Printer
from spectrace.core.report.output import is_stdout, print_json, print_lines, process_seconds
from spectrace.core.report.text import ProgressLine

FLAGS: list[Flag | str] = [
    Flag(
        "[SPEC]...",
        "Specs, and folders of specs. Default: the current folder.",
        "specs",
        list[str],
    ),
    reword("verbose", "Also print the time of each instance."),
    "Common options",
    Flag("--slow", "Include instances marked slow."),
    "Output",
    Flag("--junit FILE", "Also write a JUnit report.", kind=Path),
    Flag("--sarif FILE", "Also write a SARIF log, for code scanning.", kind=Path),
    Flag("--github", "Also print annotations for GitHub (default: if GITHUB_ACTIONS is set)."),
]


@derive_flags(test, FLAGS)
def command(
    printer: Printer,
    github: bool,
    junit: Path | None = None,
    sarif: Path | None = None,
    **keywords: Any,
) -> int:
    """Check every instance against what it expects.

    Folders are searched recursively. The limits apply to each instance separately.

    Exit codes: 0 all as expected, 1 not as expected or an error in a spec, 20 a limit was hit
    or something was not checked, 130 interrupted.
    """
    json = printer.json
    aside = is_stdout(junit, json) or is_stdout(sarif, json)
    if junit and sarif and is_stdout(junit) and is_stdout(sarif):
        raise UsageError(
            "--junit and --sarif both write to standard output", "name a file for one of them"
        )
    progress = ProgressLine()

    def print_case(case: Case) -> None:
        progress.done()
        if not json:
            print_lines(format_case(case, printer.verbose), aside, wrap=True)

    tests = test(**keywords, progress=progress, on_case=print_case)
    tests.total = process_seconds()
    if junit:
        spec_files.write(junit, tests.junit(), OutputKind.JUNIT)
    if sarif:
        spec_files.write(sarif, tests.sarif(), OutputKind.SARIF)
    if github or os.environ.get("GITHUB_ACTIONS") == "true":
        print_lines(tests.github().splitlines(), aside or json)
    if json:
        print_json(tests.data())
    else:
        print_lines(tests.summary(), aside, wrap=True)
    return tests.exit
