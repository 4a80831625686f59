"""`spectrace fmt`: formats specs."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.authoring.formatting import fmt
from spectrace.core.commands import options
from spectrace.core.report.document import print_document
from spectrace.core.report.output import is_stdout


def command(
    specs: Annotated[list[str], Argument(metavar="SPEC...", help="Files, or `-`.")],
    check: Annotated[
        bool, Option("--check", help="Change nothing; exit code 1 if something would change.")
    ] = False,
    output: Annotated[
        Path | None,
        Option(
            "-o",
            "--output",
            metavar="FILE",
            help="Output file (default: in place; `-`: to stdout).",
        ),
    ] = None,
    json: options.Json = False,
) -> int:
    """Format specs in place."""
    # rejects --json before the work starts
    is_stdout(output or (Path("-") if "-" in specs and not check else None), json)
    return print_document(fmt(specs, write=not check, output=None if check else output), json)
