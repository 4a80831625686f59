"""`spectrace check`: explores every reachable state of an instance (a spec with fixed sizes).

This file has only the command line. The work is done by the library function `check`
(checking/api.py). `derive_flags` makes a flag of each of its parameters that is declared here or in
flags.py, and passes their values as `keywords`.
"""

from __future__ import annotations

import time
from functools import partial
from typing import Any

from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.errors import UsageError
from spectrace.core.base.spec_files import is_tla
from spectrace.core.checking.api import check
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import (
    REPORT_FLAGS,
    SHARED,
    Flag,
    reword,
)
from spectrace.core.commands.printing import Printer
from spectrace.core.report.output import process_seconds
from spectrace.core.report.text import ProgressLine

NEED_STATES = ("save", "resume", "ray", "profile", "crosscheck", "max_states", "max_depth")
FLAGS: list[Flag | str] = [
    reword(
        "threads", "Number of threads (default: all cores, once the search is large).", default=None
    ),
    reword("max_memory", "Use this much memory, then continue on disk: 500M, 4G."),
    SHARED["witness"]._replace(keyword="witnesses", parse=lambda name: [name]),
    *REPORT_FLAGS,
    "What to check",
    Flag("--all", "Continue after a violation, and report every violated property.", "every"),
    Flag(
        "--watch EXPR",
        "Show the value of an expression at each step of a trace.",
        kind=list[str],
    ),
    Flag("--follow -f", "Check again whenever a file of the spec is saved."),
    "How to search",
    Flag(
        "--reduce",
        "Use partial-order reduction, and merge states that differ only in dead variables. "
        "In TLA+, use proved symmetry from the start. State counts change; the verdict does not.",
    ),
    Flag("--no-reduce", "Do not reduce a long search either: the counts are TLC's.", "may_reduce"),
    Flag("--no-symmetry", "Disable symmetry reduction."),
    Flag(
        "--engine ENGINE",
        "`python` interprets the spec, `compiled` compiles it to machine code, and `symbolic` "
        "checks a .spec with decision diagrams. `native` compiles all but small TLA+ models, "
        "and `auto` all but small models (default: auto, or native with --json, --verbose or "
        "--html). Without --reduce, any engine means --rivals off.",
        default=None,
    ),
    Flag("--depth-first", "TLA+: expand the newest state first, for trace specs."),
    Flag(
        "--profile",
        "Show which phases and actions take the time, and which variables multiply the states.",
    ),
    "Beside a long search",
    Flag(
        "--rivals MODE",
        "A long check of a .spec also runs a reduced and a symbolic search. With `first` "
        "(default), the first verdict ends the check. `off` gives the counts of the plain search.",
        default=None,
    ),
    Flag("--no-swarm", "Run no random walks beside a long search."),
    reword("seed", "Random seed of the walks that run beside a long search."),
    Flag("--no-early-liveness", "Check liveness and refinement only after a search."),
    "Second checks",
    Flag("--crosscheck", "Cross-check a sample of the states with the SMT solver."),
]


@derive_flags(check, FLAGS)
def command(printer: Printer, follow: bool, may_reduce: bool, **keywords: Any) -> int:
    """Explore every reachable state of an instance.

    An instance gives the spec its sizes and faults. If no violation is found, the reference
    interpreter rechecks a sample of the states.

    A long search also runs random walks, which find bugs that are too deep for it, and a reduced
    and a symbolic search. TLA+ takes all flags but --faults, --witness, --crosscheck and --rivals.

    Exit codes: 0 holds, 1 usage, 2 error in the spec, 10 assumption fails, 11 deadlock, 12
    violated, 13 liveness violated, 20 a limit was hit or there is a gap, 71 the audit or
    --crosscheck contradicts the search, 75 evaluation error, 130 interrupted.
    """
    keeps_files = any(map(keywords.get, ("save", "resume", "disk", "ray")))
    # Unlike the library, the command uses all cores and the disk unless it is told otherwise.
    keywords = {"threads": None, "disk": True} | keywords
    if keywords["reduce"] and not may_reduce:
        raise UsageError("--reduce cannot be combined with --no-reduce")
    if may_reduce and not keywords["reduce"]:
        keywords["reduce"] = None
    if keywords.get("rivals", "off") != "off":
        _refuse_rivals(keywords)
    elif ("engine" in keywords or not may_reduce) and not keywords["reduce"]:
        keywords["rivals"] = "off"
    describes_engine = printer.json or printer.verbose or printer.html
    keywords.setdefault("engine", "native" if describes_engine else "auto")

    def search(progress: ProgressLine) -> CommandResult:
        start = {"wall": process_seconds(), "cpu": time.process_time()}
        with printer.relay_prints() as on_print:
            result = check(**keywords, progress=progress, on_print=on_print)
        result.note_phases({"start": start, **result.phase_seconds})
        return result

    run = partial(printer.run, search)
    if not follow:
        return run()
    if keeps_files:
        raise UsageError(
            "--follow cannot be combined with --save, --resume, --disk FOLDER or --ray"
        )
    from spectrace.core.commands import following
    from spectrace.core.report.failures import print_failure

    on_error = partial(print_failure, json=printer.json, brief=printer.brief)
    return following.follow(keywords["spec"], run, on_error)


def _refuse_rivals(keywords: dict[str, Any]) -> None:
    """Raises UsageError if other arguments rule out the rivals that the user has asked for."""
    if is_tla(keywords["spec"]):
        raise UsageError("--rivals is only for .spec files")
    given = [name for name in NEED_STATES if keywords.get(name, False) is not False]
    given += ["disk"] * (not isinstance(keywords["disk"], bool))
    flags = [f"--{name.replace('_', '-')}" for name in given]
    if keywords.get("engine", "auto") not in ("auto", "native"):
        flags.append(f"--engine {keywords['engine']}")
    if flags:
        raise UsageError(f"--rivals first cannot be combined with {flags[0]}")
