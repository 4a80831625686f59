"""`spectrace docs`: prints the manual, which is installed with the package."""

from __future__ import annotations

from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag
from spectrace.core.manual.pages import docs
from spectrace.core.report.document import print_document
from spectrace.core.report.output import write_stdout

FLAGS = [Flag("PAGE", "A page, or PAGE#SECTION (default: a list).")]


@derive_flags(docs, FLAGS)
def command(page: str | None, json: bool) -> int:
    """Print a page of the manual, or list its pages."""
    document = docs(page)
    if json or page is None:
        return print_document(document, json)
    write_stdout(document.text)  # in the encoding of the terminal
    return document.exit
