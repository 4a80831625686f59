"""Looks among the first states for the failures that a search checks only once it has ended.

These are lassos, steps that an abstract spec forbids, and states without a way back. Each is a
counterexample for the whole instance too. ../early_liveness.py decides when to look.

A way back may lead through any state that is not expanded yet. So `recoverable` is checked on its
cone of influence: the actions that write what its condition reads, or what these actions read. If
a door can jam while thirty counters tick, that leaves the door's two states. The other actions can
neither help nor hinder a recovery.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing

from spectrace.core.base.deadline import raise_if_stopped
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.native.liveness.properties import check_liveness
from spectrace.core.engines.native.refinement import check_refinements
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.sizing import widening
from spectrace.core.sizing.exploring import reporting_unsupported
from spectrace.core.spec.lower.lowering import Lowering
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    expressions_of,
    reads,
    statements,
)

PARTIAL = (None, StopCause.STATES, StopCause.DEPTH)  # these leave a graph that can be checked


def search_first_states(
    instance: Instance, limits: Limits, symmetry: bool = True
) -> tuple[Instance, Result | None]:
    """Returns the widened instance, and a violation of a temporal property or a refinement.

    Raises TimeLimitExceeded, MemoryLimitExceeded, KeyboardInterrupt.
    """

    def attempt(instance: Instance, limits: Limits, _is_trial: bool) -> Result:
        stopped = None
        for part in _split(instance):
            result = _check_part(part, limits, symmetry)
            if result.stopped_by not in (*PARTIAL, StopCause.BOUND) or result.error_kind:
                return result
            stopped = result if result.stopped_by is StopCause.STATES else stopped
        return result if stopped is None else stopped

    instance, result = widening.explore_with_widening(instance, limits, attempt)
    raise_if_stopped(result.stopped_by)
    names = [x.name for x in instance.temporal] + [x.name for x in instance.refinements]
    is_found = result.verdict is Verdict.VIOLATED and result.property in names
    return instance, result if is_found else None


def _check_part(part: Instance, limits: Limits, symmetry: bool) -> Result:
    with reporting_unsupported(), closing(Exploration(part, symmetry, False)) as exploration:
        result = exploration.run(limits)
        if part.refinements and result.stopped_by in PARTIAL:
            result = check_refinements(exploration, result, limits)
        if not part.temporal or result.stopped_by not in PARTIAL:
            return result
        assert exploration.search
        has_expanded = exploration.search.partition.source > 0  # the next state to expand
        return check_liveness(exploration, result) if has_expanded else result


def _split(instance: Instance) -> Iterator[Instance]:
    """Yields the instance without `recoverable`, and then the cone of each such property."""
    liveness = tuple(x for x in instance.temporal if x.kind != "recoverable")
    if liveness or instance.refinements:
        yield replace(instance, temporal=liveness)
    bare = replace(instance, properties=(), refinements=(), terminal=TRUE)
    for prop in (x for x in instance.temporal if x.kind == "recoverable"):
        yield _reduce_to_cone(replace(bare, temporal=(prop,)))


def _reduce_to_cone(instance: Instance) -> Instance:
    """Keeps the actions that can influence the temporal properties or the bound."""
    lowering = Lowering(instance)  # after which messages are ordinary variables
    bodies = [lowering.action(action).body for action in instance.actions]
    written = list(map(assigned_variables, bodies))
    conditions = [instance.bound or TRUE, *(x.first for x in instance.temporal)]
    cone = {name for x in map(lowering.total, conditions) for name in reads(x)}
    kept: set[int] = set()
    while added := {i for i, names in enumerate(written) if names & cone} - kept:
        kept |= added
        parts = (x for i in added for s in statements(bodies[i]) for x in expressions_of(s))
        cone.update(*map(reads, parts))
    return replace(instance, actions=tuple(instance.actions[i] for i in sorted(kept)))
