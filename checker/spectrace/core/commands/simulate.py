"""`spectrace simulate`: random walks through an instance."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from typer import Option

from spectrace.core.base.arguments import MAX_THREADS
from spectrace.core.checking.simulation import simulate
from spectrace.core.checking.walk_options import parse_weights
from spectrace.core.commands import options
from spectrace.core.report.output import is_stdout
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
    swarm: Annotated[
        bool,
        Option(
            "--swarm",
            help="Hunt for deep bugs: vary the weights, and restart from states with new coverage.",
        ),
    ] = False,
    traces: Annotated[
        int | None,
        Option(
            "--traces",
            metavar="N",
            help="Number of walks (default: 100; with --swarm, as many as the time allows).",
            min=1,
        ),
    ] = None,
    depth: Annotated[
        int | None,
        Option(
            "--depth",
            metavar="D",
            help="Maximum length of a walk (default: 50; with --swarm, 10000).",
            min=0,
        ),
    ] = None,
    threads: Annotated[
        int | None,
        Option(
            "--threads",
            metavar="N",
            help="Number of threads for --swarm and for TLA+ (default: all cores).",
            min=1,
            max=MAX_THREADS,
        ),
    ] = None,
    seed: Annotated[
        int | None, Option("--seed", metavar="S", help="Random seed, to reproduce walks.", min=0)
    ] = None,
    weight: Annotated[
        list[str] | None,
        Option(
            "--weight",
            metavar="ACTION=W",
            help="Relative probability of an action (default: 1).",
        ),
    ] = None,
    no_deadlock: options.NoDeadlock = False,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    output: Annotated[
        Path | None,
        Option(
            "-o", "--output", metavar="FILE", help="Write traces here, as ITF (`-`: to stdout)."
        ),
    ] = None,
    brief: options.Brief = False,
    verbose: options.Verbose = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Run random walks through an instance.

    Exit code 0 means that no violation was found; it is not a proof. -o writes the failing walk as
    ITF, or, if there is none, all walks in numbered files. Without --traces and --time-limit,
    --swarm ends after 30 s, or when it finds no new states.
    """
    aside = is_stdout(output, json)
    max_bytes, seconds = options.parse_limits(max_memory, time_limit)
    result = simulate(
        spec,
        instance,
        parse_definitions(define or ()),
        swarm=swarm,
        threads=threads,
        traces=traces,
        depth=depth,
        seed=seed,
        deadlock=not no_deadlock,
        max_memory=max_bytes,
        time_limit=seconds,
        faults=faults or "",
        weights=parse_weights(weight or ()),
        config=config,
        library=library or (),
        allow_writes=allow_writes,
        pluscal=pluscal,
        strict=strict,
        on_print=options.make_printer(aside or json or brief),
    )
    if output:
        files = result.save(output)
        result.files = [] if aside else files
    return options.print_result(result, json, aside, brief=brief, verbose=verbose)
