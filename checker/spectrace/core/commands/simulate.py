"""`spectrace simulate`: random walks through an instance."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.checking.simulation import simulate
from spectrace.core.checking.simulation_result import check_walk_files
from spectrace.core.checking.walk_options import parse_weights
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import SHARED, Flag, reword
from spectrace.core.commands.printing import Printer
from spectrace.core.report.output import is_stdout

FLAGS: list[Flag | str] = [
    reword("threads", "Number of threads for --swarm and for TLA+ (default: all cores)."),
    reword("output", "Write traces here, as ITF (`-`: to stdout)."),
    SHARED["brief"],
    SHARED["verbose"],
    "Random walks",
    Flag(
        "--traces N",
        "Number of walks (default: 100; with --swarm, as many as the time allows).",
        least=1,
    ),
    Flag("--depth D", "Maximum length of a walk (default: 50; with --swarm, 10000).", least=0),
    SHARED["seed"],
    Flag(
        "--weight ACTION=W",
        "Relative probability of an action (default: 1).",
        keyword="weights",
        kind=list[str],
        parse=parse_weights,
    ),
    Flag(
        "--swarm",
        "Swarm testing, for deep bugs: vary the weights, and restart from new states.",
    ),
]


@derive_flags(simulate, FLAGS)
def command(printer: Printer, output: Path | None = None, **keywords: Any) -> int:
    """Run random walks through an instance.

    -o writes the failing walk as ITF, or, if there is none, all walks in numbered files. Without
    --traces and --time-limit, --swarm ends after 30 s, or when it finds no new states.

    Exit codes: those of check, where 0 means that no violation was found, which is not a proof.
    """
    aside = is_stdout(output, printer.json)
    if output:
        check_walk_files(output, keywords.get("traces"))
    with printer.relay_prints(aside) as on_print:
        result = simulate(**keywords, on_print=on_print)
    if output:
        files = result.save(output)
        result.files = [] if aside else files
    return printer.print(result, aside)
