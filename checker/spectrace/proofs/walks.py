"""Tries to refute a claim by the swarm walks of `simulate`, before a proof blames a missing lemma.

Walks reach violations that lie too deep for the searches of a proof. They have a budget of work,
and a share of the proof's time. After a proof of safety, they also look for a hang.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from itertools import pairwise
from math import inf

from spectrace.core.interface.errors import BindError, UnsupportedError
from spectrace.core.interface.reports import find_declared
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    seconds_left,
)
from spectrace.core.interface.search import (
    Result,
    Trace,
    Verdict,
    as_step,
    evaluate_property,
    find_errors,
)
from spectrace.core.interface.spec import (
    Instance,
    SpecReport,
    State,
    successors,
)
from spectrace.proofs import shares
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.induction import CAPACITY_ERRORS

WORK = 1_500_000  # about microseconds
HANG_WORK = 600_000
MIN_MEMORY = 200 << 20  # bytes; compiling takes about a quarter of that


def find_violation(instance: Instance, settings: Settings) -> SpecReport | None:
    """Returns a violation, an evaluation error or a deadlock. Raises KeyboardInterrupt."""
    with suppress(TimeLimitExceeded, MemoryLimitExceeded):
        return walk(replace(instance, temporal=(), refinements=()), settings, WORK)
    return None


def may_walk(settings: Settings) -> bool:
    """Is there memory for walks in the middle of a proof? The compiler never frees its own."""
    return settings.memory is None or settings.memory >= MIN_MEMORY


def find_hang(instance: Instance, settings: Settings) -> SpecReport | None:
    """Returns a violation of a liveness property that the instance does not declare unchecked.

    Raises TimeLimitExceeded, MemoryLimitExceeded.
    """
    names = {x.name for x in instance.temporal}
    wanted = names - find_declared(names, instance.intended)
    temporal = tuple(x for x in instance.temporal if x.name in wanted)
    if not temporal:
        return None
    live = replace(instance, temporal=temporal, refinements=())
    report = walk(live, settings, HANG_WORK)
    is_hang = report and (
        report.result.property in wanted or report.result.verdict is Verdict.DEADLOCK
    )
    return report if is_hang else None


def walk(
    instance: Instance, settings: Settings, work: int, max_words: float = inf
) -> SpecReport | None:
    """Returns the first failure. Raises TimeLimitExceeded, MemoryLimitExceeded."""
    from spectrace.core.interface.search import CountedSwarm, restore_refinements

    with suppress(BindError, UnsupportedError):
        end = shares.WALKS.end_before(settings.end)
        seconds_left(end)
        swarm = CountedSwarm(instance, 0, work, settings.deadlock, end)
        swarm.max_words = max_words
        result = swarm.run()
        if result.trace is not None:
            shown = restore_refinements(swarm.instance, result)
            return SpecReport(shown, result, settings.deadlock).explain()
        if result.stopped_by:
            raise TimeLimitExceeded
    return None


def explain_walk(instance: Instance, states: list[State]) -> SpecReport | None:
    """Replays the states of a failed sample (lemmas/samples.py), which counts no faults."""
    if not states:
        return None
    compared = [name for name, var in instance.vars.items() if var.hidden != "fault"]
    steps = [
        next(
            as_step(action, outcome)
            for action in instance.actions
            for outcome in successors(instance, action, before)
            if outcome.state and all(outcome.state[name] == after[name] for name in compared)
        )
        for before, after in pairwise(states)
    ]
    trace = Trace(states[0], tuple(steps))
    errors = find_errors(instance, states[-1])
    for prop in (x for x in instance.properties if x.kind != "reachable"):
        if evaluate_property(instance, prop, *states[-2 if prop.kind == "step" else -1 :]) is False:
            return SpecReport(instance, Result(Verdict.VIOLATED, prop.name, trace=trace)).explain()
        errors += find_errors(instance, states[-1], prop)
    for error in (x for x in errors if x.kind not in CAPACITY_ERRORS):
        return SpecReport(instance, Result(Verdict.SPEC_FAULT).with_error(error, trace)).explain()
    return None
