"""Traversal of a part of a model, including the definitions that it calls."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import Model


def walk_with_definitions(model: Model, *nodes: ir.Node) -> Iterator[ir.Node]:
    """Yields these nodes, all their parts, and the definitions that they call."""
    todo = list(reversed(nodes))
    called = set[str]()
    while todo:
        node = todo.pop()
        yield node
        if isinstance(node, ir.Call) and node.name in model.defs and node.name not in called:
            called.add(node.name)
            todo.append(model.defs[node.name].body)
        inner: list[object] = []
        for value in vars(node).values():
            inner += value if isinstance(value, tuple) else (value,)
        todo += [x for x in reversed(inner) if isinstance(x, ir.Expr | ir.Stmt)]


def walk_model(model: Model) -> Iterator[ir.Node]:
    """Yields every node of a model, whichever declaration it belongs to."""
    todo: list[object] = list(vars(model).values())
    while todo:
        match part := todo.pop():
            case ir.Node():
                yield part
                todo += vars(part).values()
            case dict():
                todo += part.values()
            case tuple() | list():
                todo += part
