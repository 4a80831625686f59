"""Warns when an instance may have passed only because little was checked.

There are two warnings: an action that never happened, with the guard that prevents it; and a
property with an antecedent that is never true, such as A in `A implies B`, or "S is not empty"
for a `forall` over S. Each becomes a `NotChecked` entry of the result.

run.py asks for them after a complete search. Both need a *sweep*: machine code evaluates some
conditions in all stored states. It cannot report errors there, so a condition whose evaluation
might fail (one for which lowering gives `checks`) is left out.

The lowering passes are imported on demand, since a cached check without warnings needs none.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.base.source import Span, line_name
from spectrace.core.engines.native.codegen.property_bits import split_into_words
from spectrace.core.engines.native.programs import strip_program
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.results import Result
from spectrace.core.engines.vacuity import describe_scope, describe_vacuous
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.semantics.bounds import FULL
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed.antecedents import Antecedent, list_antecedents
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr, Quant, Require
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.traversal import free_names, reads
from spectrace.core.spec.typed.types import BOOL

CONSTANT_UNITS = 5_000  # the budget of work for an antecedent that reads no variable
ENABLE = "correct its guard, or choose sizes that enable it"
# Returns those of up to MAX_PREDICATES conditions that are true in some stored state.
Sweep = Callable[[list[Expr]], set[Expr]]


@dataclass(frozen=True)
class ActionGuard:
    """A `require` at the beginning of an action."""

    line: int | None
    satisfiable: Expr
    """The condition that it holds for some values of the action's parameters."""


def find_antecedents(instance: Instance) -> Iterator[tuple[str, Antecedent]]:
    """The antecedents whose evaluation cannot fail, with the names of their properties."""
    from spectrace.core.spec.lower.lowering import Lowering

    lowering = Lowering(instance)
    for name, antecedent in list_antecedents(instance):
        condition = antecedent.condition
        # A condition that reads the state has a free name, "".
        may_be_false = free_names(condition) or _is_false(condition, instance)
        if may_be_false and not lowering.checks(condition):
            yield name, antecedent._replace(condition=lowering.total(condition))


def _is_false(constant: Expr, instance: Instance) -> bool:
    """Is a constant antecedent false? The interpreter decides, if that takes little work.

    Most constant antecedents only say that a sort is not empty, and need no machine code.
    """
    with suppress(EvaluationError, WorkLimitExceeded), Meter(CONSTANT_UNITS).running():
        return not evaluate(constant, {}, EvaluationScope(instance, {}))
    return False


def list_vacuous(
    result: Result, instance: Instance, false: Sequence[tuple[str, Antecedent]], sweep: Sweep
) -> Iterator[NotChecked]:
    """Yields the entries for the antecedents in `false`, which were true in no stored state.

    One that lies inside another of them is left out. One that is false because of a parameter of
    the instance is marked as intended, and gets no warning.
    """
    from spectrace.core.spec.instantiate.switches import find_premise_params
    from spectrace.core.spec.lower.lowering import Lowering

    def may_be_true(condition: Expr) -> bool:
        return bool(Lowering(instance).checks(condition) or sweep([condition]))

    # A step's premise may be false for both of its states, and is listed once.
    known: dict[tuple[str, str, Span | None], Antecedent] = {}
    for name, each in false:
        known.setdefault((name, each.operator, each.span), each)
    model = instance.model
    spans = {prop.name: prop.span for group in (model.properties, model.temporal) for prop in group}
    invariants = {prop.name for prop in model.properties if prop.kind != "step"}
    # The invariant of a loop is about states that only a proof has.
    hidden = {name for name, var in model.vars.items() if var.local}
    of_loops = {prop.name for prop in model.properties if reads(prop.expr) & hidden}
    spans = {name: span for name, span in spans.items() if name not in of_loops}
    for (name, _, _), each in known.items():
        if name not in spans or any((name, *outer) in known for outer in each.outer):
            continue
        is_set = each.operator == "forall"
        words = f"the {'set' if is_set else 'left side'} of its `{each.operator}`"
        place = model.source.locate(spans[name] if each.is_whole else each.span or spans[name])
        entry = describe_vacuous(name, place, result, words, is_set=is_set, is_whole=each.is_whole)
        if params := find_premise_params(instance, each, result.switched_off, may_be_true):
            reason = f"{words} is switched off by {', '.join(params)}"
            yield replace(entry, reason=reason, weight=Weight.INTENDED)
        else:
            kind = "invariant" if name in invariants else "property"
            yield replace(entry, warning=f"{kind} {name} {entry.reason}")


def describe_dead(
    result: Result, instance: Instance, names: Sequence[str], sweep: Sweep
) -> Iterator[NotChecked]:
    """The entries for these actions, which never happened."""
    scope = describe_scope(result)
    false_guards = _find_false_guards(instance, names, sweep)
    places = {each.name: instance.model.source.locate(each.span) for each in instance.actions}
    truth = "not true in any state there" if scope else "never true"
    notices = {each.name for each in instance.actions if each.kind == "handler" and each.ends}
    faults = {each.name for each in instance.actions if each.is_fault}
    for name in names:
        if name in faults and result.cut and FULL in instance.vars:
            continue  # the report names the capacity
        if name in notices and name not in false_guards:
            continue  # the report names the fault that it waits for
        reason = f"cannot happen {scope}" if scope else "never happens"
        if guard := false_guards.get(name):
            line = f" (line {line_name(guard.line)})" if guard.line else ""
            reason += f": its guard{line} is {truth}"
        warning = f"action {name} {reason}"
        yield NotChecked(
            Unchecked.ACTION,
            name,
            reason,
            ENABLE,
            Weight.REMARK,
            Cause.UNUSED,
            places[name],
            warning=warning,
        )


def _find_false_guards(
    instance: Instance, actions: Sequence[str], sweep: Sweep
) -> dict[str, ActionGuard]:
    """For each of these actions, the first guard that is true in no stored state, if any."""
    guards = [(name, guard) for name in actions for guard in _list_guards(instance, name)]
    conditions = list(dict.fromkeys(guard.satisfiable for _, guard in guards))
    satisfied: set[Expr] = set()
    for word in split_into_words(conditions):
        satisfied |= sweep(list(word))
    first_false: dict[str, ActionGuard] = {}
    for name, guard in guards:
        if guard.satisfiable not in satisfied:
            first_false.setdefault(name, guard)
    return first_false


def _list_guards(instance: Instance, name: str) -> Iterator[ActionGuard]:
    """The leading guards of an action that depend only on the state and on its parameters."""
    from spectrace.core.spec.lower.lowering import Lowering

    action = next(a for a in instance.actions if a.name == name)
    if action.receive is not None:
        return
    lowering = Lowering(instance)
    for statement in action.body:
        if not isinstance(statement, Require) or lowering.checks(statement.cond):
            return
        satisfiable = lowering.total(statement.cond)
        for param, t in reversed(action.params):
            satisfiable = Quant(BOOL, "exists", param, apply("all", attr=t), satisfiable)
        if free_names(satisfiable) <= {""}:  # "" stands for the state
            yield ActionGuard(statement.span.line if statement.span else None, satisfiable)


def find_satisfied(
    search: StateStore, program: Program, layout: StateLayout, conditions: list[Expr]
) -> set[Expr]:
    """The conditions that are true in some stored state.

    layout: that of the stored state vectors. With a view it differs from the program's own.
    """
    from spectrace.core.engines.native.codegen.compile import compile_program

    state_only = strip_program(program, layout)
    code = compile_program(state_only, False, {"guards": conditions}, layout=layout)
    mask = search.sweep(code.addresses["guards"], (1 << len(conditions)) - 1)
    return {condition for i, condition in enumerate(conditions) if mask >> i & 1}
