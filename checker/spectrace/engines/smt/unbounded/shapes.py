"""Symbolic values over sorts without a size, and the exceptions for what cannot be encoded."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed.types import Type
from spectrace.engines.smt.unbounded.formula import FALSE, TRUE, F

ELEMENTS_HINT = "handle its elements individually: use one message, element or name for each"


class NotEncodable(Exception):
    """Something that cannot be encoded for any size.

    hint: an alternative. node: its place, once it is known.
    """

    def __init__(self, text: str, hint: str = "", node: Any = None) -> None:
        super().__init__(text)
        self.text = text
        self.hint = hint
        self.node = node


class NeedsNumbers(Exception):
    """An ordered type is used in a way that needs whole numbers."""


@dataclass(frozen=True, eq=False)
class Lit:
    """A number literal, whose sort depends on its use."""

    n: int


@dataclass(frozen=True, eq=False)
class Term:
    """A term of the solver: of a sort, an enum, an ordered type or a whole number."""

    term: Any


@dataclass(frozen=True, eq=False)
class Cut:
    """A value v of an ordered sort, given by two predicates instead of a term.

    ge(x): x <= v; gt(x): x < v.
    """

    sort: Any
    ge: Callable[[Any], F]
    gt: Callable[[Any], F]


@dataclass(frozen=True, eq=False)
class Pick:
    """A value v of an unordered sort, given by a predicate instead of a term. at(x): x = v."""

    sort: Any
    at: Callable[[Any], F]


@dataclass(frozen=True, eq=False)
class Opt:
    """An option. `value` is None if it is certainly absent."""

    present: F
    value: Any


@dataclass(frozen=True, eq=False)
class Parts:
    """A record, or a tuple if `name` is empty."""

    values: tuple[Any, ...]
    name: str = ""


@dataclass(frozen=True, eq=False)
class SymbolicUnion:
    """A union: for each possible record name, the condition that the value is that record, and the
    record.
    """

    cases: dict[str, Opt]


@dataclass(frozen=True, eq=False)
class Members:
    """A set. `has` takes only values of type `elem`; for others use `Comparisons.contains`."""

    elem: Type
    has: Callable[[Any], F]


@dataclass(frozen=True, eq=False)
class SymbolicMap:
    """A map."""

    key: Type
    at: Callable[[Any], Any]


@dataclass(frozen=True, eq=False)
class SymbolicSequence:
    """A sequence. items: the item at a position; None if the sequence is empty. term: its element
    in the sort of sequences, if it has one.
    """

    elem: Type
    length: Any
    items: Callable[[Any], Any] | None
    term: Any = None

    def at(self, i: Any) -> Any:
        assert self.items is not None
        return self.items(i)


Value = Any


def lifted(v: Value) -> Opt:
    return v if isinstance(v, Opt) else Opt(TRUE, v)


def cases_of(v: Parts | SymbolicUnion) -> dict[str, Opt]:
    return v.cases if isinstance(v, SymbolicUnion) else {v.name: Opt(TRUE, v)}


def case_of(v: Parts | SymbolicUnion, name: str) -> Opt:
    """The value as the record of this name."""
    return cases_of(v).get(name, Opt(FALSE, None))
