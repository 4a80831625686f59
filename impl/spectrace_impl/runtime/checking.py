"""Checks the run of a real cluster against its spec, after the nodes have stopped.

A real node sees only its own variables, so no property is evaluated while it runs. But it writes a
record, a log of its steps. At the end of `spectrace run`, the records are merged and checked by
the code of `spectrace validate`. If that is not possible or is interrupted, the result lists the
properties as not checked.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.reports import (
    Cause,
    NotChecked,
    TraceNamer,
    Unchecked,
    Weight,
    mark_intended,
)
from spectrace.core.interface.runtime import end_on_signal
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import Instance
from spectrace.logs.validation.validate import OpenGoal
from spectrace_impl.records.account import list_unchecked_properties
from spectrace_impl.records.faults import BREAKS
from spectrace_impl.records.pieces import MISSING
from spectrace_impl.records.record import RecordResult, validate_record
from spectrace_impl.requests.history import LINEARIZABLE
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.records.merge import list_logs

ANNOUNCED_BYTES = 10 << 20  # the check of longer records takes seconds
VALIDATE = "give the records of all nodes to `spectrace validate`"


@dataclass(frozen=True)
class RunCheck:
    """What the records of a real run show."""

    instance: Instance
    verdict: str | None = None  # "violated", "diverged" or "spec_fault"; None if nothing is wrong
    property: str | None = None
    message: str | None = None
    trace: Trace | None = None
    steps: int = 0  # that were checked, without the starts of nodes
    not_checked: list[NotChecked] = field(default_factory=list)
    taken: frozenset[str] | None = None  # the actions, if all steps are known
    answered: dict[str, bool] = field(default_factory=dict)  # request name → did one get a reply?
    unfinished: list[OpenGoal] = field(default_factory=list)


def skip_check(plan: ClusterPlan, reason: str, remedy: str) -> RunCheck:
    """Returns the result for records that are not read to their end: nothing is checked."""
    instance = plan.nodes.instance
    entries = list_unchecked_properties(instance, None, reason, remedy)
    interface = plan.protocol.interface
    if plan.protocol.service or (interface and interface.object):
        entry = NotChecked(
            Unchecked.PROPERTY, LINEARIZABLE, reason, remedy, Weight.GAP, Cause.NOT_EVALUATED
        )
        entries += mark_intended([entry], instance.intended)
    return RunCheck(instance, not_checked=entries)


def check_records(
    plan: ClusterPlan, files: Sequence[Path], seconds: float | None, tell: Callable[[str], None]
) -> RunCheck:
    """Merges and validates the records of all nodes. A signal ends the check early.

    seconds: a time limit for it. tell: called with lines for the user.
    """
    instance = plan.nodes.instance
    end = None if seconds is None else time.monotonic() + seconds
    reason = "the check of the records was interrupted"
    with end_on_signal():
        try:
            if sum(file.stat().st_size for file in files) > ANNOUNCED_BYTES:
                tell("checking the records; Ctrl-C skips that")
            model = instance.unhidden or instance.model
            return _judge(validate_record(model, list_logs(files), partial(_until, end)), plan)
        except TimeoutError:
            reason = f"after Ctrl-C, the check of the records may take only {seconds:g} s"
        except (OSError, UsageError) as why:
            check = skip_check(plan, "the records cannot be checked", VALIDATE)
            remedy = getattr(why, "hint", None) or VALIDATE
            check.not_checked.append(
                NotChecked(
                    Unchecked.EVENT,
                    MISSING,
                    str(why),
                    remedy,
                    Weight.GAP,
                    Cause.LOST,
                    seen="unreadable",
                )
            )
            return check
    return skip_check(plan, reason, VALIDATE)


def _until[T](end: float | None, items: Iterable[T]) -> Iterator[T]:
    for item in items:
        if end is not None and time.monotonic() > end:
            raise TimeoutError
        yield item


def _judge(result: RecordResult, plan: ClusterPlan) -> RunCheck:
    """Turns the result of the validation into a verdict of `run`.

    A line that the spec does not allow is "diverged", and a false property or a wrong answer to a
    client is "violated".
    """
    rejected = result.rejected
    steps = result.steps - result.starts - result.unchecked_steps
    if rejected is None:
        taken = None if result.is_partial else frozenset(result.actions)
        if taken is not None and result.counts["disconnect"]:
            taken |= {BREAKS}
        check = RunCheck(result.instance, steps=steps, not_checked=result.not_checked)
        return replace(check, taken=taken, answered=result.answered, unfinished=result.unfinished)
    name = rejected.property or (LINEARIZABLE if rejected.about == "client" else None)
    verdict = "spec_fault" if rejected.is_fault else "violated" if name else "diverged"
    message = "; ".join(rejected.reasons).replace(" is violated after this step", " is violated")
    if rejected.about == "client":
        message = f"{LINEARIZABLE} is violated: {message}"
    elif verdict == "diverged":
        message = f"{result.line.get('node')} diverges from the spec: {message}"
    steps += result.unchecked_steps  # the report numbers all
    trace = TraceNamer(result.instance).trace(result.trace)
    name = name if verdict == "violated" else None
    return RunCheck(result.instance, verdict, name, message, trace, steps)
