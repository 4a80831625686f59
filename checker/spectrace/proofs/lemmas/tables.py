"""Evaluates terms in all sampled states at once.

A table has a row for each state and each valuation of some quantified variables. A column has the
value of a term in each row, as a number that stands for it. An operator is called once for each
distinct combination of operands, and a term with one variable is computed only in that variable's
own table.

With two states of three clients each, the table of `c` has six rows. If `phase[c]` has only two
values in them, then `phase[c] == idle` is computed twice.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import accumulate, chain, islice, takewhile
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.interface.spec import Value, types
from spectrace.proofs.lemmas import terms
from spectrace.proofs.lemmas.samples import measure
from spectrace.proofs.lemmas.terms import UNDEFINED, Assignment, Clause, Snapshot, Term, Variable
from spectrace.proofs.smt import work
from spectrace.proofs.smt.terms import TooLarge

Column = NDArray[Any]  # of integers
Domain = tuple[Column, Column, list[tuple[Value, ...]]]  # see `get_domain`
# Few rows suffice to propose a clause, since it is then tested in many more.
MAX_ROWS = 8000  # a table of several variables has a random selection of so many
MAX_CHECKED = 200_000  # likewise, for testing one clause
MAX_EXPANDED = 20_000_000  # rows before that selection, which take about a gigabyte
MAX_REFUTING = 3  # rows that are returned for a false clause
MAX_DENSE = 1 << 18  # numbers below this are told apart without sorting
SPARSE = 5  # a table that is so many times smaller than that of a variable computes for itself
NO_VALUE = 2  # the code of UNDEFINED. False and True, which equal 0 and 1, are their own codes.


class Samples:
    """The sampled states, and the codes of the values in them."""

    def __init__(self, snapshots: Sequence[Snapshot]) -> None:
        self.snapshots = snapshots
        self.values: list[Value] = []
        self._codes: dict[Value, int] = defaultdict(lambda: len(self._codes))
        self.encode([0, 1, UNDEFINED])
        self._entries: dict[str, Column] = {}
        self._domains: dict[object, Domain] = {}
        self._borrowed: dict[Variable, Domain] = {}
        self._tables: dict[tuple[Variable, ...], Table] = {
            (): Table(self, np.arange(len(snapshots)), {})
        }

    def split(self, rows: int) -> tuple[Samples, Samples]:
        """Returns the first states, whose largest collections have so many items, and the rest."""
        sizes = (
            max(measure(x[name]) for name in x if name != terms.PARENT) for x in self.snapshots
        )
        count = sum(1 for _ in takewhile(rows.__gt__, accumulate(sizes)))
        return Samples(self.snapshots[:count]), Samples(self.snapshots[count:])

    def step_back(self, variables: Iterable[Variable]) -> Samples:
        """Returns the state before each one. The tables of these variables keep their rows."""
        earlier = Samples([x.get(terms.PARENT, x) for x in self.snapshots])
        earlier._borrowed = {x: self.get_domain(x) for x in variables}
        return earlier

    def encode(self, values: Iterable[Value]) -> Column:
        column = np.fromiter(map(self._codes.__getitem__, values), np.int64)
        new = islice(reversed(self._codes), len(self._codes) - len(self.values))
        self.values += reversed(list(new))
        return column

    def read(self, name: str) -> Column:
        if name not in self._entries:
            self._entries[name] = self.encode([x.get(name) for x in self.snapshots])
        return self._entries[name]

    def get_domain(self, variable: Variable) -> Domain:
        """Returns how many values each state has, their indices in a list, and that list."""
        if variable in self._borrowed:
            return self._borrowed[variable]
        key = variable if variable.is_key else (variable.source, variable.variant)
        if key not in self._domains:
            codes, inverse = _find_distinct(self.read(variable.source))
            lists = [variable.list_values(self.values[code]) for code in codes.tolist()]
            sizes = np.array(list(map(len, lists)), np.int64)
            _, indices = _expand(sizes, inverse)
            self._domains[key] = sizes[inverse], indices, list(chain.from_iterable(lists))
        return self._domains[key]

    def get_table(self, variables: tuple[Variable, ...], limit: int = MAX_ROWS) -> Table:
        if variables in self._tables:
            return self._tables[variables]
        if len(variables) > 1:  # these are too many to keep
            return self.get_table(variables[:-1], limit).join(variables[-1], limit)[1]
        return self._tables.setdefault(variables, self._tables[()].join(variables[0])[1])

    def refute(self, clause: Clause) -> list[tuple[Snapshot, Assignment]]:
        """Returns a few valuations in which a clause is false."""
        table = self.get_table(clause.variables, MAX_CHECKED)
        for atom, sign in sorted(clause.literals, key=lambda x: x[0].cost):
            table = table.select((table.evaluate(atom) == 1) != sign)
        cases = []
        for row in np.unique(table.states, return_index=True)[1][:MAX_REFUTING]:
            state = table.states[row]
            starts = {x: self.get_domain(x)[0][:state].sum() for x in table.rows}
            at = {x: int(table.rows[x][row] - start) for x, start in starts.items()}
            cases.append((self.snapshots[state], at))
        return cases


class Table:
    """states: the state of each row. rows: for each variable, the row of its own table."""

    def __init__(self, samples: Samples, states: Column, rows: dict[Variable, Column]) -> None:
        self.samples = samples
        self.states = states
        self.rows = rows
        self._columns: dict[Term, Column] = {}
        self._numbers: dict[Term, Column] = {}
        self._distinct: dict[Term, tuple[Column, Column]] = {}
        self._members: dict[Term, tuple[Column, Column]] = {}  # all elements, and whose each is
        self._joined: dict[Variable, tuple[Column, Table]] = {}  # only the latest

    def join(self, variable: Variable, limit: int = 0) -> tuple[Column, Table]:
        """Adds a variable. Returns the old row of each new one, and the new table."""
        old, added = _expand(self.samples.get_domain(variable)[0], self.states)
        if 0 < limit < len(old):
            kept = np.flatnonzero(
                np.random.default_rng(len(self.rows)).random(len(old)) < limit / len(old)
            )
            old, added = old[kept], added[kept]
        rows = {other: indices[old] for other, indices in self.rows.items()}
        return old, Table(self.samples, self.states[old], rows | {variable: added})

    def select(self, kept: Column) -> Table:
        rows = {variable: indices[kept] for variable, indices in self.rows.items()}
        return Table(self.samples, self.states[kept], rows)

    def test(self, atom: Term) -> int:
        """Returns the rows in which an atom is true, as a bit set."""
        return int.from_bytes(np.packbits(self.evaluate(atom) == 1, bitorder="little"), "little")

    def evaluate(self, term: Term) -> Column:
        if term not in self._columns:
            column = self._compute(term)
            work.add_work(work.COLUMN + work.CELL * len(column))
            is_truth = isinstance(term.type, types.Bool)
            self._columns[term] = column.astype(np.int8 if is_truth else np.int32, copy=False)
        return self._columns[term]

    def _compute(self, term: Term) -> Column:
        samples = self.samples
        if len(term.variables) <= 1 and (own := samples.get_table(term.variables)) is not self:
            rows = self.rows[term.variables[0]] if term.variables else self.states
            is_plain = isinstance(term, terms.Entry | terms.Part) or term in own._columns
            if is_plain or SPARSE * len(rows) > len(own.states):
                return own.evaluate(term).take(rows)
        match term:
            case terms.Entry():
                return samples.read(term.name)
            case terms.Part():
                _, indices, values = samples.get_domain(term.variables[0])
                return samples.encode([x[term.index] for x in values])[indices]
            case terms.Count():
                return self._count(term)
            case terms.Either():
                literals = zip(term.args, term.signs, strict=True)
                truths = [(self.evaluate(x) == 1) == sign for x, sign in literals]
                return np.asarray(np.any(truths, axis=0))
        assert isinstance(term, terms.Application)
        columns = list(map(self.evaluate, term.args))
        match term.operator:
            case terms.EQUAL:
                truth = columns[0] == columns[1]
            case terms.LESS | terms.LESS_OR_NONE:
                truth = self.read_numbers(term.args[0]) < self.read_numbers(term.args[1])
            case terms.NOT:
                truth = columns[0] == 0
            case terms.MEMBER:
                truth = self._test_members(*term.args)
            case terms.SOME:
                truth = columns[0] != 0
            case _:
                return self._apply(term)
        result: Column = truth.view(np.int8)
        if term.guards:
            is_undefined = (columns[0] == NO_VALUE) | (columns[-1] == NO_VALUE)
            result = np.maximum(result, is_undefined.view(np.int8) * NO_VALUE)
        return result

    def _test_members(self, element: Term, whole: Term) -> Column:
        """Looks each row up in a matrix of the distinct elements and collections."""
        (elements, row), (wholes, column) = map(self._get_distinct, (element, whole))
        if whole not in self._members:
            lists = [() if x == NO_VALUE else self.samples.values[x] for x in wholes.tolist()]
            owners = np.repeat(np.arange(len(lists)), np.array([len({*x}) for x in lists], int))
            self._members[whole] = self.samples.encode(y for x in lists for y in {*x}), owners
        codes, owners = self._members[whole]
        is_asked = np.isin(codes, elements)
        matrix = np.zeros((len(elements), len(wholes)), bool)
        matrix[np.searchsorted(elements, codes[is_asked]), owners[is_asked]] = True
        return matrix[row, column]

    def _count(self, term: terms.Count) -> Column:
        samples = self.samples
        if term.bound not in self._joined:
            self._joined = {term.bound: self.join(term.bound)}
        old, joined = self._joined[term.bound]
        matches = np.ones(len(old), bool)
        for condition in term.conditions:
            matches &= joined.evaluate(condition) == 1
        if isinstance(term, terms.Members):
            keys, numbers = _find_distinct(joined.evaluate(term.bound.parts[0])[matches])
            sums = np.bincount(old[matches], 1 << numbers, len(self.states))
            masks, inverse = _find_distinct(sums.astype(int))
            members = [(1 << i, samples.values[key]) for i, key in enumerate(keys)]
            sets = (frozenset(x for bit, x in members if mask & bit) for mask in masks)
            return samples.encode(sets).take(inverse)
        if term.weight:
            weights = joined.read_numbers(term.weight)[matches]
            sums = np.bincount(old[matches], weights, len(self.states))
            return samples.encode(map(int, sums.tolist()))
        counts = np.bincount(old[matches], minlength=len(self.states))
        return samples.encode(range(3)).take(counts, mode="clip")

    def _get_distinct(self, term: Term) -> tuple[Column, Column]:
        if term not in self._distinct:
            self._distinct[term] = _find_distinct(self.evaluate(term))
        return self._distinct[term]

    def read_numbers(self, term: Term) -> Column:
        if term not in self._numbers:
            codes, inverse = self._get_distinct(term)
            numbers = [0 if x == NO_VALUE else self.samples.values[x] for x in codes.tolist()]
            numbers = [-np.inf if x is None else x for x in numbers]
            self._numbers[term] = np.array(numbers, float).take(inverse)
        return self._numbers[term]

    def _apply(self, term: terms.Application) -> Column:
        keys = np.zeros(len(self.states), np.int64)
        size = 1
        for argument in term.args:
            codes, inverse = self._get_distinct(argument)
            keys = keys * len(codes) + inverse if size > 1 else inverse
            size *= len(codes)
            if size > MAX_DENSE:
                codes, keys = _find_distinct(keys)
                size = len(codes)
        # One row stands for all that have the same operands.
        examples = np.full(size, -1)
        examples[keys] = np.arange(len(keys))
        used = np.flatnonzero(examples >= 0)
        decode = self.samples.values.__getitem__
        operands = [map(decode, self.evaluate(x)[examples[used]].tolist()) for x in term.args]
        cases = zip(*operands, strict=True) if operands else [()]
        compute = term.operator.compute
        work.add_work(work.CALL * len(used))
        results = np.zeros(size, np.int32)
        results[used] = self.samples.encode(
            [UNDEFINED if UNDEFINED in x else compute(*x) for x in cases]
        )
        return results.take(keys)


def _expand(sizes: Column, chosen: Column) -> tuple[Column, Column]:
    """Lists the items of the chosen groups, where consecutive groups have these sizes.

    Returns for each item the index of its choice, and its index among all items.
    """
    counts = sizes[chosen]
    if counts.sum() > MAX_EXPANDED:
        raise TooLarge(f"{counts.sum():,} rows of samples")
    choices = np.repeat(np.arange(len(chosen)), counts)
    shifts = sizes.cumsum()[chosen] - counts.cumsum()
    return choices, np.arange(len(choices)) + shifts[choices]


def _find_distinct(column: Column) -> tuple[Column, Column]:
    """Like `np.unique` with the inverse, but faster for small numbers."""
    size = int(column.max(initial=0)) + 1
    if size > MAX_DENSE:
        return np.unique(column, return_inverse=True)
    column = column.astype(np.intp, copy=False)
    is_used = np.zeros(size, bool)
    is_used[column] = True
    distinct = np.flatnonzero(is_used)
    numbers = np.empty(size, np.int64)
    numbers[distinct] = np.arange(len(distinct))
    return distinct, numbers.take(column)
