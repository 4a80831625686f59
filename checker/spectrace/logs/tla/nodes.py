r"""Guesses which argument of a TLA+ action is the node that wrote a line of a log.

A log can be validated without a binding if its lines are in the default format, such as
`{"ev": "Vote", "node": "a"}`. That line should be the step `Vote(a)`, but TLA+ has no types or
processes that say which argument is a node.

It is the first parameter, as in `Vote(n)`, but not a record, as in `Receive(m)`. An action without
parameters may bind the node itself: `Timeout == \E n \in Node : ...`. Such a name counts if every
step binds it, and its set is that of the first parameter of other actions, or contains a logged
node.

`action.origin` lists the routes of an action: the ways in which `Next` uses it, each with its
arguments and the `\E` around and inside it (`binders`, which maps a bound name to its set).
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import chain
from typing import Any

from spectrace.core.interface.machine import Action, Value
from spectrace.core.interface.tla import Kind, NamedTlaMachine, Route, Term, list_subactions, walk


def find_node_argument(
    machine: NamedTlaMachine, action: Action, nodes: Sequence[str | int]
) -> str | None:
    """The argument of an action that an event's `node` stands for, if any.

    `nodes`: values of `node` in the log. Some may be wrong, and so in no set of the spec.
    """
    actions = list(chain.from_iterable(machine.named_actions.values()))
    if action.parameters:
        first = action.parameters[0]
        # `Drop(m)` reads no field, but `Receive(m)` takes its argument from the same set.
        own = _find_ranges(action, first)
        alike = [action, *(x for x in actions if own and _find_ranges(x, first) == own)]
        return None if any(is_record(x, first) for x in alike) else first
    for name in action.types:
        if not all(_always_binds(route.formula, name) for route in action.origin):
            continue
        # The actions whose first parameter has this name, and so is their node.
        leading = [x for x in actions if x.parameters[:1] == (name,)]
        sets = _list_sets(machine, [action], name)
        if sets and sets == _list_sets(machine, leading, name):  # there, `node` is in this set
            return name
        # A number is in many sets that are not those of nodes. It counts only if the name is a
        # first parameter elsewhere, or indexes a variable.
        is_subject = leading or list_indexed(action, name)
        found = [x for node in nodes for x in select_arguments(machine, action, name, node)]
        if any(is_subject or type(x) is not int for x in found):
            return name
    return None


def select_arguments(machine: NamedTlaMachine, action: Action, name: str, node: Any) -> list[Value]:
    """The values that a node may stand for in the constant sets of an argument."""
    # If its set depends on the state, other actions tell what the name is used for.
    actions = list(chain.from_iterable(machine.named_actions.values()))
    sets = _list_sets(machine, [action], name) or _list_sets(machine, actions, name)
    return [x for each in sets for x in machine.reader.select(node, each)]


def find_constant_range(machine: NamedTlaMachine, action: Action, name: str) -> list[Value]:
    """The sets from which `Next` takes an argument; empty unless all of them are constant."""
    sets = []
    for route in action.origin:
        terms = [term for binder, term in route.binders.items() if _is_named(route, binder, name)]
        sets += [machine.evaluator.read_argument(term, {}) for term in terms] or [None]
    return [] if any(x is None for x in sets) else sets


def is_for_other_actions(action: Action, name: str) -> bool:
    r"""Is a name like `v` for `Read`, in `\E v \in S : Write(v) \/ Read` with a constant S?"""
    return name not in action.parameters and all(
        binder in route.find_unused_binders() and not route.binders[binder].free
        for route in action.origin
        for choice, binder, _ in route.list_choices()
        if choice == name
    )


def list_indexed(action: Action, name: str) -> set[str]:
    """The variables whose entry for this argument the action reads or changes."""
    return {
        term.operands[0].data.name
        for route in action.origin
        for term in walk([route.formula])
        if term.kind in (Kind.APPLY, Kind.EXCEPT)
        if term.operands[0].kind is Kind.VARIABLE and _is_named(route, term.operands[1], name)
    }


def is_record(action: Action, name: str) -> bool:
    """Does the action read a field of this argument, wherever it is used?"""
    return all(
        any(
            x.kind is Kind.APPLY and _is_named(route, x.operands[0], name)
            for x in walk([route.formula])
        )
        for route in action.origin
    )


def _find_ranges(action: Action, parameter: str) -> set[str]:
    """Returns the texts of the sets from which `Next` takes a parameter."""
    ranges = (route.binders.get(route.arguments.get(parameter)) for route in action.origin)
    return {repr(term) for term in ranges if term}


def _is_named(route: Route, term: Term, name: str) -> bool:
    """Is a term the argument, or the bound name, that is called `name` in a route?"""
    return term is route.arguments.get(name) or (term in route.binders and term.data.text == name)


def _always_binds(term: Term, name: str) -> bool:
    r"""Does every step of a formula pass through an `\E` that binds this name?"""
    if term.kind is Kind.EXISTS and term.data.data.text == name:
        return True
    parts = [_always_binds(part, name) for _, part in list_subactions(term)]
    return term.kind is not Kind.IMPLIES and (all if term.kind in (Kind.OR, Kind.IF) else any)(
        parts
    )


def list_ranges(action: Action, name: str) -> list[Term]:
    """The sets over which an action binds a name, or its parameter of it."""
    return [
        collection
        for route in action.origin
        for binder, collection in route.binders.items()
        if _is_named(route, binder, name)
    ]


def _list_sets(machine: NamedTlaMachine, actions: list[Action], name: str) -> set[frozenset[Value]]:
    """The finite constant sets over which the actions bind a name, or their parameter of it."""
    terms = {term for action in actions for term in list_ranges(action, name)}
    values = (machine.evaluator.read_argument(term, {}) for term in terms)
    return {value for value in values if type(value) is frozenset}


def find_variables(formulas: Iterable[Term], kind: Kind) -> set[str]:
    """Returns the variables that occur other than in `x' = x`.

    kind: `Kind.NEXT` for primed occurrences, `Kind.VARIABLE` for unprimed ones.
    """
    names = set()
    for term in walk(formulas):
        # In `x' = x`, both operands have the same `Variable` as their `data`.
        if term.kind is not Kind.EQUAL or term.operands[0].data is not term.operands[1].data:
            names |= {operand.data.name for operand in term.operands if operand.kind is kind}
    return names
