"""Finds the states of a spec after a line of a log, from which `spectrace explore` resumes."""

from __future__ import annotations

from pathlib import Path
from typing import Any, NamedTuple

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import Model, SpecPresenter, State, present_instance
from spectrace.logs.events.binding import Binding, load_binding
from spectrace.logs.files.lines import Log
from spectrace.logs.files.records import is_record
from spectrace.logs.spec.instance import NETWORKS
from spectrace.logs.spec.itf import is_itf
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.binding_files import find_binding
from spectrace.logs.validation.explanation import write_instance


class Resumption(NamedTuple):
    presenter: SpecPresenter
    states: list[State]
    """All that match the log so far."""
    position: str
    """Where in the log that is, in words."""
    origin: dict[str, Any]
    """The entries of `#meta` with which `open_explanation` makes the instance again."""


def resume_log(
    model: Model,
    file: str,
    line: int | None,
    binding: str | Path | Binding | None,
    instance: str | None,
) -> Resumption | None:
    """Follows a log to a line, by default the last that the spec accepts.

    Returns None if the file is a trace of states. Raises UsageError.
    """
    log = Log(file)
    if binding is None and is_itf(log):
        return None
    if binding is None and is_record(log):
        return hooks.resume_record(model, log, line)
    if not isinstance(binding, Binding):
        binding = load_binding(binding or find_binding(model.source.name, [file]))
    validation = SpecValidation(model, binding, [log], instance)
    validation.instance.model.require_network(NETWORKS, "starting from a log")
    result = validation.run_until(line)
    last_line = result.last_explained.lines[-1].number if result.last_explained else 0
    if result.stopped and line is not None:
        number = result.stopped.event.lines[-1].number
        problem = f"no step matches line {number} of {file}"
        if result.verdict == "inconclusive":
            problem += f", but the search was incomplete: {result.why}"
        raise UsageError(problem, f"--from {file}:{last_line} starts before it")
    rejected = result.stopped is not None
    states = [dict(config.state) for config in result.search.frontier]
    distinct = list({frozenset(state.items()): state for state in states}.values())
    position = describe_start(log, last_line, rejected)
    origin = write_instance(validation.list_instance_keys())
    return Resumption(present_instance(validation.instance), distinct, position, origin)


def describe_start(log: Log, last_line: int, rejected: bool) -> str:
    position = f"after line {last_line}" if last_line else "before the first line"
    text = f"{position} of {log.path.name}"
    return f"{text}, the last one that the spec accepts" if rejected else text
