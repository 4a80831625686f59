r"""Weakens a state predicate to a *gate*, a condition on the variables that it reads first.

    \E p \in P : pc[p] = "retry" /\ tries[p] > 2    becomes    \E p \in P : pc[p] = "retry"

Where the gate is false without an error, so is the predicate: the gate keeps all that is evaluated
before it, and becomes TRUE from the first part on that reads anything else.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator

from spectrace.core.tla.semantics.terms import TRUE, Kind, Term, conjuncts, make

MAX_VARIABLES = 3  # of a gate; the values of more would rarely recur together


def group_predicates(predicates: Iterable[Term]) -> Iterator[tuple[set[Term], list[Term]]]:
    """Yields the predicates that read the same variable first, with the variables for their gates.

    These include the next ones that most of them read, since the first may exclude few states.
    """
    groups: dict[Term | None, list[Term]] = defaultdict(list)
    for predicate in predicates:
        groups[_find_first_variable(predicate, set())].append(predicate)
    for first, members in groups.items():
        variables = {first} if first else set()
        while 0 < len(variables) < MAX_VARIABLES:
            following = Counter(_find_first_variable(x, variables) for x in members)
            ((variable, count),) = following.most_common(1)
            if variable is None or count < max(2, len(members) / 2):
                break
            variables.add(variable)
        yield variables, members


def _find_first_variable(term: Term, known: set[Term]) -> Term | None:
    """The leftmost other unprimed variable of a term, if it has one outside recursive operators."""
    variables = {name for name in term.free if name.kind is Kind.VARIABLE} - known
    while term not in variables:
        if (first := next((x for x in term.operands if x.free & variables), None)) is None:
            return None
        term = first
    return term


def weaken(term: Term, variables: set[Term]) -> Term:
    """Returns a formula that the term implies, which reads only these variables and bound names."""
    if _reads_only(term, variables):
        return term
    kind, operands = term.kind, term.operands
    if kind in (Kind.ACTION, Kind.ENABLED):
        return weaken(operands[0], variables)
    if kind is Kind.AND:
        parts = conjuncts(term)
        last = next(i for i, part in enumerate(parts) if not _reads_only(part, variables))
        kept = [x for x in (*parts[:last], weaken(parts[last], variables)) if x is not TRUE]
        return make(kind, *kept) if kept else TRUE
    if kind is Kind.OR:
        parts = [weaken(part, variables) for part in operands]
        return TRUE if TRUE in parts else make(kind, *parts)
    if kind in (Kind.IF, Kind.EXISTS) and _reads_only(operands[0], variables):
        parts = [weaken(part, variables) for part in operands[1:]]
        return TRUE if {*parts} == {TRUE} else make(kind, operands[0], *parts, data=term.data)
    return TRUE


def _reads_only(term: Term, variables: set[Term]) -> bool:
    return not term.has_effects and all(x in variables or x.kind is Kind.BOUND for x in term.free)
