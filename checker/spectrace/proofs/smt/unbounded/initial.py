"""The condition under which the initial value of a variable is defined and fits its type."""

from __future__ import annotations

from spectrace.core.interface.spec import VarDecl, ir, types
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.terms.formula import Formula, all_of, both, implies
from spectrace.proofs.smt.unbounded.terms.shapes import Env, Value


def has_initial_value(
    here: UnboundedExpressions, var: VarDecl, env: Env, candidate: Value = None
) -> Formula:
    """The formula for one cell of the variable. Its negation is satisfiable if there is an error.

    `candidate` is an arbitrary value of the cell, needed if the initial value is chosen. It takes
    the place of a quantifier, which cannot range over sets and maps."""
    if not var.choice:
        return here.defined(var.init, env)
    return _choices_defined(here, var.init, var.cell, env, candidate)


def _choices_defined(
    here: UnboundedExpressions, choices: ir.Expr, cell: types.Type, env: Env, candidate: Value
) -> Formula:
    match choices:
        case ir.SetOf(body=ir.Local(name=name)) if name == choices.name:
            is_offered = here.membership(choices.domain, env)(candidate)
            condition = here.defined(choices.where, {**env, name: candidate})
            domain = _choices_defined(here, choices.domain, cell, env, candidate)
            return both(domain, implies(is_offered, condition))
        case ir.Fit(value=offered) if _is_part_of(offered, cell):
            return _choices_defined(here, offered, cell, env, candidate)
        case ir.Fit(value=ir.Apply(op="set" | "subsets", args=args)):
            # All subsets of a set fit if the set itself does.
            return all_of(
                both(here.defined(a, env), here.expression_fits(cell, a, env)) for a in args
            )
    return here.defined(choices, env)


def _is_part_of(choices: ir.Expr, cell: types.Type) -> bool:
    """Are these all values of the type, or those that satisfy a condition? Then they fit it."""
    match choices:
        case ir.SetOf(body=ir.Local(name=name)) if name == choices.name:
            return _is_part_of(choices.domain, cell)
        case ir.Apply(op="all", attr=offered):
            return bool(offered == cell)
    return False
