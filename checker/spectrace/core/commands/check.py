"""`spectrace check`: explores every reachable state of an instance."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Annotated

from typer import Option

from spectrace.core.base.arguments import MAX_THREADS
from spectrace.core.base.errors import UsageError
from spectrace.core.checking.api import check
from spectrace.core.commands import options
from spectrace.core.spec.language.settings import parse_definitions


def command(
    spec: options.SpecOrModule,
    instance: options.Instance = None,
    define: options.Defines = None,
    faults: options.Faults = None,
    config: options.Config = None,
    library: options.Library = None,
    allow_writes: options.AllowWrites = False,
    pluscal: options.PlusCal = None,
    follow: Annotated[
        bool, Option("--follow", "-f", help="Check again whenever a file of the spec is saved.")
    ] = False,
    no_symmetry: Annotated[
        bool, Option("--no-symmetry", help="Disable symmetry reduction.")
    ] = False,
    reduce: Annotated[
        bool,
        Option(
            "--reduce",
            help=(
                "Merge states that differ only in data that can no longer matter. "
                "State counts change; the verdict does not."
            ),
        ),
    ] = False,
    no_deadlock: options.NoDeadlock = False,
    depth_first: Annotated[
        bool, Option("--depth-first", help="TLA+: expand the newest state first, for trace specs.")
    ] = False,
    threads: Annotated[
        int | None,
        Option(
            "--threads",
            metavar="N",
            help="Number of threads (default: all cores, once the search is large).",
            min=1,
            max=MAX_THREADS,
        ),
    ] = None,
    max_states: Annotated[
        int | None, Option("--max-states", metavar="N", help="Stop at N states.", min=1)
    ] = None,
    max_depth: Annotated[
        int | None, Option("--max-depth", metavar="N", help="Stop after N steps.", min=0)
    ] = None,
    max_memory: Annotated[
        str | None,
        Option(
            "--max-memory",
            metavar="SIZE",
            help="Use this much memory, then continue on disk: 500M, 4G.",
        ),
    ] = None,
    time_limit: options.TimeLimit = None,
    engine: Annotated[
        str,
        Option(
            "--engine",
            metavar="ENGINE",
            help="native, python (the slow reference), or compiled (TLA+: small models too).",
        ),
    ] = "native",
    witness: options.Witness = None,
    crosscheck: Annotated[
        bool,
        Option("--crosscheck", help="Cross-check a sample of the states with the SMT solver."),
    ] = False,
    audit: options.Audit = None,
    profile: Annotated[
        bool,
        Option(
            "--profile",
            help="Show which action or property takes the time, and what makes the states.",
        ),
    ] = False,
    no_swarm: Annotated[
        bool, Option("--no-swarm", help="Run no random walks beside a long search.")
    ] = False,
    seed: Annotated[
        int, Option("--seed", metavar="S", help="Random seed of the walks beside it.", min=0)
    ] = 0,
    no_early_liveness: Annotated[
        bool, Option("--no-early-liveness", help="Check liveness only after a complete search.")
    ] = False,
    every: Annotated[
        bool,
        Option(
            "--all", help="Continue after the first violation, and report every violated property."
        ),
    ] = False,
    watch: Annotated[
        list[str] | None,
        Option(
            "--watch",
            metavar="EXPR",
            help="Show the value of an expression at each step of a trace.",
        ),
    ] = None,
    save: Annotated[
        Path | None,
        Option("--save", metavar="FOLDER", help="Save finished levels here, for --resume."),
    ] = None,
    resume: Annotated[
        Path | None,
        Option("--resume", metavar="FOLDER", help="Resume the search saved here, and keep saving."),
    ] = None,
    disk: Annotated[
        str | None,
        Option(
            "--disk",
            metavar="FOLDER",
            help="Spill here when memory is full (default: the cache); `none`: stop instead.",
        ),
    ] = None,
    ray: options.Ray = None,
    html: options.Html = None,
    brief: options.Brief = False,
    verbose: options.Verbose = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Explore every reachable state of an instance.

    Random walks get a share of a long search's time, to find bugs that are too deep for it.
    TLA+ takes all flags but --faults, --reduce, --witness and --crosscheck.

    Exit codes: 0 holds, 1 usage, 2 error in the spec, 10 assumption fails, 11 deadlock, 12
    violated, 13 liveness violated, 20 unknown or a limit was hit, 71 the audit or --crosscheck
    contradicts the search, 75 spec fault, 130 interrupted.
    """
    max_bytes, seconds = options.parse_limits(max_memory, time_limit)
    run = partial(
        options.run_and_print,
        lambda progress: check(
            spec,
            instance,
            parse_definitions(define or ()),
            symmetry=not no_symmetry,
            reduce=reduce,
            deadlock=not no_deadlock,
            threads=threads,
            engine=engine,  # type: ignore[arg-type]  # `check` validates it
            max_states=max_states,
            max_depth=max_depth,
            max_memory=max_bytes,
            time_limit=seconds,
            witnesses=[witness] if witness else (),
            crosscheck=crosscheck,
            audit=True if audit is None else audit,
            profile=profile,
            swarm=not no_swarm,
            seed=seed,
            early_liveness=not no_early_liveness,
            faults=faults or "",
            every=every,
            watch=watch or (),
            save=save,
            resume=resume,
            disk=disk != "none" and (disk or True),
            ray=ray,
            progress=progress,
            config=config,
            library=library or (),
            allow_writes=allow_writes,
            depth_first=depth_first,
            pluscal=pluscal,
            strict=strict,
            on_print=options.make_printer(aside=json or brief or str(html) == "-"),
        ),
        json,
        html,
        brief,
        verbose,
    )
    if not follow:
        return run()
    if save or resume or ray or disk not in (None, "none"):
        raise UsageError(
            "--follow cannot be combined with --save, --resume, --disk FOLDER or --ray"
        )
    from spectrace.core.commands import following
    from spectrace.core.report.failures import print_failure

    return following.follow(spec, run, partial(print_failure, json=json, brief=brief))
