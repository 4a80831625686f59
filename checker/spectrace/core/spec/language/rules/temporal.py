"""Typing rules for the nested temporal formulas of `liveness` properties.

A formula such as `always (P implies eventually Q)` has no value in one state, so it is not an
ordinary typed expression (`ir.Expr`). Its temporal operators, and the connectives and quantifiers
around them, become `TemporalOp` and `TemporalQuant`. The largest parts without a temporal operator,
here P and Q, are typed as ordinary conditions. A quantifier around a temporal operator must range
over a constant set.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.quantifiers import check_binder_domain, declare_element
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.temporal import TemporalExpr, TemporalOp, TemporalQuant


class FormulaChecker:
    """Type-checks a temporal formula.

    checker: for its conditions.
    for_constants: makes a checker for the sets of its quantifiers.
    """

    def __init__(self, checker: TypeChecker, for_constants: Callable[[], TypeChecker]) -> None:
        self.checker = checker
        self.for_constants = for_constants

    def check(self, e: s.Expr) -> TemporalExpr:
        formula = self._check_part(e, "the property")
        if isinstance(formula, ir.Expr) and formula.type == types.BOOL:
            expected = "`always`, `eventually` or `leads_to`"
            hint = "a condition on every state is an `invariant`"
            self.checker.report.error(
                "E305", "this has no temporal operator", e.span, expected, hint
            )
        return formula

    def _check_part(self, e: s.Expr, what: str) -> TemporalExpr:
        if not s.is_temporal(e):
            return self.checker.boolean(e, what)
        match e:
            case s.Quantified():
                return self._check_quantifier(e, [(b, n) for b in e.binders for n in b.patterns])
            case s.Modal(op=op, body=body) | s.Unary(op=op, operand=body):
                operand = self._check_part(body, f"the expression after `{op}`")
                return TemporalOp(op, (operand,), span=e.span)
        assert isinstance(e, s.Binary | s.LeadsTo)
        op = e.op if isinstance(e, s.Binary) else "leads_to"
        left = self._check_part(e.left, f"the expression before `{op}`")
        right = self._check_part(e.right, f"the expression after `{op}`")
        return TemporalOp(op, (left, right), span=e.span)

    def _check_quantifier(
        self, e: s.Quantified, todo: list[tuple[s.Binder, list[s.Ident]]]
    ) -> TemporalExpr:
        if not todo:
            return self._check_part(e.body, f"the body of `{e.kind}`")
        binder, names = todo[0]
        constants = self.for_constants()
        constants.scope.locals = dict(self.checker.scope.locals)
        domain = check_binder_domain(constants, binder)
        with self.checker.nested_scope():
            local = declare_element(self.checker, binder, names, domain)
            body = self._check_quantifier(e, todo[1:])
        return TemporalQuant(e.kind, local.name, domain, body, span=e.span)


def reject_temporal(checker: TypeChecker, e: s.Modal | s.LeadsTo) -> ir.Expr:
    """Reports a temporal formula where a value is needed."""
    op = e.op if isinstance(e, s.Modal) else "leads_to"
    return checker.reject(
        "E305",
        f"`{op}` makes a temporal formula, which has no value in a state",
        e.place,
        "a value",
        "only a `liveness` property can have one, inside `not`, `and`, `or`, `implies`, `forall`, "
        "`exists` and other temporal operators",
    )
