"""Did an instance pass only because nothing was checked? Finds the false guards of actions that
never happened, and the conditions of invariants `A implies B`, which hold vacuously if A is never
true.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.instantiate.binder import is_closed_term
from spectrace.core.lower.lowering import Lowering
from spectrace.core.lower.packing import StateLayout
from spectrace.core.lower.program import Program
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import Expr, If, Let, Quant, Require
from spectrace.core.typed.operators.table import TRUE, apply
from spectrace.core.typed.traversal import free_names
from spectrace.core.typed.types import BOOL
from spectrace.engines.native.jit.compiled import MAX_PREDICATES
from spectrace.engines.native.searching.states import StateStore


@dataclass(frozen=True)
class ActionGuard:
    """A `require` of an action: its line, and the condition that it holds for some parameter
    values.
    """

    line: int | None
    possible: Expr


def antecedents(instance: Instance, program: Program) -> Iterator[tuple[str, Expr]]:
    """For each invariant or lemma `forall … . A implies B`: its name and `exists … . A`, unless A
    is constant or can fault.
    """
    low = Lowering(instance)
    for p in instance.properties:
        if p.kind not in ("invariant", "lemma"):
            continue
        a = _antecedent(p.expr)
        if a is not None and not low.checks(a) and not is_closed_term(a):
            yield p.name, low.total(a)


def _antecedent(e: Expr) -> Expr | None:
    match e:
        case Quant(kind="forall"):
            inner = _antecedent(e.body)
            return None if inner is None else Quant(BOOL, "exists", e.name, e.domain, inner)
        case Let():
            inner = _antecedent(e.body)
            return None if inner is None else Let(BOOL, e.name, e.value, inner)
        case If() if e.orelse == TRUE:
            return e.cond
    return None


def false_guards(
    program: Program, actions: Sequence[str], some_true: Callable[[list[Expr]], set[Expr]]
) -> dict[str, ActionGuard]:
    """For each of these actions the first guard that is true in no state found, if there is one.
    some_true: returns which of up to MAX_PREDICATES conditions are true in some state.
    """
    guards = {name: list(_guards(program.instance, name)) for name in actions}
    conditions = list(dict.fromkeys(g.possible for found in guards.values() for g in found))
    true: set[Expr] = set()
    for i in range(0, len(conditions), MAX_PREDICATES):
        true |= some_true(conditions[i : i + MAX_PREDICATES])
    first = {
        name: next((g for g in found if g.possible not in true), None)
        for name, found in guards.items()
    }
    return {name: guard for name, guard in first.items() if guard}


def _guards(instance: Instance, name: str) -> Iterator[ActionGuard]:
    """The guards at the beginning of an action, as far as they depend on the state and its
    parameters alone.
    """
    action = next(a for a in instance.actions if a.name == name)
    low = Lowering(instance)
    for s in action.body if action.receive is None else ():
        if not isinstance(s, Require) or low.checks(s.cond):
            return
        possible = low.total(s.cond)
        for n, t in reversed(action.params):
            possible = Quant(BOOL, "exists", n, apply("all", attr=t), possible)
        if free_names(possible) <= {""}:
            yield ActionGuard(s.span.line if s.span else None, possible)


def true_somewhere(
    search: StateStore, program: Program, places: StateLayout, conditions: list[Expr]
) -> set[Expr]:
    """The conditions that are true in some state found.

    places: the layout of the rows, which a view shifts.
    """
    from spectrace.engines.native.codegen.compile import compile_program

    state_only = replace(program, initial=(), actions=(), predicates=(), steps=(), bound=None)
    compiled = compile_program(state_only, False, {"guards": conditions}, places=places)
    hit = search.sweep(compiled.addresses["guards"], (1 << len(conditions)) - 1)
    return {cond for i, cond in enumerate(conditions) if hit >> i & 1}


__all__ = ["ActionGuard", "antecedents", "false_guards", "true_somewhere"]
