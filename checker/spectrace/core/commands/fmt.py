"""`spectrace fmt`: formats specs."""

from __future__ import annotations

from pathlib import Path

from spectrace.core.authoring.formatting import fmt
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag, reword
from spectrace.core.report.document import print_document
from spectrace.core.report.output import is_stdout

FLAGS = [
    Flag("SPEC...", "Files, or `-`.", "specs", list[str]),
    Flag("--check", "Change nothing; exit code 1 if something would change."),
    reword("output", "Output file (default: in place; `-`: to stdout)."),
]


@derive_flags(fmt, FLAGS)
def command(specs: list[str], check: bool, output: Path | None, json: bool) -> int:
    """Format specs in place.

    Exit codes: 0 done, 1 usage or --check has found a difference, 2 syntax error.
    """
    # rejects --json before the work starts
    is_stdout(output or (Path("-") if "-" in specs and not check else None), json)
    return print_document(fmt(specs, write=not check, output=None if check else output), json)
