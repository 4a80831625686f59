"""Clauses that hold in all reachable states and exclude a given bad state.

There are too many clauses to list. A bad state gives a row of literals for each assignment of the
variables. The search finds the smallest sets of these literals that no reachable state satisfies;
the negation of each set is a clause.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import cached_property

import numpy as np

from spectrace.core.semantics.interpreter import State
from spectrace.proving.lemmas.atoms import Atoms, Clause, literals, prefixes
from spectrace.proving.lemmas.covers import Covers, Rows
from spectrace.proving.lemmas.samples import (
    MAX_CHOICES,
    AtomEvaluator,
    Bits,
    Grid,
    Tables,
    distinct,
)

FIRST_STATES = 100  # states of each instance whose rows are stored from the start
MAX_FOUND = 60  # clauses of one size that are compared


class ClausePool:
    """The clauses that hold in all reachable states.

    Only some rows of reachable states are stored. A clause that they satisfy is then checked in
    all states, and rows that violate it are added.
    """

    def __init__(
        self,
        vocabulary: Atoms,
        samples: list[tuple[AtomEvaluator, list[State]]],
        max_variables: int,
        max_literals: int,
        wide: bool = False,
    ) -> None:
        self.vocabulary = vocabulary
        self.max_literals = max_literals
        self.samples = [(evaluator, evaluator.tables(states)) for evaluator, states in samples]
        usable = {
            i
            for i in range(len(vocabulary.atoms))
            if all(evaluator.exprs[i] is not None for evaluator, _ in samples)
        }
        grids = (
            Grid(t, tuple(x for x in literals(vocabulary, t) if x[0] in usable))
            for t in prefixes(vocabulary, max_variables, wide)
        )
        self.grids = [
            g
            for g in grids
            if g.literals
            and all(evaluator.choices(g.types) <= MAX_CHOICES for evaluator, _ in samples)
        ]
        self._rows: dict[Grid, Rows] = {}
        self.banned: set[Clause] = set()
        self._holds: set[Clause] = set()
        self.max_cost = max_literals * 2 + max_variables  # of a clause

    def rows(self, grid: Grid) -> Rows:
        """The stored rows of reachable states."""
        if grid not in self._rows:
            blocks = []
            for evaluator, tables in self.samples:
                thinned = [table[:: max(1, len(table) // FIRST_STATES)] for table in tables]
                blocks.append(evaluator.rows(thinned, grid))
            self._rows[grid] = Rows(distinct(np.concatenate(blocks)))
        return self._rows[grid]

    def holds(self, clause: Clause, grid: Grid, columns: list[int], bad: Bits) -> bool:
        """Does the clause hold in all sampled states? If not, violating rows are stored.

        A row violates it if it has the values `bad` in these columns.
        """
        if clause in self._holds:
            return True
        violating = np.concatenate(
            [
                evaluator.violating_rows(tables, grid, columns, bad)
                for evaluator, tables in self.samples
            ]
        )
        if len(violating):
            self.rows(grid).add(distinct(violating))
        else:
            self._holds.add(clause)
        return not len(violating)

    def find_excluding(
        self, evaluator: Tables, tables: list[Bits], check_time: Callable[[], None]
    ) -> Clause | None:
        """The cheapest clause that holds in the samples and excludes the first state of `tables`.

        Ties go to the clause that excludes most of the other states.
        """
        searches = [ClauseSearch(self, evaluator, tables, grid) for grid in self.grids]
        for cost in range(1, self.max_cost + 1):
            scores: dict[Clause, int] = {}
            for search in searches:
                check_time()
                if cost > len(search.grid.types):
                    search.within(cost - len(search.grid.types), scores)
            if scores:
                return min(
                    scores, key=lambda clause: (-scores[clause], self.weight(clause), clause.key)
                )
        return None

    def weight(self, clause: Clause) -> int:
        """The total cost of a clause's atoms, a measure of its length."""
        return sum(self.vocabulary.atoms[a].pattern.cost for a, _, _ in clause.literals)

    def literal_cost(self, atom: int, sign: bool) -> int:
        """The cost of a literal.

        If its polarity is forbidden, it costs more than any clause may.
        """
        a = self.vocabulary.atoms[atom]
        return max(1, a.pattern.cost) if a.signs[sign] else self.max_cost + 1


class ClauseSearch:
    """Searches a grid for clauses that exclude a bad state, the first state of the tables."""

    def __init__(self, pool: ClausePool, evaluator: Tables, tables: list[Bits], grid: Grid) -> None:
        self.pool = pool
        self.evaluator = evaluator
        self.tables = tables
        self.grid = grid
        self.covers: dict[int, Covers] = {}

    @cached_property
    def bad(self) -> Bits:
        return self.evaluator.rows([t[:1] for t in self.tables], replace(self.grid, ordered=True))

    @cached_property
    def others(self) -> list[Bits]:
        """The rows of the other bad states."""
        return [
            self.evaluator.rows([t[k : k + 1] for t in self.tables], self.grid)
            for k in range(1, len(self.tables[0]))
        ]

    def within(self, budget: int, scores: dict[Clause, int]) -> None:
        """Adds each clause within the budget to `scores`.

        Its score is the number of other bad states that it also excludes.
        """
        for k in range(len(self.bad)):
            while not self._row(k, budget, scores):
                self.covers.clear()

    def _row(self, number: int, budget: int, scores: dict[Clause, int]) -> bool:
        """Adds the clauses that exclude one bad row.

        False if new reachable rows were stored, so that the search must be repeated.
        """
        row = self.bad[number]
        if number not in self.covers:
            weights = [
                self.pool.literal_cost(a, not value)
                for (a, _), value in zip(self.grid.literals, row.tolist(), strict=True)
            ]
            self.covers[number] = Covers(self.pool.rows(self.grid), row, weights)
        for k, columns in enumerate(self.covers[number].within(self.pool.max_literals, budget)):
            if k == MAX_FOUND:
                break
            at = list(columns)
            values = row[list(columns)]
            negated = tuple((*self.grid.literals[i], not row[i]) for i in columns)
            clause = Clause(self.grid.types, negated).canonical
            if (
                len(clause.types) < len(self.grid.types)
                or clause in scores
                or clause in self.pool.banned
            ):
                continue
            if not self.pool.holds(clause, self.grid, at, values):
                return False
            scores[clause] = sum(
                bool((rows[:, at] == values).all(axis=1).any()) for rows in self.others
            )
        return True
