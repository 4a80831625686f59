"""Walks and copies syntax trees."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any, TypeGuard

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s


def declared_names(decls: Iterable[s.Decl]) -> Iterator[str]:
    """The global names that `decls` declare."""
    for d in decls:
        match d:
            case s.SortDecl():
                yield from (n.name for n in d.names)
            case s.EnumDecl():
                yield from (n.name for n in (d.name, *d.members))
            case (
                s.ParamDecl()
                | s.TypeDecl()
                | s.RecordDecl()
                | s.QuorumDecl()
                | s.VarDecl()
                | s.DefDecl()
                | s.ProcedureDecl()
                | s.StepsDecl()
            ):
                yield d.name.name


def with_members(decls: list[s.Decl]) -> Iterator[s.Decl]:
    """The declarations, and the members of the processes among them."""
    for decl in decls:
        yield decl
        if isinstance(decl, s.ProcessDecl):
            yield from decl.members


def nodes(x: Any) -> Iterator[s.Node]:
    """A node and all below it."""
    if isinstance(x, s.Node):
        yield x
        for name in x.__dataclass_fields__:
            yield from nodes(getattr(x, name))
    elif isinstance(x, list | tuple):
        for part in x:
            yield from nodes(part)


def statements_in(body: list[s.Stmt]) -> Iterator[s.Stmt]:
    """All statements of a block, including nested ones."""
    for x in body:
        yield x
        if isinstance(x, s.If):
            for inner in [*(inner for _, inner in x.arms), x.orelse or []]:
                yield from statements_in(inner)
        elif isinstance(x, s.For | s.While):
            yield from statements_in(x.body)


def has_result(d: s.ProcedureDecl) -> bool:
    """Does a definition with a block declare or return a result?"""
    returns = (x for x in statements_in(d.body) if isinstance(x, s.Jump))
    return d.result is not None or any(x.value for x in returns)


def list_targets(target: s.Expr) -> list[s.Expr]:
    """The places that an assignment writes: `a` and `b[i]` for `a, b[i] := …`."""
    if isinstance(target, s.TupleOf):
        return [x for item in target.items for x in list_targets(item)]
    return [target]


def is_change(e: s.Expr | None) -> TypeGuard[s.Method]:
    """Is it the call of a method that changes its object?"""
    return isinstance(e, s.Method) and e.name.name in s.CHANGING_METHODS


def list_changed(x: s.Stmt) -> list[s.Expr]:
    """The places that a statement itself assigns or changes."""
    if isinstance(x, s.Delete):
        return x.targets
    value = x.call if isinstance(x, s.Run) else getattr(x, "value", None)
    targets = list_targets(x.target) if isinstance(x, s.Assign) else []
    while is_change(value):
        targets.insert(0, value.base)
        value = value.args[0] if len(value.args) == 1 else None
    return targets


def list_changed_names(body: list[s.Stmt]) -> set[str]:
    """The names whose values the statements assign or change, in whole or in part."""
    return {find_root_name(target) for x in statements_in(body) for target in list_changed(x)}


def find_root_name(e: s.Expr) -> str:
    """The name of which an expression selects a part, or the empty string."""
    while isinstance(e, s.Member | s.Index | s.Slice | s.Method):
        e = e.base
    return e.name if isinstance(e, s.Name) else ""


def list_bound_names(body: list[s.Stmt]) -> set[str]:
    """The names that the statements declare."""
    binders = (x for x in statements_in(body) if isinstance(x, s.Let | s.For | s.Choose))
    patterns = [[c.name for c in x.choices] if isinstance(x, s.Choose) else x.name for x in binders]
    return {x.name for x in nodes(patterns) if isinstance(x, s.Ident)}


class Copy:
    """Copies a tree. Subclasses override `node` to rewrite nodes."""

    def copy(self, x: Any) -> Any:
        if isinstance(x, s.Listed):
            return s.Listed(x.span, [self.copy(part) for part in x])
        if isinstance(x, list | tuple):
            return type(x)([self.copy(part) for part in x])
        return self.node(x) if isinstance(x, s.Node) else x

    def node(self, x: s.Node) -> Any:
        return self.copy_fields(x)

    def copy_fields(self, x: s.Node, *kept: str) -> Any:
        """A deep copy of the node, except that the fields in `kept` are shared."""
        clone = object.__new__(type(x))
        for name in x.__dataclass_fields__:
            part = getattr(x, name)
            setattr(clone, name, part if name in kept else self.copy(part))
        return clone


def shift_lines(x: Any, down: int) -> Any:
    """A copy of a tree with its spans shifted by `down` lines."""
    kind = type(x)
    if kind is Span:
        return (
            x if x is s.NOWHERE else Span(x.line + down, x.column, x.end_line + down, x.end_column)
        )
    if kind is list or kind is tuple:
        return kind([shift_lines(part, down) for part in x])
    if kind is s.Listed:
        return s.Listed(shift_lines(x.span, down), [shift_lines(part, down) for part in x])
    if not isinstance(x, s.Node):
        return x
    copy = object.__new__(kind)
    for name in x.__dataclass_fields__:
        setattr(copy, name, shift_lines(getattr(x, name), down))
    return copy
