"""Finds a cheap clause that holds in all sampled states and is false in a given bad state.

This is the inner step of the lemma search: the bad state begins a counterexample to induction. A
clause is a universally quantified disjunction of atoms or their negations (clauses.py). There are
far too many to list, so the search is posed as a hitting-set problem.

Fix the types of the variables, say `a, b: Client`. A *column* is an atom applied to some of them. A
*row* has the truth of all columns, for one state and one choice of values. A *cover* is a set of
columns such that every sampled row differs from the bad row in at least one:

                  inside[a]   inside[b]   a == b
    bad row       1           1           0
    sampled rows  1           1           1
                  1           0           0
                  0           1           0

Here the only cover has all three columns. "Some column differs from the bad row" is the clause
`not inside[a] or not inside[b] or a == b`. Covers are found by proofs/kernels/covers.py, for each
list of types and with a growing budget, so the cheapest come first.

Bad rows take only distinct values for the variables, which loses nothing: where two are equal, the
clause with one variable for both is false as well. A clause that is found is then made as general
as the samples allow.

An *atom* is a condition on the state with typed *slots* for variables, such as `inside[$0]`. A
*literal* is (index of an atom, variables in its slots, sign), where variables are numbers and the
sign False negates. Types (`kinds`) are given by their text. States come as a `Table`, which has the
truth of every atom for all values of its slots, with one bit for each state. A `SmallInstance` is
the spec at one small size, with the `domains` of the types there.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, combinations, combinations_with_replacement, product
from pathlib import Path

import numpy as np

from spectrace.core.interface.runtime import seconds_left
from spectrace.core.interface.search import KernelModule
from spectrace.proofs.kernels import cover_fields as k
from spectrace.proofs.lemmas.atoms import Atom, Expression, Literal, Quantified
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.instances import MAX_ASSIGNMENTS, SmallInstance, Table
from spectrace.proofs.lemmas.patterns import ANY_INT, is_collection
from spectrace.proofs.lemmas.walks import Numbers

KERNELS = KernelModule(Path(__file__).parent.parent / "kernels" / "covers.py")
MAX_FOUND = 24  # clauses for one bad row
MAX_COMPARED = 48  # clauses of one cost, after which no more are looked for
MAX_GENERALISED = 4  # the best of these are made more general
MAX_COLUMNS = 4096  # for one list of types
FIRST_ROWS = 256  # the capacity for sampled rows, which is doubled as needed
MAX_ROWS = 1 << 14
MAX_WORK = 200_000_000  # operations on words, for one list of types and one cost
MAX_GENERAL_VARIABLES = k.MAX_VARIABLES
MAX_GENERAL_ASSIGNMENTS = 1024
# More, for a *cyclic* literal, which puts an `exists` inside a `forall` over the same sort.
CYCLIC_COST = 2
FORBIDDEN = 1000  # the cost of a literal that may not be used

Selection = Sequence[int]  # the indices of some atoms; hashable
Column = tuple[int, tuple[int, ...]]  # an atom, and the variables in its slots


@dataclass(frozen=True)
class Language:
    """The limits of the clauses that are searched for."""

    cost: int
    """The highest cost of the variables and literals together."""
    variables: int
    literals: int
    wide: int = 4
    """How many of the variables may have many values, being integers or collections."""
    cyclic: bool = False
    """Whether a clause may have an `exists` inside a `forall` over the same sort."""
    cyclic_exists: bool = False
    """Like `cyclic`, but only for a plain `exists` over a relation.

    A condition of the spec may define itself by smaller values. Such a lemma completes the proof of
    each instance, but that for any size would need a second induction.
    """
    joins: bool = False
    """Whether an `exists` may have two atoms."""


class StateSets:
    """Tables of states, in the form that the kernels read."""

    def __init__(self, tables: Sequence[Table] = ()) -> None:
        self._tables: list[Table] = []  # keeps the addresses valid
        self.fields = np.empty((0, k.SET_FIELDS), np.int64)
        for table in tables:
            self.add(table)

    def add(self, table: Table) -> None:
        row = np.empty(k.SET_FIELDS, np.int64)
        row[k.TABLE] = table.truth.ctypes.data
        row[k.WORDS] = table.truth.shape[1]
        row[k.OFFSETS] = table.offsets.ctypes.data
        row[k.SIZES] = table.sizes.ctypes.data
        self._tables.append(table)
        self.fields = np.vstack([self.fields, row])


class ClausePool:
    """The clauses of a language that hold in a growing set of states.

    `k` is proofs/kernels/cover_fields.py, which has the layouts of the arrays that kernels read.
    """

    def __init__(
        self,
        atoms: Sequence[Atom],
        instances: Sequence[SmallInstance],
        language: Language,
        is_allowed: Callable[[Clause], bool],
    ) -> None:
        self.atoms = atoms
        self.instances = list(instances)
        self.language = language
        self._is_allowed = is_allowed
        self.samples = StateSets()
        # The caller adds tables to `samples`, and clauses that it has given up to `banned`.
        self.banned: set[Clause] = set()
        self._type_numbers = {kind: i for i, kind in enumerate(instances[0].domains)}
        self._scratch = np.zeros(k.SCRATCH_WORDS, np.int64)
        # Grids are kept from one search to the next, with the rows that they have learnt.
        self._grids: dict[tuple[Selection, tuple[str, ...]], _Grid] = {}
        # The possible quantifier prefixes: the lists of variable types, the shortest first.
        self._prefixes = [
            kinds
            for count in range(language.variables + 1)
            for kinds in combinations_with_replacement(sorted(self._type_numbers), count)
            if self._most_assignments(kinds) <= MAX_ASSIGNMENTS
            and kinds.count(ANY_INT) + sum(map(is_collection, kinds)) <= language.wide
        ]

    def is_allowed(self, clause: Clause) -> bool:
        return clause not in self.banned and self._is_allowed(clause)

    def _most_assignments(self, kinds: Sequence[str]) -> int:
        return max(small.count_assignments(kinds) for small in self.instances)

    # evaluating

    def holds(self, clause: Clause, states: StateSets) -> bool:
        """Is the clause true in all these states?"""
        return not self._evaluate(clause, states, 0)

    def count_excluded(self, clause: Clause, table: Table) -> int:
        """Returns in how many states of a table the clause is false, counting those that pad it."""
        marks = np.zeros(table.truth.shape[1], np.int64)
        self._evaluate(clause, StateSets([table]), marks.ctypes.data)
        return int(np.unpackbits(marks.view(np.uint8)).sum())

    def _evaluate(self, clause: Clause, states: StateSets, marks: int) -> int:
        """Returns 1 if the clause is false in one of the states.

        marks: 0, or the address of a bit set that gets all such states instead.
        """
        literals = _pack_literals(clause.literals)
        types = self._pack_types(clause.types)
        return KERNELS.is_violated(literals, types, states.fields, self._scratch, marks)

    def _pack_types(self, kinds: Sequence[str]) -> Numbers:
        return np.array([self._type_numbers[kind] for kind in kinds], np.int64)

    # searching

    def find_excluding(
        self, small: SmallInstance, bad: Table, selected: Selection | None = None
    ) -> Clause | None:
        """A cheap clause that is false in the first state of `bad`, and in many of the others.

        selected: the atoms that it may have; by default, all.
        """

        def rank(clause: Clause) -> tuple[int, int, Clause]:
            return -self.count_excluded(clause, bad), len(clause.literals), clause

        found = self._find_cheapest(small, bad, selected)
        best = sorted(found, key=rank)[:MAX_GENERALISED]
        return min(map(self._generalise, best), key=rank, default=None)

    def _find_cheapest(
        self, small: SmallInstance, bad: Table, selected: Selection | None = None
    ) -> set[Clause]:
        """Returns some clauses of the lowest cost that are false in the first state of `bad`.

        Each variable costs 1, and the rest of the cost is the budget for the literals.
        """
        selected = range(len(self.atoms)) if selected is None else selected
        used = {kind for atom in selected for kind in self.atoms[atom].types}
        grids: dict[tuple[str, ...], tuple[_Grid, Numbers] | None] = {}
        found: set[Clause] = set()
        states = StateSets([bad])
        for cost in range(1, self.language.cost + 1):
            for kinds in filter(used.issuperset, self._prefixes):
                if cost <= len(kinds) or len(found) >= MAX_COMPARED:
                    break
                seconds_left(small.end)
                if kinds not in grids:
                    grids[kinds] = self._bad_rows(small, states, kinds, selected)
                # `filled` is the grid and the bad rows for these types.
                if filled := grids[kinds]:
                    found.update(self._covers(kinds, *filled, cost - len(kinds)))
            if found:
                break
        return found

    def _bad_rows(
        self, small: SmallInstance, bad: StateSets, kinds: tuple[str, ...], selected: Selection
    ) -> tuple[_Grid, Numbers] | None:
        """Returns the grid for variables of these types, and the distinct rows of the bad state.

        Variables of one type get ascending values, since other orders only rename them. Returns
        None if a type has too few values for that.
        """
        choices = [
            combinations(range(len(small.domains[kind])), count)
            for kind, count in Counter(kinds).items()
        ]
        values = [list(chain(*chosen)) for chosen in product(*choices)]
        if not values:
            return None
        if (selected, kinds) not in self._grids:
            columns = [(i, x) for i in selected for x in _apply(self.atoms[i], kinds)]
            grid = _Grid(self.atoms, columns, self._pack_types(kinds), self.language)
            self._grids[selected, kinds] = grid
        grid = self._grids[selected, kinds]
        rows = np.empty((len(values), grid.width), np.int64)
        assignments = np.array(values, np.int64)
        KERNELS.fill_rows(grid.packed, grid.types, bad.fields[0], assignments, rows)
        # The dict keeps one index for each distinct row.
        return grid, rows[list({row.tobytes(): i for i, row in enumerate(rows)}.values())]

    def _covers(
        self, kinds: tuple[str, ...], grid: _Grid, bad_rows: Numbers, budget: int
    ) -> Iterator[Clause]:
        """Yields the allowed clauses that cover a bad row with literals of at most this cost."""
        search = grid.search
        search[k.BUDGET] = budget
        search[k.DEPTH] = self.language.literals
        search[k.WORK] = MAX_WORK
        for row in bad_rows:
            for cover in grid.find_covers(row, self.samples.fields):
                # The kernel gives each literal as 2 * column + sign, and ends the list with -1.
                numbers = cover[: cover.index(-1)]
                signed = ((grid.columns[n >> 1], bool(n & 1)) for n in numbers)
                literals = tuple((atom, arguments, sign) for (atom, arguments), sign in signed)
                clause = Clause(kinds, literals).normalise()
                if self.is_allowed(clause):
                    yield clause

    def _generalise(self, clause: Clause) -> Clause:
        """Makes a clause stronger by splitting variables, as long as it holds in the samples.

        For example, `forall a. p[a] or q[a]` may become `forall a, b. p[a] or q[b]`.
        """
        while len(clause.types) < MAX_GENERAL_VARIABLES:
            stronger = (
                split
                for split in clause.splits()
                if self._most_assignments(split.types) <= MAX_GENERAL_ASSIGNMENTS
                and self.holds(split, self.samples)
                and self.is_allowed(split.normalise())
            )
            split = next(stronger, None)
            if split is None:
                break
            clause = split
        return clause.normalise()


class _Grid:
    """The columns over variables of some types, and the kernel's working memory for them.

    There are too many sampled rows to store. So `rows` has only those that have refuted an earlier
    candidate, as bit sets of `width` words, and `by_column` is its transpose. For each depth of the
    search, `agree` has the rows that are not covered yet. `search` holds the kernel's parameters
    and counters.
    """

    def __init__(
        self, atoms: Sequence[Atom], columns: list[Column], types: Numbers, language: Language
    ) -> None:
        self.types = types
        self.columns = sorted(columns, key=lambda column: atoms[column[0]].costs)[:MAX_COLUMNS]
        self.packed = _pack_literals([(*column, True) for column in self.columns])
        # `self.costs[sign, column]` is the cost of a literal.
        costs = [[_cost(atom, sign, language) for atom in atoms] for sign in (False, True)]
        self.costs = np.ascontiguousarray(np.array(costs, np.int64)[:, self.packed[:, k.ATOM]])
        self.width = len(self.columns) // 64 + 1
        self.search = np.zeros(k.SEARCH_FIELDS, np.int64)
        self.rows = np.zeros((FIRST_ROWS, self.width), np.int64)
        self.by_column = np.zeros((len(self.columns), FIRST_ROWS // 64), np.int64)
        self.agree = np.zeros((language.literals + 1, FIRST_ROWS // 64), np.int64)
        self._bad = np.empty(self.width, np.int64)
        # Sets of columns for the kernel: two for each depth, and one for each cost.
        self._masks = np.empty((2 * language.literals + language.cost + 3, self.width), np.int64)
        self._found = np.empty((MAX_FOUND, language.literals + 1), np.int64)
        self._scratch = np.zeros(k.SCRATCH_WORDS, np.int64)
        self._bound_samples: Numbers | None = None

    def find_covers(self, bad: Numbers, samples: Numbers) -> list[list[int]]:
        """Returns the covers of one bad row, each as a list of 2 * column + sign that ends at -1.

        `samples` is the `fields` of a `StateSets`. If the kernel runs out of space for rows, the
        search is repeated with more.

        Most searches take less time than converting their arguments. So the kernel is bound to the
        arrays once, as `_run`, and again only when one of them has been replaced.
        """
        self._bad[:] = bad
        while True:
            if samples is not self._bound_samples:
                self._bound_samples = samples
                self._run = KERNELS.bind(
                    "find_covers",
                    (self.search, self._bad, self.packed, self.types, self.costs, samples),
                    (self.rows, self.by_column, self.agree),
                    (self._masks, self._found, self._scratch),
                )
            self.search[k.FOUND] = 0
            if self._run() != k.ROWS_FULL or not self._make_room():
                return list(self._found[: self.search[k.FOUND]].tolist())

    def _make_room(self) -> bool:
        """Doubles the capacity for rows. At the limit it forgets them, and returns False."""
        if len(self.rows) >= MAX_ROWS:
            self.search[k.ROWS] = 0
            self.by_column[:] = 0
            return False
        self._bound_samples = None
        self.rows = np.vstack([self.rows, np.zeros_like(self.rows)])
        self.by_column = np.hstack([self.by_column, np.zeros_like(self.by_column)])
        self.agree = np.hstack([self.agree, self.agree])
        return True


def _cost(atom: Atom, sign: bool, language: Language) -> int:
    """Returns the cost of a literal. A cyclic one costs more, if the language allows it at all."""
    if not atom.cyclic[sign]:
        return atom.costs[sign]
    is_plain = isinstance(atom.meaning, Quantified)
    is_allowed = language.cyclic or (language.cyclic_exists and is_plain)
    return atom.costs[sign] + CYCLIC_COST if is_allowed else FORBIDDEN


def _apply(atom: Atom, kinds: tuple[str, ...]) -> Iterator[tuple[int, ...]]:
    """Yields the ways to fill the slots of an atom with variables of these types."""
    choices = [[v for v, kind in enumerate(kinds) if kind == slot] for slot in atom.types]
    is_symmetric = _is_symmetric(atom)
    for variables in product(*choices):
        if is_symmetric and variables[0] >= variables[1]:
            continue
        if not atom.compares_slots or variables[0] != variables[1]:
            yield variables


def _is_symmetric(atom: Atom) -> bool:
    """Is the atom an equation whose two slots can be exchanged?"""
    if not isinstance(atom.meaning, Expression) or len(atom.types) != 2:
        return False
    if atom.types[0] != atom.types[1]:
        return False
    pattern = atom.meaning.pattern
    left, _, right = pattern.text.partition(" == ")
    return pattern.fill(["$1", "$0"]) == f"{right} == {left}"


def _pack_literals(literals: Sequence[Literal]) -> Numbers:
    """Returns a row for each literal: its atom, sign, arity and variables, padded with zeros."""
    rows = [
        [atom, sign, len(variables), *variables, *[0] * (k.MAX_SLOTS - len(variables))]
        for atom, variables, sign in literals
    ]
    return np.array(rows, np.int64).reshape(len(rows), k.LITERAL_FIELDS)
