"""`spectrace weaken`: which small changes of a spec does no property notice?"""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

from typer import Option

from spectrace.checking.mutants.api import MAX_STATES, weaken
from spectrace.checking.mutants.changes import KINDS
from spectrace.commands import options
from spectrace.language.settings import parse_definitions

if TYPE_CHECKING:
    pass


# ── on the command line ──


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    kinds: Annotated[str, Option("--kinds", metavar="LIST", help="Which changes.")] = ",".join(
        KINDS
    ),
    no_deadlock: options.NoDeadlock = False,
    max_states: Annotated[
        int,
        Option(
            "--max-states", metavar="N", help="Of each changed instance: stop at N states.", min=1
        ),
    ] = MAX_STATES,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    brief: options.Brief = False,
    json: options.Json = False,
) -> int:
    """Change a spec in small ways, and list the changes that no property notices.

    A `require` or an assignment is left out, a message is not sent, a comparison is moved, a quorum
    lacks a member.  Changes without any effect on the reachable states and steps do not count.
    Exit codes: 0 done, 1 usage, or an instance that does not hold, 20 a limit came before the last
    change.
    """
    from spectrace.tools.sweeps.progress import ProgressBar

    memory, seconds = options.parse_limits(max_memory, time_limit)
    chosen = [k.strip() for k in kinds.split(",") if k.strip()]

    with ProgressBar(spec) as bar:
        answer = weaken(
            spec,
            instance,
            parse_definitions(define or []),
            kinds=chosen,
            deadlock=not no_deadlock,
            max_states=max_states,
            max_memory=memory,
            time_limit=seconds,
            progress=bar,
        )
    return options.print_result(answer, json, brief=brief)
