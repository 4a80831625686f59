"""Checks costly lemmas only in some states of a long log.

A lemma is written for the prover, and may well range over all terms and all triples of nodes. To
evaluate that after each step would take most of the time. So each step earns some credit, and the
lemmas are checked whenever there is any. If one then turns out to be false, the validation starts
again and checks every state, to find the line. `--strict` does so from the start.
"""

from __future__ import annotations

from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import parts
from spectrace.core.spec.typed.types import card
from spectrace.logs.compiled.clauses import PropertyClause

# The unit is one round of an innermost loop, about half a microsecond.
FIRST_CREDIT = 2_000_000  # about a second, for which every state is checked
STEP_CREDIT = 1_000  # a lemma that costs less is always checked
UNKNOWN_SIZE = 16  # a guess for a collection in the state, and for how soon `exists` ends


class LateViolation(Exception):
    """A lemma is false, and may have been so in a state that was skipped."""


class LemmaSampling:
    """The credit of all searches of one validation."""

    def __init__(self) -> None:
        self._credit = FIRST_CREDIT
        self.has_skipped = False
        self.may_start_again = True

    def is_due(self, cost: int) -> bool:
        self._credit += STEP_CREDIT
        if self._credit < 0:
            self.has_skipped = True
            return False
        self._credit -= cost
        return True


def estimate_cost(clause: PropertyClause) -> int:
    """It is 0 for a clause that is checked by id, or only where a sequence has changed."""
    return 0 if clause.frame else len(clause.rows) * _count_rounds(clause.body)


def _count_rounds(e: ir.Expr) -> int:
    inner = max(map(_count_rounds, parts(e)), default=1)
    match getattr(e, "domain", None):
        case None:
            return inner
        case ir.Apply(op="all", attr=t) if getattr(e, "kind", "") != "exists":
            return card(t) * inner
    return UNKNOWN_SIZE * inner
