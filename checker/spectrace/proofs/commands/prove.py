"""`spectrace prove`: proofs by induction, and bounded model checking."""

from __future__ import annotations

from typing import Annotated

from typer import Option

from spectrace.core.commands import options
from spectrace.core.spec.language.settings import parse_definitions, parse_duration
from spectrace.proofs.api import prove
from spectrace.proofs.options import DEFAULT_DEPTH, DEFAULT_K


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    config: options.Config = None,
    library: options.Library = None,
    pluscal: options.PlusCal = None,
    invariant: Annotated[
        list[str] | None,
        Option(
            "--invariant",
            metavar="NAME",
            help="TLA+: also prove this definition, such as an inductive invariant.",
        ),
    ] = None,
    method: Annotated[
        str, Option("--method", metavar="METHOD", help="induction, k-induction, or bmc.")
    ] = "induction",
    depth: Annotated[
        int | None,
        Option(
            "--depth",
            metavar="N",
            help=f"bmc: check traces of up to N steps (default {DEFAULT_DEPTH}).",
            min=0,
        ),
    ] = None,
    k: Annotated[
        int | None,
        Option(
            "--k",
            metavar="K",
            help=f"k-induction: states in the hypothesis (default {DEFAULT_K}).",
            min=1,
        ),
    ] = None,
    jobs: Annotated[
        int, Option("--jobs", metavar="N", help="Number of solver processes.", min=1, max=64)
    ] = 2,
    timeout: Annotated[
        str | None,
        Option(
            "--timeout",
            metavar="TIME",
            help="Time per query (bmc: in total; --unbounded: per attempt): 30s, 2m.",
        ),
    ] = None,
    max_states: Annotated[
        int,
        Option(
            "--max-states",
            metavar="N",
            help="States to explore to see if a counterexample to induction is reachable.",
            min=1,
        ),
    ] = 1_000_000,
    unbounded: Annotated[
        bool,
        Option("--unbounded", help="Prove for all sort sizes and bounds, not for one instance."),
    ] = False,
    find_lemmas: Annotated[
        bool, Option("--find-lemmas", help="Search for the lemmas that the proof needs.")
    ] = False,
    write: Annotated[
        bool,
        Option("--write", help="Append the found lemmas to the spec, or to its lemma file."),
    ] = False,
    max_memory: options.MaxMemory = None,
    time_limit: Annotated[
        str | None,
        Option(
            "--time-limit",
            metavar="TIME",
            help="Stop after this time (with --find-lemmas: default 2m).",
        ),
    ] = None,
    show: Annotated[
        str | None,
        Option(
            "--show",
            metavar="epr",
            help="epr: instead of proving, print the quantifier graph and how to break its cycles.",
        ),
    ] = None,
    no_deadlock: options.NoDeadlock = False,
    audit: options.Audit = None,
    html: options.Html = None,
    brief: options.Brief = False,
    verbose: options.Verbose = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Prove an instance with a solver, without exploring it.

    induction: proves that the invariants hold initially and that every action preserves them;
    `lemma` declarations strengthen the hypothesis. bmc: searches for counterexamples of up to
    --depth steps.

    Exit codes: those of check; 15 not inductive; 20 also if there is no counterexample of up to
    --depth steps, or a query is undecided; 71 the audit contradicts the proof.
    """
    max_bytes, seconds = options.parse_limits(max_memory, time_limit)
    sizes = parse_definitions(define or ())
    per_query = parse_duration(timeout) if timeout else None
    return options.run_and_print(
        lambda progress: prove(
            spec,
            instance,
            sizes,
            method=method,  # type: ignore[arg-type]  # `prove` validates it
            depth=depth,
            k=k,
            jobs=jobs,
            timeout=per_query,
            max_states=max_states,
            unbounded=unbounded,
            find_lemmas=find_lemmas,
            write=write,
            max_memory=max_bytes,
            time_limit=seconds,
            deadlock=not no_deadlock,
            show=show,  # type: ignore[arg-type]
            faults=faults or "",
            progress=progress,
            audit=True if audit is None else audit,
            invariants=invariant or (),
            config=config,
            library=library or (),
            strict=strict,
            pluscal=pluscal,
        ),
        json,
        html,
        brief=brief,
        verbose=verbose,
    )
