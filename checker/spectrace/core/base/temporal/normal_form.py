"""Puts temporal formulas into the negation normal form from which tableau.py builds its automaton.

In it `Not` applies only to atoms, `Fair` is always strong, and constants are folded. Weak fairness
becomes `[]<>(~enabled or taken)`. For example, the negation of `[](p => <>q)` is `<>(p and []~q)`.

The rules also simplify: `[][]f` is `[]f`, and `<>[]<>f` is `[]<>f`. `[]` is distributed over a
conjunction with temporal operands, and `<>` over such a disjunction. A proposition, which is a
formula without temporal operators, is kept whole.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import assert_never

from spectrace.core.base.temporal.formulas import (
    FALSE,
    TRUE,
    Always,
    And,
    Atom,
    Eventually,
    Fair,
    Formula,
    Not,
    Or,
    is_proposition,
    operands_of,
)


def normalize(formula: Formula, negated: bool = False) -> Formula:
    """The normal form of a formula, or of its negation."""
    match formula:
        case Atom():
            return Not(formula) if negated else formula
        case Not():
            return normalize(formula.body, not negated)
        case And() | Or():
            combine = conjoin if isinstance(formula, And) != negated else disjoin
            return combine(normalize(operand, negated) for operand in formula.operands)
        case Always() | Eventually():
            quantify = _always if isinstance(formula, Always) != negated else _eventually
            return quantify(normalize(formula.body, negated))
        case Fair(enabled, taken, strong):
            if not strong:
                return normalize(Always(Eventually(Or((Not(enabled), taken)))), negated)
            if negated:
                return And((Always(Eventually(enabled)), Eventually(Always(Not(taken)))))
            return formula
    assert_never(formula)


def split_violations(formula: Formula) -> tuple[Formula, ...]:
    """The ways to violate a formula, in normal form. Each can be searched for on its own."""
    negation = normalize(formula, negated=True)
    return negation.operands if isinstance(negation, Or) else (negation,)


def conjoin(operands: Iterable[Formula]) -> Formula:
    flat = _flatten(And, operands)
    if FALSE in flat:
        return FALSE
    return flat[0] if len(flat) == 1 else And(flat)


def disjoin(operands: Iterable[Formula]) -> Formula:
    flat = _flatten(Or, operands)
    if TRUE in flat:
        return TRUE
    # `[]<>p or []<>q` is `[]<>(p or q)`, which spares the tableau a choice
    recurrent = {operand: body for operand in flat if (body := _recurrent_proposition(operand))}
    if len(recurrent) > 1:
        merged = Always(Eventually(disjoin(recurrent.values())))
        flat = (*(operand for operand in flat if operand not in recurrent), merged)
    return flat[0] if len(flat) == 1 else Or(flat)


def ignores_prefix(formula: Formula) -> bool:
    """Is the formula's value the same for a behaviour and all its suffixes, by its form?"""
    match formula:
        case Fair() | Always(Eventually()) | Eventually(Always()):
            return True
        case And() | Or():
            return all(map(ignores_prefix, formula.operands))
    return False


def is_shown_by_prefix(formula: Formula) -> bool:
    """Does a finite path make a formula in normal form true, whatever follows, if anything does?"""
    is_lasting = isinstance(formula, Always | Fair)
    return not is_lasting and all(map(is_shown_by_prefix, operands_of(formula)))


def _flatten(kind: type[And | Or], operands: Iterable[Formula]) -> tuple[Formula, ...]:
    flat: list[Formula] = []
    for operand in operands:
        flat += operand.operands if isinstance(operand, kind) else [operand]
    return tuple(dict.fromkeys(flat))


def _recurrent_proposition(formula: Formula) -> Formula | None:
    """Returns `p` if the formula is `[]<>p` and `p` has no temporal operator, else None."""
    match formula:
        case Always(Eventually(body)) if is_proposition(body):
            return body
    return None


def _always(body: Formula) -> Formula:
    if isinstance(body, Always) or ignores_prefix(body):
        return body
    if isinstance(body, And) and not is_proposition(body):
        return conjoin(map(_always, body.operands))
    return Always(body)


def _eventually(body: Formula) -> Formula:
    if isinstance(body, Eventually) or ignores_prefix(body):
        return body
    if isinstance(body, Or) and not is_proposition(body):
        return disjoin(map(_eventually, body.operands))
    return Eventually(body)
