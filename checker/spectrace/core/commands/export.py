"""`spectrace export`: specs, traces and proofs in the formats of other tools."""

from __future__ import annotations

from typing import Any

from spectrace.core.authoring.export import export
from spectrace.core.base.escaping import write_stderr
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag, reword
from spectrace.core.report.document import print_document

FLAGS = [
    Flag(
        "--to FORMAT",
        "dot, svg, html: the state graph of a small instance; itf: a trace; "
        "smt2: proof obligations for other solvers; tla: a module for TLC.",
    ),
    Flag(
        "--every-state",
        "dot, svg, html: do not merge states that the properties cannot distinguish.",
    ),
    Flag("--unbounded", "smt2: the proof for any size."),
    Flag(
        "--invariant NAME",
        "smt2, TLA+: also prove this definition, such as an inductive invariant.",
        keyword="invariants",
        kind=list[str],
    ),
    reword(
        "time_limit",
        "smt2: time for encoding and for the built-in solver before writing "
        "(default: 1m for the solver).",
    ),
]


@derive_flags(export, FLAGS)
def command(json: bool, **keywords: Any) -> int:
    """Export a state graph, a trace, proof obligations, or a TLA+ module.

    The trace is the counterexample, a witness, or a shortest trace to a deepest state. -o names the
    output file, or a folder if there are several files.

    Exit codes: 0 done, 1 usage, 2 error in the spec, 10 assumption fails, 20 a limit was hit,
    130 interrupted.
    """
    result = export(**keywords)
    write_stderr("".join(f"warning: {warning}\n" for warning in result.warnings))
    return print_document(result, json)
