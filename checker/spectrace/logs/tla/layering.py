"""Stores large functions so that a step need not copy them, as for a log with thousands of ids.

That pays only for a variable that the module reads and writes point by point, as in `status[o]` and
`status' = [status EXCEPT ![o] = "paid"]`. Any other use would have to build the whole function.
"""

from __future__ import annotations

from spectrace.core.interface.machine import State
from spectrace.core.interface.tla import Kind, NamedTlaMachine, Term, expand, make_layered, walk

POINTWISE = (Kind.APPLY, Kind.EXCEPT, Kind.DOMAIN, Kind.IN)  # in their first operand


def layer_states(machine: NamedTlaMachine, states: list[State]) -> list[State]:
    formulas = [machine.model.next, *(prop.origin.term for prop in machine.properties)]
    names = set(machine.variables)
    for term in walk(filter(None, formulas)):
        used = list(map(_find_variable, term.operands))
        is_assignment = term.kind is Kind.EQUAL and used[0] == used[1]
        is_choice = term.kind is Kind.IF and used[1] == used[2]
        if not (is_assignment or is_choice):
            names.difference_update(used[1:] if term.kind in POINTWISE else used)
    return [state | {name: make_layered(state[name]) for name in names} for state in states]


def _find_variable(term: Term) -> str | None:
    """The variable of which a term is a version, perhaps primed or with some changed points."""
    while term.kind in (Kind.EXCEPT, Kind.IF):
        term = term.operands[0 if term.kind is Kind.EXCEPT else 1]
    return term.data.name if term.kind in (Kind.VARIABLE, Kind.NEXT) else None


def flatten_state(state: State) -> State:
    return {name: expand(value) for name, value in state.items()}
