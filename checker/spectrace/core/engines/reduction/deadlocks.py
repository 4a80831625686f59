"""Shows that an instance has no deadlock, so that `--reduce` may take sends at once.

A set network keeps its messages, so a handler without guards is enabled for ever once it has one.
A deadlock can only come before that, and in most such protocols that leaves a few states to try.
"""

from __future__ import annotations

from itertools import islice

from spectrace.core.engines.replay import can_list_initial_values, outcomes
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import reads, statements

MAX_STATES = 1000


def excludes_deadlock(instance: Instance) -> bool:
    """Is a deadlock certainly impossible? The instance must have unlimited capacities."""
    if instance.terminal == TRUE:
        return True
    lasting = list(filter(_stays_enabled, instance.actions))
    if instance.network != "set" or not lasting or not can_list_initial_values(instance):
        return False
    queue = list(islice(initial_states(instance), MAX_STATES + 1))
    seen = {frozenset(state.items()) for state in queue}
    for state in queue:
        if len(queue) > MAX_STATES:
            return False
        is_live = any(next(successors(instance, action, state), None) for action in lasting)
        if is_live or not is_within_bound(instance, state):
            continue
        targets = [outcome.state for _, outcome in outcomes(instance, state)]
        if not targets and not _is_terminal(instance, state):
            return False
        for target in filter(None, targets):
            if (key := frozenset(target.items())) not in seen:
                seen.add(key)
                queue.append(target)
    return True


def _stays_enabled(action: Transition) -> bool:
    """Has it no guard, other than that its process is not Byzantine? `discard` is a guard."""
    constant = {f"byzantine {action.process}"}
    return not any(
        isinstance(s, ir.Choose) or (isinstance(s, ir.Require) and reads(s.cond) != constant)
        for s in statements(action.body)
    )


def _is_terminal(instance: Instance, state: State) -> bool:
    try:
        return bool(evaluate(instance.terminal, {}, EvaluationScope(instance, state)))
    except EvaluationError:
        return False
