"""`spectrace mutate`: which small changes of a log does validation notice?"""

from __future__ import annotations

from typing import Annotated

from typer import Argument, Option

from spectrace.core.commands import options
from spectrace.core.spec.language.settings import parse_definitions
from spectrace.logs.api.mutate import mutate


def command(
    spec: options.SpecOrModule,
    traces: Annotated[
        list[str],
        Argument(metavar="TRACE...", help="Logs that are accepted (NDJSON, .gz too), or `-`."),
    ],
    binding: options.Binding = None,
    instance: options.Instance = None,
    define: options.Defines = None,
    config: options.Config = None,
    library: options.Library = None,
    pluscal: options.PlusCal = None,
    kinds: Annotated[
        str, Option("--kinds", metavar="LIST", help="Kinds of mutants.")
    ] = "field,drop,duplicate,swap",
    limit: Annotated[
        int, Option("--limit", metavar="N", help="At most N of each kind.", min=1)
    ] = 400,
    seed: Annotated[
        int, Option("--seed", metavar="S", help="Seed for choosing the mutants.", min=0)
    ] = 0,
    horizon: Annotated[
        int,
        Option(
            "--horizon",
            metavar="N",
            help="Accept a mutant if N events after the change are accepted.",
            min=1,
        ),
    ] = 500,
    jobs: Annotated[
        int, Option("--jobs", metavar="N", help="Number of processes.", min=1, max=64)
    ] = 2,
    verbose: options.Verbose = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Score a spec and a binding by how many small changes of an accepted log they reject.

    A mutant changes a field, drops or duplicates a line, or swaps two adjacent lines.

    Exit codes: 0 done, 1 usage error or a log that is not accepted.
    """
    wanted = [k.strip() for k in kinds.split(",")]
    scores = mutate(
        spec,
        traces,
        binding,
        instance,
        sizes=parse_definitions(define or ()),
        config=config,
        library=library or (),
        pluscal=pluscal,
        kinds=wanted,
        limit=limit,
        seed=seed,
        horizon=horizon,
        strict=strict,
        jobs=jobs,
    )
    return options.print_result(scores, json, verbose=verbose)
