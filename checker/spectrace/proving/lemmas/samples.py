"""The truth of atoms in sampled states, as tables, and rows of literals built from them.

Most atoms read one or two variables, which have far fewer values than there are states; so an atom
is evaluated once for each combination of these values. A row belongs to a state and a choice of
values for the quantified variables. Equal rows are stored once.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import product
from math import prod
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.instantiate.bind import bind_expression
from spectrace.core.lower.lowering import Lowering
from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import Expr
from spectrace.core.typed.types import Type, card, values
from spectrace.core.typed.values import Value
from spectrace.engines.python.module import INDENT, DomainTooLarge, GeneratedModule
from spectrace.engines.python.source import StatementWriter
from spectrace.proving.lemmas.atoms import Atom

Bits = NDArray[np.bool_]
MAX_CELLS = 1 << 25  # cells in a block of rows that is built at once
MAX_CHOICES = 4096  # assignments of the variables of an atom or a clause
MAX_VIOLATING = 16  # violating rows that are collected for a false clause


@dataclass(frozen=True)
class Grid:
    """The literals over the variables of one quantifier prefix."""

    types: tuple[str, ...]  # of the variables
    literals: tuple[tuple[int, tuple[int, ...]], ...]  # each an atom and the variables in its slots
    # Whether variables of one type take only ascending values. Other assignments are the same up
    # to renaming.
    ordered: bool = False


class Tables:
    """Builds rows of literals from truth tables.

    An atom's table has a row for each state and a column for each assignment of its slots.
    """

    def __init__(self, atoms: list[Atom]) -> None:
        self.atoms = atoms
        self.domains: list[list[list[Value]]] = []  # domains[atom][slot]: the values of that slot
        self._indexes: dict[Grid, NDArray[np.int64]] = {}

    def rows(self, tables: list[Bits], grid: Grid) -> Bits:
        """The distinct rows of a grid, over all states and assignments of its variables."""
        index = self._index(grid)
        states = len(tables[0]) if tables else 0
        if not states:
            return np.zeros((0, len(grid.literals)), dtype=np.bool_)
        step = max(1, MAX_CELLS // max(1, index.shape[1] * len(grid.literals)))
        blocks = [
            self._block([table[start : start + step] for table in tables], index, grid)
            for start in range(0, states, step)
        ]
        return distinct(np.concatenate(blocks))

    def _index(self, grid: Grid) -> NDArray[np.int64]:
        """For each literal and assignment, the column in the table of its atom."""
        if grid not in self._indexes:
            domains = self.domains_of(grid.types)
            assignments = np.array(list(product(*(range(len(d)) for d in domains))), dtype=np.int64)
            if grid.ordered:
                for i in range(len(grid.types) - 1):
                    if grid.types[i] == grid.types[i + 1]:
                        assignments = assignments[assignments[:, i] <= assignments[:, i + 1]]
            index = np.zeros((len(grid.literals), len(assignments)), dtype=np.int64)
            for k, (a, vs) in enumerate(grid.literals):
                for v, d in zip(vs, self.domains[a], strict=True):
                    index[k] = index[k] * len(d) + assignments[:, v]
            self._indexes[grid] = index
        return self._indexes[grid]

    def _block(self, tables: list[Bits], index: NDArray[np.int64], grid: Grid) -> Bits:
        block = np.empty((len(tables[0]), index.shape[1], len(grid.literals)), dtype=np.bool_)
        for k, (a, _) in enumerate(grid.literals):
            block[:, :, k] = tables[a][:, index[k]]
        return distinct(block.reshape(-1, len(grid.literals)))

    def violating_rows(self, tables: list[Bits], grid: Grid, columns: list[int], bad: Bits) -> Bits:
        """Up to MAX_VIOLATING complete rows that have the values `bad` in these columns."""
        index = self._index(grid)
        parts = (
            (tables[grid.literals[c][0]][:, index[c]], b) for c, b in zip(columns, bad, strict=True)
        )
        matches = np.logical_and.reduce([t if b else ~t for t, b in parts])
        states = np.flatnonzero(matches.any(axis=1))[:MAX_VIOLATING]
        chosen = matches[states].argmax(axis=1)
        rows = np.empty((len(states), len(grid.literals)), dtype=np.bool_)
        for k, (a, _) in enumerate(grid.literals):
            rows[:, k] = tables[a][states, index[k][chosen]]
        return rows

    def domains_of(self, types: tuple[str, ...]) -> list[list[Value]]:
        """The values of variables of these types."""
        by_type = {
            t: d
            for a, ds in zip(self.atoms, self.domains, strict=True)
            for t, d in zip(a.pattern.slots, ds, strict=True)
        }
        return [by_type[t] for t in types]

    def choices(self, types: tuple[str, ...]) -> int:
        """How many ways there are to choose values of these types."""
        return prod(map(len, self.domains_of(types)))


class AtomEvaluator(Tables):
    """Compiles the atoms to functions over the states of one instance.

    `exprs[i]` is atom i in this instance; None if it may be undefined, or is too large.
    """

    def __init__(self, instance: Instance, atoms: list[Atom]) -> None:
        super().__init__(atoms)
        self.instance = instance
        self.low = Lowering(instance)
        self.exprs: list[Expr | None] = []
        self.types: list[dict[str, Type]] = []
        module = GeneratedModule(instance)
        self.reads: list[list[str]] = []
        for i, a in enumerate(atoms):
            types = {n: instance_type(instance, t) for n, t in a.slots}
            e = self._total(a, types)
            try:
                self.reads.append(_write(module, f"atom_{i}", e, list(types)) if e else [])
            except DomainTooLarge:
                e = None
                self.reads.append([])
            self.exprs.append(e)
            self.types.append(types)
            self.domains.append([list(values(t)) for t in types.values()])
        space = module.execute()
        self.functions: list[Callable[..., bool]] = [
            space.get(f"atom_{i}", _never) for i in range(len(atoms))
        ]

    def _total(self, a: Atom, types: dict[str, Type]) -> Expr | None:
        """The atom in this instance; None if it may be undefined, or has too many assignments."""
        e = bind_expression(self.instance, a.expr, types)
        few = prod(card(t) for t in types.values()) <= MAX_CHOICES
        return e if few and not self.low.checks(e) else None

    def tables(self, states: list[State]) -> list[Bits]:
        """The truth table of each atom in these states."""
        ids = {v: _number_values([s[v] for s in states]) for v in self.instance.vars}
        return [self._table(i, states, ids) for i in range(len(self.atoms))]

    def _table(self, i: int, states: list[State], ids: dict[str, NDArray[np.int64]]) -> Bits:
        choices = list(product(*self.domains[i]))
        if not states or self.exprs[i] is None:
            return np.zeros((len(states), len(choices)), dtype=np.bool_)
        f = self.functions[i]
        if not self.reads[i]:
            return np.tile(np.array([[bool(f({}, *c)) for c in choices]]), (len(states), 1))
        keys = np.stack([ids[v] for v in self.reads[i]], axis=1)
        _, first, where = np.unique(keys, axis=0, return_index=True, return_inverse=True)
        small = np.array([[bool(f(states[k], *c)) for c in choices] for k in first], dtype=np.bool_)
        return small[where.reshape(-1)]


def instance_type(instance: Instance, t: Type) -> Type:
    """A type of the model, in this instance."""
    from spectrace.core.instantiate.binder import Binder

    return Binder(instance.model, instance.sizes).type(t)


def distinct(rows: Bits) -> Bits:
    """The rows without duplicates."""
    if rows.shape[1] == 0:
        return rows[:1]
    packed = np.ascontiguousarray(np.packbits(rows, axis=1))
    _, first = np.unique(
        packed.view([("", packed.dtype, packed.shape[1])]).reshape(-1), return_index=True
    )
    return rows[first]


def _number_values(items: Iterable[Value]) -> NDArray[np.int64]:
    """Numbers the values so that equal values get equal numbers."""
    numbers: dict[Value, int] = {}
    return np.array([numbers.setdefault(v, len(numbers)) for v in items], dtype=np.int64)


def _write(module: GeneratedModule, name: str, e: Expr, slots: list[str]) -> list[str]:
    """Adds the function of an atom. Returns the variables that it reads."""
    writer = StatementWriter(module)
    params = [writer.env.setdefault(n, writer.name(n)) for n in slots]
    text = writer.expr(e)
    lines = [
        f"def {name}({', '.join(['S', *params])}):",
        *(f"{INDENT}{local} = S[{v!r}]" for v, local in writer.vars.items()),
    ]
    module.add([*lines, *(INDENT + line for line in writer.out), f"{INDENT}return {text}"])
    return sorted(writer.vars)


def _never(*_: Any) -> bool:
    return False


__all__ = ["AtomEvaluator", "Bits", "Grid", "Tables", "distinct"]
