"""`spectrace extract`: text logs as input for `validate`."""

from __future__ import annotations

from typing import Annotated

from typer import Argument

from spectrace.core.commands import options
from spectrace.core.report.document import print_document
from spectrace.core.report.output import is_stdout, print_lines
from spectrace.logs.api.extract import extract


def command(
    rules: Annotated[
        str, Argument(metavar="RULES", help="A TOML file of rules that turn lines into events.")
    ],
    logs: Annotated[
        list[str], Argument(metavar="LOG...", help="Text logs (.gz too), one for each node.")
    ],
    output: options.Output = None,
    json: options.Json = False,
) -> int:
    """Make a log that `validate` can read from text logs, by regular expressions.

    Without -o the events go to standard output, one JSON object per line. Warnings and the count
    for each rule go to standard error.
    """
    is_stdout(output, json)  # rejects `-o -` with --json before the work starts
    extracted = extract(rules, logs, output=output)
    code = print_document(extracted, json)
    if not json:
        print_lines([getattr(x, "styled", x) for x in extracted.summary], aside=True, wrap=True)
    return code
