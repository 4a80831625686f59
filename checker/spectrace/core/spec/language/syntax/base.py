"""The base classes of the syntax tree."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import field

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Span

NOWHERE = Span(1, 1, 1, 1)  # the span of a node that has no place in the text


def words(text: str) -> tuple[str, ...]:
    return tuple(text.split())


@dataclass(slots=True)
class Node:
    """The base of all nodes. `span` is its place in the text, which equality ignores."""

    span: Span = field(compare=False, repr=False)


class Listed[T](list[T]):
    """A bracketed list, with the span of its brackets. Compares like a plain list."""

    __slots__ = ("span",)

    def __init__(self, span: Span, items: Iterable[T]) -> None:
        super().__init__(items)
        self.span = span


@dataclass(slots=True)
class Ident(Node):
    """A name where it is declared or referred to, outside expressions."""

    name: str

    @property
    def written(self) -> str:
        """The name of a local, without the prefix that it has if its module is imported."""
        return self.name.rpartition(".")[2]


@dataclass(slots=True)
class Unpacking(Node):
    """`a, (b, c)`: names for the components of a tuple."""

    items: list[Ident | Unpacking]


Pattern = Ident | Unpacking
