"""Reads the items of an instance, and applies them to a spec."""

from __future__ import annotations

from oracle.lines import Line
from oracle.model import Action, Spec
from oracle.syntax import (
    Fairness,
    Node,
    contains,
    read_expression,
    read_fairness,
    read_fields,
    read_postfix,
)


def read_items(line: Line) -> list[Node]:
    items = []
    for row in (line, *line.block):
        while row.peek():
            items.append(_read_item(row))
            row.accept(",")
    return items


def _read_item(row: Line) -> Node:
    if row.peek(1) == "=":
        return ("setting", row.next(), row.after("=", read_expression))
    if (fairness := read_fairness(row)) or row.accept("unfair"):
        return ("fair", bool(row.accept("on")), row.next(), fairness)
    match keyword := row.next():
        case "fault":
            kind, fields = row.next(), read_fields(row)
            subject = fields[0].name if fields else None
            return (keyword, kind, subject, row.after("<=", read_expression))
        case "volatile" | "durable" | "hide":
            return (keyword, read_postfix(row))
        case "bound":
            return (keyword, read_expression(row))
        case "view":
            return (keyword, row.read_list(read_expression))
        case "network" | "asks":
            return (keyword, row.next())
    words = []
    while row.peek() not in (",", "", "expect"):
        words.append(row.next())
    return ("expectation", keyword, words)


def apply_instance(spec: Spec, name: str | None) -> None:
    first = next(iter(spec.instances), None)
    name = name or first
    items = spec.instances[name] if name else []
    for item in items:
        _apply_item(spec, item)
    for action in spec.actions:
        _override_fairness(action, [item[1:] for item in items if item[0] == "fair"])
    everywhere = [item for items in spec.instances.values() for item in items]
    spec.skipped = {item[1] for item in everywhere if item[0] == "asks"} - spec.asked
    spec.scenarios = [each for each in spec.scenarios if name in (each.instances or [first])]
    if spec.hidden:
        readers = {p.name: p.condition for p in spec.properties}
        readers |= {a.top.path.stem: list(a.top.settings.values()) for a in spec.abstract}
        spec.skipped |= {x for x in readers if spec.top.find_variables(readers[x]) & spec.hidden}


def _apply_item(spec: Spec, item: Node) -> None:
    match item:
        case ("setting", name, value):
            spec.top.names[name].value = value
        case ("fault", kind, subject, budget):
            spec.faults[kind, subject] = budget
        case ("volatile" | "durable" as keyword, variable):
            spec.top.resolve(variable).keyword = "var" if keyword == "volatile" else keyword
        case ("hide", variable):
            spec.hidden.add(spec.top.resolve(variable))
        case ("bound", condition):
            for part in _split_conjuncts(condition):
                (spec.step_bounds if contains(part, "prime") else spec.bounds).append(part)
        case ("view", expressions):
            spec.view += expressions
        case ("network", kind):
            spec.network, spec.capacity = kind, None
        case ("asks", name):
            spec.asked.add(name)


def _split_conjuncts(e: Node) -> list[Node]:
    if e[0] in ("and", "brackets"):
        return [part for operand in e[1:] for part in _split_conjuncts(operand)]
    return [e]


def _override_fairness(action: Action, items: list[tuple[bool, str, Fairness | None]]) -> None:
    """Goes from the least to the most specific item. `unfair` is None."""
    owners = [owner for owner in (action.scope.process, action.counter) if owner]
    levels = [[f for on, name, f in items if name == owner.name and not on] for owner in owners]
    own = action.header.name if action.header.is_handler else action.label
    levels.append([f for on, name, f in items if name == own and on <= action.header.is_handler])
    conditions = []
    for level in filter(None, levels):
        kept = [old for old in conditions if not any(_conflicts(old, new) for new in level)]
        conditions = [*kept, *filter(None, level)]
        action.fairness = conditions


def _conflicts(general: Fairness, specific: Fairness | None) -> bool:
    """Does the specific item ask for less than the general one?"""
    if specific is None:
        return True
    return specific.strong <= general.strong and specific.joint >= general.joint
