"""Writes the trace of an explorer as a scenario, which is offered only after it has replayed."""

from __future__ import annotations

from collections.abc import Callable
from itertools import count
from typing import Any

from spectrace.core.base.errors import Error, UsageError
from spectrace.core.engines.results import Limits
from spectrace.core.explorer.session import Explorer, describe_error
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.report.diagrams.text import escape_invisible
from spectrace.core.system.shell import join_words

MAX_STATES = 100_000  # of the search that tries the scenario

# Makes the command `spectrace scenario` for the spec, with some of its keywords replaced.
FormatCommand = Callable[[dict[str, Any]], str]


def write_scenario(run: Explorer, format_command: FormatCommand | None = None) -> tuple[str, str]:
    """A text for the spec, and a command. If no declaration replays, the text is only a comment."""
    try:
        steps = _list_steps(run)
    except Error as error:
        reason = escape_invisible("; ".join(describe_error(error)))
        return f"# There is no scenario: {reason}. `save` keeps the steps.", ""
    reason = "A TLA+ module cannot declare a scenario."
    if changes := run._describe_instance():
        model, instance = run.instance.model, changes["instance"]
        if not (changes["sizes"] or changes["faults"]):
            taken = {scenario.name for scenario in model.scenarios}
            names = (f"as_explored_{n}" if n > 1 else "as_explored" for n in count(1))
            head = f"scenario {next(name for name in names if name not in taken)}"
            head += f" in {instance}" if instance in model.instances else ""
            return "\n    ".join([head, *steps]), ""
        reason = "The spec declares no instance with these sizes and faults."
    if format_command is None:
        return f"# {reason}", ""
    command = f"{format_command(changes)} {join_words(steps)}"
    return f"# {reason} This command replays the steps:", command


def _list_steps(run: Explorer) -> list[str]:
    """The lines of the scenario. Raises Error, with the reason, unless they can be followed."""
    presenter = run.presenter
    if run._is_from_log:
        raise UsageError("the instance and the first state come from a log")
    nothing = "expect true" if isinstance(run.machine, SpecMachine) else "expect TRUE"
    steps = list(map(escape_invisible, run.labels)) or [nothing]
    outcome = presenter.follow("\n".join(steps), Limits(max_states=MAX_STATES))
    if outcome.status != "possible":
        raise UsageError(outcome.message)
    return steps
