r"""Rewrites the action composition `A \cdot B` as conjuncts, which steps.py can compile.

A composition takes a step of A and then one of B. Each variable gets a fresh name for its value in
the state in between, here m for x:

    (x' = x + 1) \cdot (x' = 2 * x)    becomes    BEGIN(m), m = x + 1, END(m, x), x' = 2 * m

The marks tell steps.py that A has to assign m. If it does not, END gives m the value of x.
"""

from __future__ import annotations

from spectrace.core.tla.semantics.terms import Kind, Term, Variable, make, substitute, walk

# The data of the COMPOSE terms that mark where the first action begins and ends.
BEGIN = "begin"  # its operands are the names of the state in between
END = "end"  # its operands are these names, and then the values that they have by default


def expand_composition(term: Term, variables: tuple[Variable, ...]) -> tuple[Term, ...] | None:
    """Returns the conjuncts and marks, or None if the variables of a part cannot be renamed."""
    if term.kind is not Kind.COMPOSE:
        return None if any(map(reads_state_itself, walk([term]))) else (term,)
    first, second = (expand_composition(operand, variables) for operand in term.operands)
    if first is None or second is None:
        return None
    current = [make(Kind.VARIABLE, data=variable) for variable in variables]
    following = [make(Kind.NEXT, data=variable) for variable in variables]
    # The index -1 makes these no part of a state, so they are stored like bound names.
    between = [make(Kind.NEXT, data=Variable(variable.name, -1)) for variable in variables]
    return (
        make(Kind.COMPOSE, *between, data=BEGIN),
        *(substitute(part, dict(zip(following, between, strict=True))) for part in first),
        make(Kind.COMPOSE, *between, *current, data=END),
        *(substitute(part, dict(zip(current, between, strict=True))) for part in second),
    )


def reads_state_itself(term: Term) -> bool:
    """Does a term reach variables other than through its operands, so that renaming misses them?"""
    return term.kind in (Kind.COMPOSE, Kind.ENABLED) or (
        term.kind is Kind.CALL and bool(term.data.free)
    )
