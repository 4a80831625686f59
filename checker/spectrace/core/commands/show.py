"""`spectrace show`: the declarations of a spec on one page, or the steps of a trace."""

from __future__ import annotations

from typing import Any

from spectrace.core.authoring.outline import show
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag
from spectrace.core.report.document import print_document

FLAGS = [
    Flag(
        "SPEC|TRACE",
        "A spec, a TLA+ module, or a trace (ITF, TLC); with --as also a record of `run`.",
        "spec",
    ),
    Flag("--as FORMAT", "Draw the trace: html (a page), svg, mermaid, plantuml.", "form"),
    Flag("--unused", "List declarations that no instance needs (takes up to a minute)."),
]


@derive_flags(show, FLAGS)
def command(json: bool, **keywords: Any) -> int:
    """Show the structure of a spec, or the steps of a trace.

    Exit codes: 0 done, 1 usage, 2 error in the spec.
    """
    return print_document(show(**keywords), json)
