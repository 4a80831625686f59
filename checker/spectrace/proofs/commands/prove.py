"""`spectrace prove`: proofs by induction, and bounded model checking."""

from __future__ import annotations

from typing import Any

from spectrace.core.interface.commands import (
    REPORT_FLAGS,
    Flag,
    Printer,
    derive_flags,
    parse_duration,
    reword,
)
from spectrace.core.interface.errors import UsageError
from spectrace.proofs.api import prove
from spectrace.proofs.options import DEFAULT_DEPTH, DEFAULT_K

FLAGS: list[Flag | str] = [
    reword("jobs", "Number of solver processes."),
    reword("max_states", "States to explore to see if a counterexample to induction is reachable."),
    reword("time_limit", "Stop after this time (with --find-lemmas: default 2m)."),
    *REPORT_FLAGS,
    "Common options",
    Flag("--unbounded", "Prove only for any size, and for negative parameters too."),
    Flag("--instance-only", "Prove only the instance, including that it has no deadlock."),
    Flag("--find-lemmas", "Search longer for lemmas, and also beside written ones."),
    Flag(
        "--write",
        "Append the found lemmas to the spec, or to its lemma file. "
        "TLA+: also write configurations with which TLC checks the proof.",
    ),
    "What to check",
    Flag(
        "--invariant NAME",
        "TLA+: also prove this definition, such as an inductive invariant.",
        keyword="invariants",
        kind=list[str],
    ),
    Flag(
        "--only LEMMA",
        "Prove only this lemma or invariant, assuming the others; success exits with 20.",
        kind=list[str],
    ),
    "How to prove",
    Flag("--method METHOD", "induction, k-induction, or bmc."),
    Flag("--depth N", f"bmc: check traces of up to N steps (default {DEFAULT_DEPTH}).", least=0),
    Flag("--k K", f"k-induction: states in the hypothesis (default {DEFAULT_K}).", least=1),
    Flag(
        "--timeout TIME",
        "Time per query (bmc: in total; any size: per attempt): 30s, 2m.",
        parse=parse_duration,
    ),
    Flag(
        "--show epr",
        "epr: instead of proving, print the quantifier alternation graph and its cycles.",
    ),
    "Second checks",
    Flag("--cvc5", "Send every query of a finished proof to the solver cvc5 as well."),
]


@derive_flags(prove, FLAGS)
def command(printer: Printer, unbounded: bool, instance_only: bool = False, **keywords: Any) -> int:
    """Prove a spec's invariants with a solver: for any size if it can, and else for the instance.

    It proves that the invariants hold initially and that every action preserves them. `lemma`
    declarations strengthen the hypothesis; without any, it searches for them, unless you give
    --unbounded or --instance-only. --method bmc instead searches for counterexamples of up to
    --depth steps.

    Exit codes: 0 holds, 1 usage, 2 error in the spec, 10 assumption fails, 11 deadlock,
    12 violated, 13 liveness violated, 15 not inductive, 20 undecided (also if bmc finds nothing)
    or something was not checked, 71 the audit or --cvc5 contradicts the proof, 75 evaluation error,
    130 interrupted.
    """
    if unbounded and instance_only:
        raise UsageError("--unbounded and --instance-only exclude each other", "omit both")
    if unbounded or instance_only:
        keywords["unbounded"] = unbounded
    return printer.run(lambda progress: prove(**keywords, progress=progress))
