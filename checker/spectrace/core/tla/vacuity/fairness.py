r"""Tells whether the fairness of a TLA+ spec may rule out behaviours that `Next` allows.

If the fairness consists of WF and SF for actions of `Next`, every finite behaviour can be
continued to a fair one: the spec is machine closed (Abadi and Lamport, 1991). Otherwise a temporal
property may hold only because no fair behaviour is left. To find that out,
core/checking/tla/temporal.py searches for cycles once more, with the property's goal replaced by
FALSE (`drop_goal`).

The test compares text, so that the usual spec does without this search. Two actions count as the
same if they are written at one place, and have the same constants, variables and quantified sets.
With `Next == \E n \in S : Send(n)`, the condition `\A n \in S : WF_vars(Send(n))` passes, although
its n is another bound name. With another set in place of S, the search is needed.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator

from spectrace.core.base.temporal import formulas
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.terms import Kind, Level, Term, location_stripper, walk
from spectrace.core.tla.vacuity.parts import is_denial


def list_doubtful_properties(model: Model) -> list[Formula]:
    """The temporal properties of which only a search for cycles can tell if they are vacuous."""
    if list_doubtful_fairness(model):
        return list(model.temporal_properties)
    return [each for each in model.temporal_properties if _has_temporal_premise(each.term)]


def _has_temporal_premise(term: Term) -> bool:
    """Is a property like `<>[]P => Q`?

    A state with P does not show that a fair behaviour stays there.
    """
    if term.kind is Kind.IMPLIES:
        premise, claim = term.operands
        is_temporal = any(x.kind in (Kind.ALWAYS, Kind.EVENTUALLY) for x in walk([premise]))
        return is_temporal and not is_denial(claim)
    is_outer = term.kind in (Kind.AND, Kind.FORALL, Kind.ALWAYS) and term.level is Level.TEMPORAL
    return is_outer and any(map(_has_temporal_premise, term.operands))


def list_doubtful_fairness(model: Model) -> list[Formula]:
    """Returns the fairness conditions that are not plainly WF or SF of actions of `Next`."""
    # `strip` makes equal terms one object, wherever they are written.
    strip = location_stripper()

    def list_actions(term: Term, domains: dict[Term, Term]) -> Iterator[Hashable]:
        """Yields a key for each disjunct of an action, by which it is compared with others.

        domains: the set of each name that the quantifiers around the term bind.
        """
        if term.kind in (Kind.OR, Kind.ACTION):
            for operand in term.operands if term.kind is Kind.OR else term.operands[:1]:
                yield from list_actions(operand, domains)
        elif term.kind is Kind.EXISTS:
            yield from list_actions(term.operands[1], domains | {term.data: term.operands[0]})
        else:
            # Definitions are expanded, so `Send(1)` and `Send(2)` have one location. The leaves
            # tell them apart. Bound names are left out of these, and are represented by their sets.
            sets = [domain for name, domain in domains.items() if name in term.free]
            leaves = (x for x in walk([term, *sets]) if not x.operands and x.kind is not Kind.BOUND)
            yield term.location, tuple(each.kind for each in sets), tuple(map(strip, leaves))

    def is_about_next(term: Term, domains: dict[Term, Term]) -> bool:
        if term.kind is Kind.AND:
            return all(is_about_next(operand, domains) for operand in term.operands)
        if term.kind is Kind.FORALL:
            return is_about_next(term.operands[1], domains | {term.data: term.operands[0]})
        if term.kind not in (Kind.WEAK_FAIRNESS, Kind.STRONG_FAIRNESS):
            return False
        # The operands of WF_v(A) and SF_v(A) are `ENABLED <<A>>_v` and `<<A>>_v`. This is A.
        action = term.operands[1].operands[0]
        # A further conjunct, as in PlusCal's `pc[self] # "idle" /\ P(self)`, only removes steps.
        weaker = [action, *(action.operands if action.kind is Kind.AND else ())]
        return any(steps.issuperset(list_actions(each, domains)) for each in weaker)

    steps = set(list_actions(model.next, {})) if model.next and model.fairness else set()
    return [each for each in model.fairness if not is_about_next(each.term, {})]


def is_safety(term: Term, is_negated: bool = False) -> bool:
    """Does a formula promise nothing, by its form, so that a finite path shows each violation?"""
    if term.level is not Level.TEMPORAL:
        return True
    negated = 1 if term.kind in (Kind.NOT, Kind.IMPLIES) else 0  # the first operands
    always = Kind.EVENTUALLY if is_negated else Kind.ALWAYS
    kinds = (always, Kind.NOT, Kind.IMPLIES, Kind.AND, Kind.OR, Kind.FORALL, Kind.EXISTS)
    return term.kind in kinds and all(
        is_safety(operand, is_negated != (position < negated))
        for position, operand in enumerate(term.operands)
    )


def drop_goal(formula: formulas.Formula) -> formulas.Formula:
    """Replaces the goal of a property by FALSE: `P ~> Q` gives `P ~> FALSE`, and `<>Q` FALSE.

    If the result holds too, then Q does not matter, and the property is vacuous.
    """
    match formula:
        case formulas.And(operands):
            return formulas.And(tuple(map(drop_goal, operands)))
        case formulas.Always(body):
            return formulas.Always(drop_goal(body))
        case formulas.Or((formulas.Not(premise), goal)):
            return formulas.implies(premise, drop_goal(goal))
    return formulas.FALSE
