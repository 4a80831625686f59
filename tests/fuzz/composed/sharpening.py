"""Adds invariants that list the values which the oracle has found for each variable.

Counts alone would miss an expression that has a wrong value. No spec can name an identity, so a
quantifier names them: `exists n0, n1: Node. n0 != n1 and v1[n0] == 2 and v1[n1] == 0`.
"""

from __future__ import annotations

import re
from random import Random

from oracle.datatypes import Type, unfold
from oracle.expressions import Environment
from oracle.graph import Graph
from oracle.model import ProgramCounter, RecordType, Variable
from oracle.values import Bag, Identity, Map, Member, Record, list_elements

MAX_LENGTH = 350  # of an invariant; a longer one would take most of the time


def write_invariants(graph: Graph, rng: Random) -> list[str]:
    """In some specs the last value is left out, so that a proof of the rest would be wrong."""
    lines = []
    for variable in graph.spec.variables:
        is_counter = isinstance(variable, ProgramCounter) or variable.name.startswith("turns")
        if not is_counter and variable not in graph.spec.hidden:
            condition = _list_values(graph, variable, is_complete=rng.random() < 0.93)
            if len(condition) < MAX_LENGTH:
                lines.append(f"invariant Exact_{variable.name}: {condition}")
    return lines


def _list_values(graph: Graph, variable: Variable, is_complete: bool) -> str:
    process = variable.scope.process
    is_map = process and not process.single
    place = f"{variable.name}[who]" if is_map else variable.name
    found = {
        (depth, key[1], value)
        for state, depth in zip(graph.states, graph.depths)
        for key, value in state.items()
        if key[0] is variable
    }
    env = Environment(variable.scope)
    ordered = []
    for depth, _, value in found:
        case = _describe(place, value, variable.type, env)
        holders = {actor for _, actor, other in found if other == value}
        if is_map and len(holders) == 1:  # or a process could take the value of its peer
            case += f" and who == {_write(holders.pop().identity)}"
        ordered.append((depth, case))
    ordered.sort()
    cases = list(dict.fromkeys(case for _, case in ordered))
    condition = " or ".join(cases if is_complete else cases[:-1] or cases)
    if is_map:
        condition = f"forall who: {process.name}. {condition}"
    if "n0" in condition or "n1" in condition:
        condition = f"exists n0, n1: Node. n0 != n1 and ({condition})"
    return condition


def _describe(place: str, value: object, t: Type, env: Environment) -> str:
    """The condition that the place has this value. It compares scalars only, where it can."""
    t, env = unfold(t, env)
    parts = []
    match t:
        case ("option", item) if isinstance(value, tuple | frozenset | Map | Record):
            parts = [f"{place} != none", _describe(f"the({place})", value, item, env)]
        case ("union", *_):
            parts = [f"{place} in {value.name}", _describe(place, value, value.declaration, env)]
        case RecordType():
            parts = [_describe(f"{place}.{f}", value.fields[f], part, env) for f, part in t.fields]
        case ("tuple_of", types):
            parts = [_describe(f"{place}[{i}]", x, types[i], env) for i, x in enumerate(value)]
        case ("map_of", _, item):
            parts = sorted(_describe(f"{place}[{_write(k)}]", value[k], item, env) for k in value)
        case ("collection", "seq", item, _):
            parts = [f"len({place}) == {len(value)}"]
            parts += [_describe(f"{place}[{i}]", x, item, env) for i, x in enumerate(value)]
        case ("collection", _, item, _):
            parts = [f"len({place}) == {len(value)}"]
            parts += sorted(_describe_elements(place, value, item, env))
    return " and ".join(parts) or f"{place} == {_write(value)}"


def _describe_elements(place: str, collection: frozenset, item: Type, env: Environment) -> set[str]:
    name = "in_" + re.sub(r"\W", "", place)
    conditions = set()
    for element in list_elements(collection):
        if isinstance(element, int | Identity | Member | None):
            conditions.add(f"{_write(element)} in {place}")
        elif not isinstance(collection, Bag):
            conditions.add(f"(exists {name} in {place}. {_describe(name, element, item, env)})")
    return conditions


def _write(value: object) -> str:
    """A scalar, a tuple of them, or a record without fields."""
    match value:
        case Identity():
            return f"n{value.number}"
        case Member():
            return value.name
        case Record():
            return f"{value.name}()"
        case tuple():
            return f"({', '.join(map(_write, value))})"
    return str(value).lower()
