"""`spectrace weaken`: which small changes of a spec does no property notice?"""

from __future__ import annotations

from typing import Annotated

from typer import Option

from spectrace.core.commands import options
from spectrace.core.spec.language.settings import parse_definitions
from spectrace.experiments.mutants.api import MAX_STATES, weaken
from spectrace.experiments.mutants.changes import KINDS


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    all_instances: Annotated[
        bool,
        Option("--all-instances", help="Judge each change by every instance, as `test` does."),
    ] = False,
    no_counts: Annotated[
        bool, Option("--no-counts", help="With --all-instances: ignore the declared counts.")
    ] = False,
    kinds: Annotated[
        str, Option("--kinds", metavar="LIST", help="Kinds of changes to try.")
    ] = ",".join(KINDS),
    no_deadlock: options.NoDeadlock = False,
    max_states: Annotated[
        int,
        Option("--max-states", metavar="N", help="Stop each changed instance at N states.", min=1),
    ] = MAX_STATES,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    brief: options.Brief = False,
    verbose: Annotated[
        bool, Option("--verbose", "-v", help="Also print defaults, and every unnoticed change.")
    ] = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Change a spec in small ways, and list the changes that no property notices.

    A change drops a `require`, an assignment or a send, shifts or reverses a comparison, swaps
    `min` and `max`, or shrinks a quorum by one. Changes that affect no reachable state or step do
    not count.

    Exit codes: 0 done; 1 usage, or the instance does not hold; 20 a limit was hit before the last
    change.
    """
    from spectrace.experiments.sweeps.progress import ProgressBar

    memory, seconds = options.parse_limits(max_memory, time_limit)
    chosen = [kind.strip() for kind in kinds.split(",") if kind.strip()]

    with ProgressBar(spec) as bar:
        result = weaken(
            spec,
            instance,
            parse_definitions(define or []),
            all_instances=all_instances,
            counts=not no_counts,
            kinds=chosen,
            deadlock=not no_deadlock,
            max_states=max_states,
            max_memory=memory,
            time_limit=seconds,
            strict=strict,
            progress=bar,
        )
    return options.print_result(result, json, brief=brief, verbose=verbose)
