"""Shows that an instance has no deadlock, so that `--reduce` may take sends at once.

A set network keeps its messages, so a handler without guards is enabled for ever once it has one.
A deadlock can only come before that, and in most such protocols that leaves a few states to try.

Other protocols have a timeout that is enabled until the process is done, as with `require term < 3`
and `terminal: forall s: Server. term[s] == 3`. Trying each value of `term[s]` shows that.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice, product, takewhile
from math import prod

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.engines.reduction.local import find_queried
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
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import has_capacities
from spectrace.core.spec.typed.instance import FORGED, Instance, Transition
from spectrace.core.spec.typed.operators.table import TRUE, apply
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    expressions_of,
    free_names,
    reads,
    statements,
    subst,
)
from spectrace.core.spec.typed.values import Map, Value

MAX_STATES = 1000


def excludes_deadlock(instance: Instance) -> bool:
    """Is a deadlock certainly impossible? The instance must have unlimited capacities."""
    if instance.terminal == TRUE:
        return True
    if instance.network != "set":
        return False
    rules = Independence(instance, True)
    if any(_is_enabled_until_terminal(rules, action) for action in rules.local.values()):
        return True
    return _reaches_lasting_step(instance)


def excludes_idle_states(instance: Instance) -> bool:
    """Does some step certainly change each state that is not terminal, as `term += 1` does?"""
    rules = Independence(instance, True)
    changing = (x for action in rules.local.values() for x in _require_changes(instance, action))
    return any(_is_enabled_until_terminal(rules, action) for action in changing)


def _require_changes(instance: Instance, action: Transition) -> Iterator[Transition]:
    """For each `x := e` of its own process, yields the action with a first guard `e != x`."""
    guards = tuple(takewhile(lambda s: isinstance(s, ir.Require), action.body))
    for i, s in enumerate(action.body):
        match s:
            case ir.Assign(path=(ir.Local(name="self") as me,)) if not instance.vars[s.var].ghost:
                old = apply("index", ir.Read(instance.vars[s.var].type, s.var), me)
                differs = apply("ne", s.value, old)
                others = assigned_variables(action.body[:i] + action.body[i + 1 :])
                if others.isdisjoint(reads(differs)) and free_names(differs) <= {"", "self"}:
                    rest = action.body[len(guards) :]
                    yield replace(action, body=(*guards, ir.Require(differs), *rest))


def _is_enabled_until_terminal(rules: Independence, action: Transition) -> bool:
    """Can some process take this action in each state that is not terminal, reachable or not?"""
    guards = list(takewhile(lambda s: isinstance(s, ir.Require), action.body))
    params = dict(action.params)
    if action.receive or params.keys() != {"self"} or len(guards) < len(_list_guards(action)):
        return False
    done = rules.instance.terminal
    if not (action.is_own and isinstance(done, ir.Quant) and done.kind == "forall") or find_queried(
        done
    ):
        return False
    if done.domain != apply("all", attr=params["self"]):
        return False
    is_done = subst(done.body, {done.name: ir.Local(params["self"], "self")})
    conditions = (
        ir.If(types.BOOL, is_done, TRUE, e) for guard in guards for e in expressions_of(guard)
    )
    return all(_is_always_true(rules, action, condition) for condition in conditions)


def _is_always_true(rules: Independence, action: Transition, condition: ir.Expr) -> bool:
    """Tries all values of the variables of a process, if a condition reads a few and no others."""
    cells = {}
    for var, is_own in rules.list_accesses(action, ir.Require(condition)):
        t = rules.instance.vars[var].type
        if not (is_own and isinstance(t, types.MapOf)) or has_capacities(t):
            return False
        cells[var] = t.val
    domains = [dict(action.params)["self"], *cells.values()]
    if prod(map(types.card, domains)) > MAX_STATES:
        return False
    for me, *values in product(*map(types.values, domains)):
        state = {var: Map({me: value}) for var, value in zip(cells, values, strict=True)}
        if not _is_true(rules.instance, condition, state, self=me):
            return False
    return True


def _reaches_lasting_step(instance: Instance) -> bool:
    """Is there no deadlock before some action is enabled for ever?"""
    lasting = [action for action in instance.actions if action.is_own and _stays_enabled(action)]
    if not lasting or not can_list_initial_values(instance):
        return False
    queue = list(islice(initial_states(instance), MAX_STATES + 1))
    seen = {frozenset(state.items()) for state in queue}
    for state in queue:
        if len(queue) > MAX_STATES:
            return False
        is_live = any(next(successors(instance, action, state), None) for action in lasting)
        if is_live or not is_within_bound(instance, state):
            continue
        steps = list(outcomes(instance, state))
        is_stuck = not any(action.is_own for action, _ in steps)
        if is_stuck and not _is_true(instance, instance.terminal, state):
            return False
        for target in filter(None, (outcome.state for _, outcome in steps)):
            if (key := frozenset(target.items())) not in seen:
                seen.add(key)
                queue.append(target)
    return True


def _stays_enabled(action: Transition) -> bool:
    """Has it no guard, but that its process and its message are correct? `discard` is a guard."""
    lasting = ("byzantine ", FORGED)
    guards = [reads(s.cond) if isinstance(s, ir.Require) else () for s in _list_guards(action)]
    return all(names and all(x.startswith(lasting) for x in names) for names in guards)


def _list_guards(action: Transition) -> list[ir.Stmt]:
    return [s for s in statements(action.body) if isinstance(s, ir.Require | ir.Choose)]


def _is_true(instance: Instance, condition: ir.Expr, state: State, **names: Value) -> bool:
    try:
        return bool(evaluate(condition, names, EvaluationScope(instance, state)))
    except EvaluationError:
        return False
