"""Symbolic values over sorts without a size, and the exceptions for what cannot be encoded.

What has no fixed size cannot be listed, so most values hold Python functions that build formulas. A
set is its test of membership, and a map its lookup.

Even a scalar need not be a term. A function from keys to values could make the solver create
elements for ever (../epr.py). So `ballot[n]` may be a `Cut`, which only answers "is x at most this
value?" and "is x below it?", or, in a sort without an order, a `Pick`: "is x this value?".

A *box* is a solver's term that stands for a whole collection, as in a message (boxes.py).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.terms.formula import FALSE, TRUE, Formula

ELEMENTS_HINT = "handle its elements individually: use one message, element or name for each"


class NotEncodable(Exception):
    """A construct has no encoding for any size.

    hint: what to write instead. node: the construct, which gives the location of the error.
    """

    def __init__(self, text: str, hint: str = "", node: Any = None) -> None:
        super().__init__(text)
        self.text = text
        self.hint = hint
        self.node = node


@contextmanager
def located_at(node: Any) -> Iterator[None]:
    """Locates a NotEncodable from the block at `node`, unless it has a location."""
    try:
        yield
    except NotEncodable as error:
        error.node = error.node or node
        raise


class NeedsIntegers(Exception):
    """A range is used in a way that a total order cannot express, so the encoding starts over."""


@dataclass(frozen=True, eq=False)
class Numeral:
    """A number literal, whose sort depends on its use."""

    n: int


@dataclass(frozen=True, eq=False)
class Term:
    """A scalar that is a term of the solver: an identity, an enum member or a number."""

    term: Any


@dataclass(frozen=True, eq=False)
class Cut:
    """A value v of an ordered sort, given by two predicates instead of a term.

    ge(x): x <= v; gt(x): x < v. The solver cannot deduce from these that a maximum exists. So that
    also has `with_term`, which applies a function to a term for v.
    """

    sort: Any
    ge: Callable[[Any], Formula]
    gt: Callable[[Any], Formula]
    with_term: Callable[[Callable[[Any], Any]], Any] | None = None


@dataclass(frozen=True, eq=False)
class Pick:
    """A value v of an unordered sort, given by a predicate instead of a term. at(x): x = v."""

    sort: Any
    at: Callable[[Any], Formula]
    # v is the box of a set or map. No axiom says that such a box exists, so formulas about v do.
    is_box: bool = False
    # v is the box of a sequence. Only `sent` needs to say that it exists, and then sets `is_box`.
    is_sequence: bool = False


@dataclass(frozen=True, eq=False)
class Opt:
    """An option. `value` is None if it is certainly absent."""

    present: Formula
    value: Any


@dataclass(frozen=True, eq=False)
class Parts:
    """A record, or a tuple if `name` is empty."""

    values: tuple[Any, ...]
    name: str = ""


@dataclass(frozen=True, eq=False)
class SymbolicUnion:
    """A union of records. A variant is present exactly if the value is the record of that name."""

    cases: Mapping[str, Opt]


class LazyCases(Mapping[str, Opt]):
    """The variants of a union, each built on first use: most formulas need one of many."""

    def __init__(self, names: Iterable[str], build: Callable[[str], Opt]) -> None:
        self._cases: dict[str, Opt | None] = dict.fromkeys(names)
        self._build = build

    def __getitem__(self, name: str) -> Opt:
        case = self._cases[name]
        if case is None:
            case = self._cases[name] = self._build(name)
        return case

    def __contains__(self, name: object) -> bool:
        return name in self._cases

    def __iter__(self) -> Iterator[str]:
        return iter(self._cases)

    def __len__(self) -> int:
        return len(self._cases)


@dataclass(frozen=True, eq=False)
class Members:
    """A set. `has` takes only values of type `elem`; for others use `Comparisons.contains`."""

    elem: types.Type
    has: Callable[[Any], Formula]
    term: Any = None  # its box, if it has one
    is_stored: bool = False  # in the state before the step, and so finite


@dataclass(frozen=True, eq=False, kw_only=True)
class Multiset(Members):
    """A bag. As a set, it has the values that occur at least once."""

    count: Callable[[Any], Any]  # how often a value of type `elem` occurs


@dataclass(frozen=True, eq=False, kw_only=True)
class Entries(Members):
    """The pairs of a dictionary. For keys of a wider type, use `Comparisons.look_up`."""

    keys: Members
    at: Callable[[Any], Opt]  # whether a key is present, and its value


@dataclass(frozen=True, eq=False)
class SymbolicMap:
    """A map, as a function from keys to values."""

    key: types.Type
    at: Callable[[Any], Any]
    term: Any = None  # its box, if it has one


@dataclass(frozen=True, eq=False)
class SymbolicSequence:
    """A sequence, as a length and a function from positions to items."""

    elem: types.Type
    length: Any
    items: Callable[[Any], Any] | None  # None if the sequence is known to be empty
    term: Any = None  # its box, if it has one

    def at(self, i: Any) -> Any:
        assert self.items is not None
        return self.items(i)


Value = Any  # a Formula, or one of the classes above
Env = dict[str, Value]  # the values of the local names


def is_numeral(value: Value, n: int) -> bool:
    return isinstance(value, Numeral) and value.n == n


def as_option(v: Value) -> Opt:
    return v if isinstance(v, Opt) else Opt(TRUE, v)


def cases_of(v: Parts | SymbolicUnion) -> Mapping[str, Opt]:
    """The variants of a union. A record is a union with one variant."""
    return v.cases if isinstance(v, SymbolicUnion) else {v.name: Opt(TRUE, v)}


def case_of(v: Parts | SymbolicUnion, name: str) -> Opt:
    """The value as the record of this name."""
    return cases_of(v).get(name, Opt(FALSE, None))
