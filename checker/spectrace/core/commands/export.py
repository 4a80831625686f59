"""`spectrace export`: specs, traces and proofs in the formats of other tools."""

from __future__ import annotations

import sys
from typing import Annotated

from typer import Option

from spectrace.core.authoring.export import export
from spectrace.core.commands import options
from spectrace.core.report.document import print_document
from spectrace.core.spec.language.settings import parse_definitions, parse_duration


def command(
    spec: options.SpecOrModule,
    to: Annotated[
        str,
        Option(
            "--to",
            metavar="FORMAT",
            help=(
                "dot, svg, html: the state graph of a small instance; itf: a trace; "
                "smt2: proof obligations for other solvers; tla: a module for TLC."
            ),
        ),
    ],
    instance: options.Instance = None,
    define: options.Defines = None,
    config: options.Config = None,
    library: options.Library = None,
    pluscal: options.PlusCal = None,
    witness: options.Witness = None,
    every_state: Annotated[
        bool,
        Option(
            "--every-state",
            help="dot, svg, html: do not merge states that the properties cannot distinguish.",
        ),
    ] = False,
    unbounded: Annotated[bool, Option("--unbounded", help="smt2: the proof for any size.")] = False,
    time_limit: Annotated[
        str | None,
        Option(
            "--time-limit",
            metavar="TIME",
            help=(
                "smt2: time for encoding and for the built-in solver before writing "
                "(default: 1m for the solver)."
            ),
        ),
    ] = None,
    output: options.Output = None,
    json: options.Json = False,
) -> int:
    """Export a state graph, a trace, proof obligations, or a TLA+ module.

    The trace is the counterexample, a witness, or a shortest trace to a deepest state. -o names the
    output file, or a folder if there are several files.
    """
    result = export(
        spec,
        to,
        instance,
        parse_definitions(define or ()),
        witness=witness,
        every_state=every_state,
        unbounded=unbounded,
        time_limit=parse_duration(time_limit) if time_limit else None,
        output=output,
        config=config,
        library=library or (),
        pluscal=pluscal,
    )
    sys.stderr.writelines(f"warning: {warning}\n" for warning in result.warnings)
    return print_document(result, json)
