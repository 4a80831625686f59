"""The manual on the command line: the pages of `docs/`, which are installed with the package."""

from __future__ import annotations

from typing import Annotated

from typer import Argument

from spectrace.commands import options
from spectrace.report.document import print_document
from spectrace.report.output import write_stdout
from spectrace.tools.manual import docs

# ── on the command line ──


def command(
    page: Annotated[
        str | None, Argument(metavar="PAGE", help="A page, or PAGE#SECTION (default: a list).")
    ] = None,
    json: options.Json = False,
) -> int:
    """Print a page of the manual, or list its pages."""
    answer = docs(page)
    if json or page is None:
        return print_document(answer, json)
    write_stdout(answer.text)  # in the encoding of the terminal
    return answer.exit
