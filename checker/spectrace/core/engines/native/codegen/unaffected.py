"""Finds step properties that an action cannot violate, because it writes only certain variables.

For example, `len(log) <= len(log')` holds for every action that leaves `log` alone. This is
decided by rewriting: variables that are not written lose their primes, and often the property then
simplifies to `true`.

A *step property* is a condition on every transition, in which `x'` is the next value of x.
actions.py leaves its check out of the code of such an action. The rewriting is sound but not
complete: if it does not reach `true`, the property is simply checked at run time.
"""

from __future__ import annotations

from dataclasses import replace

from spectrace.core.spec.lower.program import StepCheck
from spectrace.core.spec.typed.ir import Apply, Const, Expr, If, Let, Local, Quant, Read, Stmt
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.traversal import assigned_variables, rewrite, subst

MAX_NODES = 2000  # budget for rewriting; a larger property is checked after every step

# the value of each operator for equal arguments
REFLEXIVE = dict.fromkeys(("eq", "le", "ge", "subset"), TRUE)
REFLEXIVE |= dict.fromkeys(("ne", "lt", "gt"), FALSE)


def find_affected(steps: tuple[StepCheck, ...], body: tuple[Stmt, ...]) -> tuple[StepCheck, ...]:
    """Returns the step properties to check after an action: all, or none if it can violate none.

    A part of them would not do, since a violation is reported by the position in this tuple.
    """
    written = assigned_variables(body)
    return () if all(is_unaffected(step, written) for step in steps) else steps


def is_unaffected(step: StepCheck, written: set[str]) -> bool:
    """Is a step property true and defined for each step that changes only these variables?"""
    work = 0

    def simplify(e: Expr) -> Expr:
        nonlocal work
        work += 1
        match e:
            case Read(var=var, primed=True) if var not in written:
                return replace(e, primed=False)
            # programs are total, so an unused value can be dropped
            case Let(name=name, value=value, body=body):
                return e if work > MAX_NODES else rewrite(subst(body, {name: value}), simplify)
            case Apply(op="not", args=(Const(value=x),)):
                return FALSE if x else TRUE
            case Apply(
                op="slice", args=(whole, Const(value=0), Apply(op="len", args=(sequence,)))
            ) if whole == sequence:
                return whole
            case Apply(op=op, args=(a, b)) if op in REFLEXIVE and a == b:
                return REFLEXIVE[op]
            case If(cond=Const(value=x)):
                return e.then if x else e.orelse
            # `and`, `or` and `implies` are lowered to `if`s. This case and the next use that the
            # condition is true in the `then` branch.
            case If(then=then) if then == e.cond:
                return simplify(replace(e, then=TRUE))
            case If(then=If(cond=inner_cond, then=x)) if inner_cond == e.cond:
                return simplify(replace(e, then=x))
            case If() if e.then == e.orelse:
                return e.then
            case Quant(kind="forall", body=Const(value=True)):
                return TRUE
            case Quant(
                kind="forall",
                domain=domain,
                body=Apply(op="in_set", args=(Local(name=name), collection)),
            ):
                return TRUE if name == e.name and collection == domain else e
        return e

    return all(
        rewrite(e, simplify) == TRUE for e in (step.expr, *(check.cond for check in step.checks))
    )
