"""Walks and copies syntax trees."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import fields
from typing import Any

from spectrace.base.source import Span
from spectrace.spec.language import syntax as s


def declared_names(decls: list[s.Decl]) -> Iterator[str]:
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


def parts(x: s.Node) -> list[str]:
    return [f.name for f in fields(x)]


def nodes(x: Any) -> Iterator[s.Node]:
    """A node and all below it."""
    if isinstance(x, s.Node):
        yield x
        for name in parts(x):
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
        elif isinstance(x, s.For):
            yield from statements_in(x.body)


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
        for name in parts(x):
            part = getattr(x, name)
            setattr(clone, name, part if name in kept else self.copy(part))
        return clone


class _Moved(Copy):
    """Shifts the spans of a tree by `down` lines."""

    def __init__(self, down: int) -> None:
        self.down = down

    def copy(self, x: Any) -> Any:
        if isinstance(x, Span):
            down = self.down
            return (
                x
                if x is s.NOWHERE
                else Span(x.line + down, x.column, x.end_line + down, x.end_column)
            )
        if isinstance(x, s.Listed):
            return s.Listed(self.copy(x.span), [self.copy(part) for part in x])
        return super().copy(x)


def shift_lines(tree: s.File, down: int) -> s.File:
    return _Moved(down).copy(tree)  # type: ignore[no-any-return]
