"""Describes the variables of a compiled TLA+ model that a state holds in several parts.

Values are interned in a heap, and a state normally has one id for each variable. But a set of
messages has about as many values as there are states, so each step would add an object to the heap,
and no cache would know it. Its messages of one kind have few values. The same goes for a function
and some of its entries.

So such a variable is *split* at some *pivots*, which splitting.py chooses. Each part has the
elements or keys in one range, and its id is one *column* of the state:

    {1, 4, 7, 9} with the pivots {3, 8}    is stored as    {1}, {4, 7}, {9}

A value that cannot be split like this is whole in the first column, and the others hold UNSPLIT
(../kernels/heap/parts.py).
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import find_written_part, operator_of
from spectrace.core.engines.native.tla.heap import PARTS, Context, Heap
from spectrace.core.tla.semantics.terms import Kind, Term, Variable, make
from spectrace.core.tla.semantics.values import (
    FALSE,
    TRUE,
    Boolean,
    Function,
    ModelValue,
    Value,
)

POINTWISE: dict[Kind | str, str | None] = {
    Kind.CUP: "union",
    Kind.DIFFERENCE: "difference",
    "TLC!@@": "override",
    "Bags!(+)": None,
    "Bags!(-)": None,
}
"""The operators that can be applied part by part, and their kernels."""
DOMAINS = (Kind.DOMAIN, "Bags!BagToSet")


@dataclass(frozen=True)
class Partition:
    """How the values of a variable are split."""

    variable: int
    """The index of the variable."""
    pivots: frozenset[Value]
    """The elements or keys at which the second and later parts begin."""
    by_prefix: bool
    """Does a pivot count only up to its first entry that a symmetry could permute?

    The keys are then records or tuples, and no permutation moves one to another part.
    """

    @property
    def width(self) -> int:
        return len(self.pivots) + 1

    def to_json(self) -> list[Any]:
        return [self.variable, _write_value(self.pivots), self.by_prefix]

    @staticmethod
    def from_json(saved: list[Any]) -> Partition:
        """Reads a saved partition. Raises ValueError, TypeError or LookupError if damaged."""
        variable, pivots, by_prefix = saved
        return Partition(int(variable), frozenset(_read_value(pivots)), bool(by_prefix))


@dataclass(eq=False, slots=True)
class Column(Variable):
    """One part of a split variable, as a variable for the compiler.

    `index` is that of the whole variable, and `offset` is the number of the part.
    """

    offset: int = 0


class Partitions:
    """The partitions of one compiled model.

    expand_builtin: gives the definition of a term's operator, or None.
    """

    def __init__(
        self,
        listed: Sequence[Partition],
        variables: Sequence[Variable],
        heap: Heap,
        expand_builtin: Callable[[Term], Term | None],
    ) -> None:
        self.listed = tuple(listed)
        self.pivot_ids: dict[Partition, int] = {}
        self.find = cache(self._find)
        self._heap = heap
        self._expand_builtin = expand_builtin
        self._by_variable = {variables[own.variable]: own for own in listed}
        self._columns = {
            variable: [Column(variable.name, variable.index, offset=n) for n in range(own.width)]
            for variable, own in self._by_variable.items()
        }
        self.widths = tuple(len(self._columns.get(variable, [0])) for variable in variables)

    def encode_pivots(self, context: Context) -> None:
        self.pivot_ids = {own: self._heap.encode(own.pivots, context) for own in self.listed}

    def of_name(self, term: Term) -> Partition | None:
        """The partition of a term that is a split variable, primed or not; else None."""
        is_variable = term.kind in (Kind.VARIABLE, Kind.NEXT)
        return self._by_variable.get(term.data) if is_variable else None

    def list_columns(self, term: Term) -> list[Term]:
        """The names of the parts of a split variable. Any other term is its own only column."""
        if not self.of_name(term):
            return [term]
        return [make(term.kind, data=column) for column in self._columns[term.data]]

    def _find(self, term: Term) -> Partition | None:
        r"""Returns the partition by which a term can be computed part by part, or None.

        For a split `msgs`, that is its partition for `msgs` itself and for terms like
        `msgs \cup {m}`.
        """
        if self.of_name(term) or not any(map(self.of_name, term.free)) or term.has_effects:
            return self.of_name(term)
        operator = operator_of(term)
        # These are the operands whose parts give the parts of the result.
        sources: Sequence[Term] = ()
        if operator in (*DOMAINS, Kind.EXCEPT, Kind.FUNCTION, Kind.DIFFERENCE, "Bags!(-)"):
            sources = term.operands[:1]
        elif operator in POINTWISE or operator is Kind.IF:
            sources = term.operands[-2:]
        elif part := find_written_part(term):  # as in `<<vertices, edges>>[2]`
            sources = [part]
        elif term.kind is Kind.BUILTIN and any(map(self.find, term.operands)):
            definition = self._expand_builtin(term)
            sources = [definition] if definition else []
        return next(filter(None, map(self.find, sources)), None)

    def encode(self, variable: Variable, value: Value, context: Context) -> Sequence[int]:
        """The ids of a variable's columns. Raises what `Heap.encode` does."""
        whole = self._heap.encode(value, context)
        partition = self._by_variable.get(variable)
        if partition is None:
            return [whole]
        arguments = self.pivot_ids[partition], int(partition.by_prefix), whole
        return context.fill(PARTS.split, arguments, partition.width)

    def decode(self, ids: Sequence[int]) -> Value:
        """The value of a variable's columns."""
        heap = self._heap
        if len(ids) == 1 or ids[1] == h.UNSPLIT:
            return heap.decode(ids[0])
        values = [heap.decode(item) for part in ids for item in heap.items(part)]
        if not ids[0] & h.FUNCTION:
            return frozenset(values)
        keys = [heap.decode(key) for part in ids for key in heap.items(heap.domain_of(part))]
        is_sequence = all(type(key) is int and key == n for n, key in enumerate(keys, 1))
        return tuple(values) if is_sequence else Function(zip(keys, values, strict=True))


def _write_value(value: Value) -> Any:
    """Returns a value as JSON data, in an order that is the same in every run."""
    if type(value) is ModelValue:
        return {"model": value.name}
    if type(value) is frozenset:
        return {"set": sorted(map(_write_value, value), key=repr)}
    if type(value) is Function:
        return {"function": sorted(map(_write_value, value.items()), key=repr)}
    if type(value) is tuple:
        return list(map(_write_value, value))
    return value is TRUE if type(value) is Boolean else value


def _read_value(written: Any) -> Value:
    if type(written) is list:
        return tuple(map(_read_value, written))
    if type(written) is not dict:
        return (TRUE if written else FALSE) if type(written) is bool else written
    if "model" in written:
        return ModelValue(written["model"])
    if "set" in written:
        return frozenset(map(_read_value, written["set"]))
    return Function(map(_read_value, written["function"]))
