"""`spectrace show`: the declarations of a spec on one page, or the steps of a trace."""

from __future__ import annotations

from typing import Annotated

from typer import Argument, Option

from spectrace.core.authoring.outline import show
from spectrace.core.commands import options
from spectrace.core.report.document import print_document


def command(
    spec: Annotated[
        str,
        Argument(
            metavar="SPEC|TRACE",
            help="A spec, a TLA+ module, or a trace (ITF, TLC); with --as also a record of `run`.",
        ),
    ],
    form: Annotated[
        str | None,
        Option(
            "--as", metavar="FORMAT", help="Draw the trace: html (a page), svg, mermaid, plantuml."
        ),
    ] = None,
    unused: Annotated[
        bool,
        Option("--unused", help="List declarations that no instance needs (takes up to a minute)."),
    ] = False,
    config: options.Config = None,
    output: options.Output = None,
    json: options.Json = False,
) -> int:
    """Show the structure of a spec, or the steps of a trace."""
    return print_document(show(spec, form=form, unused=unused, output=output, config=config), json)
