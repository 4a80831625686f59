"""`spectrace export`: specs, traces and proofs in the formats of other tools."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING, Annotated

from typer import Option

from spectrace.commands import options
from spectrace.language.settings import parse_definitions, parse_duration
from spectrace.report.document import print_document
from spectrace.tools.export import export

if TYPE_CHECKING:
    pass


# ── on the command line ──


def command(
    spec: options.Spec,
    to: Annotated[
        str,
        Option(
            "--to",
            metavar="FORMAT",
            help="dot, svg, html: the state graph of a small instance; itf: a behaviour; smt2: a proof's questions for other "
            "solvers; tla: for TLC.",
        ),
    ],
    instance: options.Instance = None,
    define: options.Defines = None,
    witness: options.Witness = None,
    every_state: Annotated[
        bool,
        Option(
            "--every-state",
            help="dot, svg, html: do not merge states that look alike to the properties.",
        ),
    ] = False,
    unbounded: Annotated[bool, Option("--unbounded", help="smt2: the proof for any size.")] = False,
    time_limit: Annotated[
        str | None,
        Option(
            "--time-limit",
            metavar="TIME",
            help=(
                "smt2: encode and ask our own solver for this time, then write (default: "
                "ask for 1m)."
            ),
        ),
    ] = None,
    output: options.Output = None,
    json: options.Json = False,
) -> int:
    """Write the state graph (dot, svg, html), the counterexample, a witness or a longest behaviour
    (itf), the questions of a proof by induction (smt2), or a TLA+ module (tla).

    -o names the file, or the folder where there are several.
    """
    answer = export(
        spec,
        to,
        instance,
        parse_definitions(define or ()),
        witness=witness,
        every_state=every_state,
        unbounded=unbounded,
        time_limit=parse_duration(time_limit) if time_limit else None,
        output=output,
    )
    sys.stderr.writelines(f"warning: {warning}\n" for warning in answer.warnings)
    return print_document(answer, json)
