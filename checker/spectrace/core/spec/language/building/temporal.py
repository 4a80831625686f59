"""Builds the syntax nodes of the temporal formulas in `liveness` declarations.

The parser's callbacks call these functions. Where a formula without brackets could be read in two
ways, as `always P or eventually Q` can, they add it to `notes`. A node's `inside` is set if
it was written in brackets.

`classify` recognises the five simple forms, in which P and Q are conditions on one state:
`eventually P`, `eventually always P`, `always eventually P`, `P leads_to Q` and
`P leads_to always Q`. Any other formula is "nested".
"""

from __future__ import annotations

from dataclasses import replace

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building.children import Note, span_over

ADD_BRACKETS = "add brackets; `spectrace fmt` adds those of this reading"


def build_leads_to(left: s.Expr, right: s.Expr, notes: list[Note]) -> s.Expr:
    """`leads_to` binds loosest of all, except that a leading `forall` covers both sides."""
    span = span_over([left, right])
    if isinstance(left, s.Quantified) and left.kind == "forall" and not left.inside:
        return replace(left, span=span, body=build_leads_to(left.body, right, notes))
    if s.is_temporal(left) and not left.inside:
        notes.append(("all of this is the left side of `leads_to`", left.span, ADD_BRACKETS))
    return s.LeadsTo(span, left, right)


def build_modal(op: str, span: Span, body: s.Expr, notes: list[Note]) -> s.Modal:
    """`always` and `eventually` extend as far to the right as they can, unlike `[]` in TLA+."""
    if isinstance(body, s.Binary) and not body.inside and s.is_temporal(body):
        text = f"`{op}` applies to all of this, not only to the left side of `{body.op}`"
        notes.append((text, body.span, ADD_BRACKETS))
    return s.Modal(span, op, body)


def classify(formula: s.Expr) -> tuple[list[s.Binder], str, s.Expr, s.Expr | None]:
    """Splits a formula into the binders, kind, `first` and `then` of a `LivenessDecl`.

    `forall n: Node. P leads_to always Q` gives the binder of n, "leads_to always", P and Q. A
    nested formula is returned as `first`, without its leading `forall`.
    """
    binders = []
    while isinstance(formula, s.Quantified) and formula.kind == "forall":
        binders += formula.binders
        formula = formula.body
    words = []
    conditions = []
    last = formula
    if isinstance(last, s.LeadsTo):
        words.append("leads_to")
        conditions.append(last.left)
        last = last.right
    while isinstance(last, s.Modal):
        words.append(last.op)
        last = last.body
    conditions.append(last)
    kind = " ".join(words)
    if kind not in s.SIMPLE_FORMS or any(map(s.is_temporal, conditions)):
        return binders, "nested", formula, None
    return binders, kind, conditions[0], last if len(conditions) > 1 else None
