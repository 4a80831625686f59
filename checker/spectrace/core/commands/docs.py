"""`spectrace docs`: prints the manual, which is installed with the package."""

from __future__ import annotations

from typing import Annotated

from typer import Argument

from spectrace.core.commands import options
from spectrace.core.manual.pages import docs
from spectrace.core.report.document import print_document
from spectrace.core.report.output import write_stdout


def command(
    page: Annotated[
        str | None, Argument(metavar="PAGE", help="A page, or PAGE#SECTION (default: a list).")
    ] = None,
    json: options.Json = False,
) -> int:
    """Print a page of the manual, or list its pages."""
    document = docs(page)
    if json or page is None:
        return print_document(document, json)
    write_stdout(document.text)  # in the encoding of the terminal
    return document.exit
