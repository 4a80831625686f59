r"""Lets the TLA+ compiler inline a built-in operator that has no hand-written code.

Such an operator may have a definition in TLA+ itself, in core/tla/language/Library.tla:
`Cons(e, s)` gets the code of `<<e>> \o s`. Only the code is replaced. If it meets something
unusual, the reference evaluator in Python still gets the original `Cons`, so a definition need not
cover errors and unusual operands.
"""

from __future__ import annotations

from functools import cache

from spectrace.core.engines.native.tla.rewriting import Rewriter
from spectrace.core.tla.semantics.builtins import APPLY_OPERATOR
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.terms import BINDERS, Kind, Term, make, new_bound


def expand_builtin(model: Model, rewriter: Rewriter, call: Term) -> Term | None:
    """Returns the definition of a call's operator with the operands substituted, or None."""
    # A definition may evaluate an operand more often, and in another order.
    if call.kind is not Kind.BUILTIN or call.has_effects:
        return None
    operators = [operand for operand in call.operands if operand.kind is Kind.LAMBDA]
    arities = tuple(len(operand.data) if operand in operators else 0 for operand in call.operands)
    definition = model.find_definition(call.data, arities)
    if definition is None:
        return None
    arguments = dict(zip(definition.data, call.operands, strict=True))

    @cache
    def visit(term: Term) -> Term:
        """Copies a term of the definition. Bound names are fresh, to capture none of an operand."""
        if term.kind is Kind.BOUND:
            return arguments.get(term) or new_bound(term.data.text)
        parts = list(map(visit, term.operands))
        # The library writes the call of an operator argument as a function application.
        if term.kind is Kind.APPLY and parts[0] in operators:
            return make(Kind.BUILTIN, parts[0], *parts[1].operands, data=APPLY_OPERATOR)
        if term.kind is Kind.LAMBDA:
            return make(term.kind, *parts, data=tuple(map(visit, term.data)))
        return make(term.kind, *parts, data=visit(term.data) if term.kind in BINDERS else term.data)

    return visit(rewriter.rewrite(definition.operands[0]))
