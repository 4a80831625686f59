"""Lets the checker's walks go on from the end of a replayed counterexample.

A wrong fix often only postpones the failure: it sends the missing reply, but with the wrong id. The
old trace then ends in a harmless state, and the same deadlock comes one step later. So that state
is made the only initial one, and walks with counted work look for a failure from there.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from spectrace.core.interface.errors import StopCause, UnsupportedError
from spectrace.core.interface.search import CountedSwarm, Trace, Verdict, start_in
from spectrace.core.interface.spec import FAULT_VARIABLES, Instance, State, bind
from spectrace_impl.runtime.simulation.traces import add_failing_step

WORK = 500_000  # about microseconds


def continue_to_failure(
    instance: Instance, seed: int, was_deadlock: bool, has_faults: bool, trace: Trace
) -> tuple[Trace, str] | None:
    """The trace with further steps that end in a failure, and its name, if the walks find one.

    has_faults: the budgets may be spent further. Raises BindError and UnsupportedError.
    """
    # Without `terminal` and liveness, a spec may simply have finished.
    deadlock = was_deadlock or bool(instance.model.terminal or instance.temporal)
    start = bind(replace(instance.model, capacities={}), instance.name, instance.sizes)
    start = replace(start, refinements=(), scenarios=())
    skipped = ("byzantine", *(() if has_faults else FAULT_VARIABLES))
    adapt = partial(_restrict, trace.states[-1], skipped)
    result = CountedSwarm(start, seed, WORK, deadlock, None, adapt).run()
    if result.stopped_by is StopCause.MEMORY:
        raise UnsupportedError("they have run out of memory")
    if result.trace is None:
        return None
    loop = None if result.trace.loop is None else len(trace) + result.trace.loop
    longer = Trace(trace.initial, (*trace.steps, *result.trace.steps), loop=loop)
    if result.verdict is Verdict.SPEC_FAULT:
        longer = add_failing_step(instance, longer)
    return longer, f"{result.verdict.value} {result.property or ''}".rstrip()


def _restrict(state: State, skipped: tuple[str, ...], instance: Instance) -> Instance:
    instance = start_in(instance, state)
    return replace(instance, actions=tuple(x for x in instance.actions if x.kind not in skipped))
