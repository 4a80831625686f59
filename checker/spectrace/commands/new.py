"""`spectrace new`: a small working spec to start from, or a binding for a log."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from typer import Argument, Option

from spectrace.base.spec_files import ENDINGS
from spectrace.commands import options
from spectrace.report.document import print_document
from spectrace.report.output import print_lines
from spectrace.tools.templates import new

if TYPE_CHECKING:
    pass


# ── on the command line ──


def command(
    name: Annotated[
        str | None,
        Argument(
            metavar="NAME", help="The protocol; the file is NAME.spec, if NAME has no ending."
        ),
    ] = None,
    binding: Annotated[
        str | None,
        Option(
            "--binding", metavar="TRACE", help="Instead, a binding to start from, for this log."
        ),
    ] = None,
    spec: Annotated[
        str | None, Option("--spec", metavar="SPEC", help="The spec of the binding.")
    ] = None,
    output: Annotated[
        Path | None,
        Option(
            "-o",
            "--output",
            metavar="FILE",
            help="Where to write the binding (default, or `-`: stdout).",
        ),
    ] = None,
    json: options.Json = False,
) -> int:
    """Write a small working spec to start from, or (--binding) a commented binding for a log."""
    answer = new(name, write=not binding, binding=binding, spec=spec, output=output)
    code = print_document(answer, json)
    if not json and (path := answer.file) and (by := answer.ignored_by):
        other = (
            f"or take the ending {ENDINGS[1]}, which nobody else uses: "
            f"`spectrace new {path.with_suffix(ENDINGS[1])}`"
        )
        print_lines(
            [
                f"warning: git ignores it, by {by}; `git add -f {path}` adds it all the same,",
                f"  {other}",
            ],
            aside=True,
        )
    return code
