"""Builds the condition that the initial value of a variable has no error, in a proof for any size.

The value must be defined and fit the variable's type: `var x: 0..n = 1` needs `n >= 1`. That is
proved for the start, and for the reset after a crash. A *cell* is the variable, or one process's
copy of it.

If the value is chosen from a set, all choices must fit. The general test quantifies over them,
which for sets and maps needs a sort of its own (terms/boxes.py). The common forms are taken apart
to avoid that: all values of a type, a filter of these, a literal set, and all subsets of a set.
"""

from __future__ import annotations

from spectrace.core.interface.spec import VarDecl, ir, types
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.terms.formula import Formula, all_of, both, implies
from spectrace.proofs.smt.unbounded.terms.shapes import Env, Value


def has_initial_value(
    here: UnboundedExpressions, var: VarDecl, env: Env, candidate: Value = None
) -> Formula:
    """Returns the condition that the initial value of one cell is free of errors.

    candidate: an arbitrary value of the cell, needed if the initial value is chosen. It takes the
        place of a quantifier, since the solver looks for a model of the negated condition.
    """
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
