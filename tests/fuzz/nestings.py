"""The nestings of a spec: which operator is a direct operand of which.

`len(a | b) > 0` has the nestings (">", "len") and ("len", "|"). Names and literals do not count.
"""

from __future__ import annotations

from collections.abc import Iterator

from oracle import model as m
from oracle.declarations import SHIPPED, read_spec
from oracle.expressions import Environment
from oracle.syntax import Node, walk

Nesting = tuple[str, str]
TRANSPARENT = ("brackets", "keyword", "entry", "generated")


def find_shipped_nestings() -> set[Nesting]:
    return {
        nesting for path in SHIPPED.rglob("*.spec") for nesting in find_nestings(read_spec(path))
    }


def find_nestings(spec: m.Spec) -> set[Nesting]:
    nestings = set()
    for tree, scope in _list_trees(spec):
        for node in walk(tree):
            if outer := _name_operator(node, scope):
                inner = (_name_operator(operand, scope) for operand in _list_operands(node[1:]))
                nestings |= {(outer, name) for name in inner if name}
    return nestings


def _list_trees(spec: m.Spec) -> Iterator[tuple[object, m.Scope]]:
    yield from spec.assumptions
    yield from ((action.body, action.scope) for action in spec.actions)
    yield from (([v.initial and v.initial[1:], v.condition], v.scope) for v in spec.variables)
    yield from ((process.restart, process.scope) for process in spec.processes.values())
    # The invariants of composed/sharpening.py are not drawn at random.
    yield [p.condition for p in spec.properties if not p.name.startswith("Exact_")], spec.top
    yield list(spec.instances.values()), spec.top
    yield [list(abstract.top.settings.values()) for abstract in spec.abstract], spec.top
    for scope in (spec.top, *(process.scope for process in spec.processes.values())):
        yield [x.body for x in scope.names.values() if isinstance(x, m.Definition)], scope
        yield [x.stages for x in scope.names.values() if isinstance(x, m.ProgramCounter)], scope


def _list_operands(parts: tuple | list) -> Iterator[Node]:
    for part in parts:
        if type(part) is tuple and isinstance(part[0], str) and part[0] not in TRANSPARENT:
            yield part
        elif isinstance(part, tuple | list):
            yield from _list_operands(part)


def _name_operator(node: Node, scope: m.Scope) -> str | None:
    match node:
        case ("operator", sign, _, _):
            return sign
        case ("call", callee, arguments):
            kind = {m.Definition: "call", m.RecordType: "record"}.get(type(scope.resolve(callee)))
            is_generated = arguments and arguments[0][0] == "generated"
            return kind or (f"{callee[1]} for" if is_generated else callee[1])
        case ("set" | "sequence" as kind, items, generators):
            return f"{kind} for" if generators else kind if items else None
        case (kind, *_) if kind in ("name", "literal", "type", *TRANSPARENT) or scope.resolve(node):
            return None
    is_expression = node[0] in ("always", "eventually") or hasattr(Environment, f"_{node[0]}")
    return node[0] if is_expression else None
