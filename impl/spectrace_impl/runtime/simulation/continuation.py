"""Lets the checker's walks go on from the end of a replayed counterexample.

A wrong fix often only postpones the failure: it sends the missing reply, but with the wrong id. The
old trace then ends in a harmless state, and the same deadlock comes one step later. So that state
is made the only initial one, and walks with counted work look for a failure from there.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from spectrace.core.interface.search import CountedSwarm, Trace, Verdict, start_in
from spectrace.core.interface.spec import Instance, State, bind
from spectrace_impl.runtime.simulation.traces import add_failing_step

WORK = 500_000  # about microseconds
FAULTS = ("crash", "stop", "disconnect", "loss", "duplication")


def continue_to_failure(
    instance: Instance, trace: Trace, seed: int, claim: str, has_faults: bool
) -> Trace | None:
    """The trace with further steps that end in a failure, if the walks find one.

    claim: how the trace has failed before. has_faults: the budgets may be spent further.
    Raises UnsupportedError.
    """
    # Without `terminal` and liveness, a spec may simply have finished.
    deadlock = claim.startswith("deadlock") or bool(instance.model.terminal or instance.temporal)
    start = bind(replace(instance.model, capacities={}), instance.name, instance.sizes)
    temporal = tuple(x for x in start.temporal if claim == f"violated {x.name}")
    start = replace(start, temporal=temporal, refinements=(), scenarios=())
    skipped = ("byzantine", *(() if has_faults else FAULTS))
    adapt = partial(_restrict, trace.states[-1], skipped)
    result = CountedSwarm(start, seed, WORK, deadlock, None, adapt).run()
    if result.trace is None:
        return None
    loop = None if result.trace.loop is None else len(trace) + result.trace.loop
    longer = Trace(trace.initial, (*trace.steps, *result.trace.steps), loop=loop)
    return add_failing_step(instance, longer) if result.verdict is Verdict.SPEC_FAULT else longer


def _restrict(state: State, skipped: tuple[str, ...], instance: Instance) -> Instance:
    instance = start_in(instance, state)
    return replace(instance, actions=tuple(x for x in instance.actions if x.kind not in skipped))
