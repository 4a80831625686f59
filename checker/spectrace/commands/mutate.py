"""`spectrace mutate`: which small changes of a log does validation notice?"""

from __future__ import annotations

from typing import Annotated

from typer import Argument, Option

from spectrace.commands import options
from spectrace.conformance.api.mutate import mutate

# ── on the command line ──


def command(
    spec: options.Spec,
    traces: Annotated[
        list[str],
        Argument(metavar="TRACE...", help="Logs that are accepted (NDJSON, .gz too), or `-`."),
    ],
    binding: Annotated[
        str | None,
        Option(
            "--binding",
            "-b",
            metavar="FILE",
            help="How lines and spec meet (default: binding.toml beside the trace).",
        ),
    ] = None,
    instance: options.Instance = None,
    kinds: Annotated[
        str, Option("--kinds", metavar="LIST", help="Which changes.")
    ] = "field,drop,duplicate,swap",
    limit: Annotated[
        int, Option("--limit", metavar="N", help="At most N of each kind.", min=1)
    ] = 400,
    seed: Annotated[
        int, Option("--seed", metavar="S", help="The same seed, the same mutants.", min=0)
    ] = 0,
    horizon: Annotated[
        int,
        Option(
            "--horizon",
            metavar="N",
            help="Accepted: N events after the change are explained.",
            min=1,
        ),
    ] = 500,
    jobs: Annotated[
        int, Option("--jobs", metavar="N", help="How many processes.", min=1, max=64)
    ] = 2,
    json: options.Json = False,
) -> int:
    """Score a spec and a binding: how many small changes of an accepted log are noticed, and how
    near.

    A field has another value, a line is missing or there twice, two neighbours are swapped.  Exit
    codes: 0 done, 1 usage, or
    a log that is not accepted.
    """
    wanted = [k.strip() for k in kinds.split(",")]
    return options.print_result(
        mutate(
            spec,
            traces,
            binding,
            instance,
            kinds=wanted,
            limit=limit,
            seed=seed,
            horizon=horizon,
            jobs=jobs,
        ),
        json,
    )
