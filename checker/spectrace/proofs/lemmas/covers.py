"""Lists the clauses that are false in a bad state, and true in a table of samples.

Values for some variables in the bad state fix the sign of every literal: it must be false there.
The literals of a clause must then cover the table of samples, so that one is true in each row.
The search for such a hitting set branches on an uncovered row in which few literals are true. Sets
of rows and of literals are bit sets.

For example, the bad state has `inside[c]` and `sent Grant`. If `not inside[c]` is true in rows 1
and 2, and `not sent Grant` in rows 2 and 3, then the two cover a table of three rows.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from functools import reduce
from itertools import combinations, compress, filterfalse, groupby, islice
from operator import and_

from spectrace.proofs.lemmas import terms
from spectrace.proofs.lemmas.grammar import Grammar
from spectrace.proofs.lemmas.tables import MAX_ROWS
from spectrace.proofs.lemmas.terms import Evaluator, Scope, Term
from spectrace.proofs.smt import work

MAX_LITERALS = 7  # the longest lemmas of Bakery and of elections have six
# The next three keep one search below about a second.
MAX_BRANCHES = 1500  # of the search in one bad row, for one budget
MAX_ATOMS = 350  # of one scope
MAX_EXISTS = 150  # further ones that ask for a message or element
FIRST_ROWS = (1 << 3000) - 1  # these are tried first, since short bit sets are faster

# Most clauses are cheap, so the atoms of a scope are evaluated in stages: those that make a cheap
# clause alone, all cheap ones, and the rest.
ALONE, CHEAP, ALL = range(3)


class Truths:
    """The atoms over some variables, each with the rows in which it is true."""

    def __init__(self, grammar: Grammar, scope: Scope, level: int) -> None:
        table = grammar.samples.get_table(scope)
        self.scope = scope
        self.size = len(table.states)
        atoms = grammar.list_atoms(scope)
        if level < ALL:
            atoms = [x for x in atoms if x.cost < 0 or (x.cost <= 1 and not _is_exists(x))]
        if level == ALONE:
            atoms = [x for x in atoms if len(x.variables) == len(scope)]
        ranked = sorted(atoms, key=lambda atom: atom.cost)
        cheapest = set(islice(filterfalse(_is_exists, ranked), MAX_ATOMS))
        cheapest.update(islice(filter(_is_exists, ranked), MAX_EXISTS))
        # With many queues, the atoms about the same position in another would crowd these out.
        cheapest.update(islice((x for x in atoms if not (x.cost or x.guards)), MAX_ATOMS))
        self.rows = {atom: table.test(atom) for atom in atoms if atom in cheapest}
        self.groups = [tuple(x) for _, x in groupby(self.rows, lambda atom: set(atom.variables))]
        self._added = 0
        self._complement()

    def _complement(self) -> None:
        self.all = (1 << self.size) - 1
        self.by_truth = {atom: (self.all ^ rows, rows) for atom, rows in self.rows.items()}

    def extend(self, states: Sequence[Evaluator]) -> None:
        """Adds rows for those states of a growing list that are new."""
        for state in states[self._added :]:
            self.add_rows(state, state.list_assignments(self.scope))
        self._added = len(states)

    def add_rows(self, state: Evaluator, assignments: Iterable[terms.Assignment]) -> None:
        for row in dict.fromkeys(state.test_all(self.groups, at) for at in assignments):
            for atom in compress(self.rows, row):
                self.rows[atom] |= 1 << self.size
            self.size += 1
        self._complement()

    def find_false(self, literals: Sequence[tuple[Term, bool]]) -> int:
        """Returns the rows in which all these literals are false."""
        return reduce(and_, (self.by_truth[atom][not sign] for atom, sign in literals), self.all)

    def weigh(self, literals: Sequence[tuple[Term, bool]]) -> float:
        """Returns how many rows would refute a clause if one literal were independent."""
        if len(literals) <= 1:
            return MAX_ROWS - sum(_rate_weakness(*x) for x in literals)
        return min(
            self.find_false([x]).bit_count()
            * self.find_false([other for other in literals if other is not x]).bit_count()
            for x in literals
        ) / max(1, self.size)


class BadRow:
    """The search for covers with the literals that are false in one row of the bad state."""

    def __init__(self, truths: Truths, row: tuple[bool, ...], own: list[int]) -> None:
        atoms = list(truths.rows)
        order = sorted(range(len(atoms)), key=own.__getitem__)
        self.truths = truths
        self.literals = [(atoms[i], not row[i]) for i in order]
        self.costs = [own[i] for i in order]
        self._found: set[int] = set()
        self.needs: list[int] = []  # for some rows, the literals that are true in them

    def list_covers(self, budget: int) -> Iterator[tuple[list[tuple[Term, bool]], int]]:
        self.false = [self.truths.by_truth[atom][not sign] for atom, sign in self.literals]
        self._branches = 0
        for chosen in self._extend((), 0, -1, budget):
            literals = [self.literals[i] for i in sorted(chosen)]
            fewer = combinations(literals, len(literals) - 1) if literals else ()
            if all(map(self.truths.find_false, fewer)):
                yield literals, sum(self.costs[i] for i in chosen)

    def _extend(
        self, chosen: tuple[int, ...], mask: int, allowed: int, budget: int
    ) -> Iterator[tuple[int, ...]]:
        allowed &= (1 << bisect_right(self.costs, budget)) - 1
        needs = [x & allowed for x in self.needs if not x & mask]
        if not needs:
            uncovered = reduce(and_, (self.false[i] for i in chosen), self.truths.all)
            if not uncovered:
                if mask not in self._found:
                    self._found.add(mask)
                    yield chosen
                return
            needs = [self._add_need(uncovered) & allowed]
        if len(chosen) == MAX_LITERALS or not allowed:
            return
        options = min(needs, key=int.bit_count)
        # A literal that leaves no room for another must cover all that is left.
        room = (
            0
            if len(chosen) + 1 == MAX_LITERALS
            else bisect_right(self.costs, budget - self.costs[0])
        )
        options &= reduce(and_, needs) | (1 << room) - 1
        while options and self._branches < MAX_BRANCHES:
            self._branches += 1
            work.add_work(work.BRANCH)
            bit = options & -options
            options ^= bit
            allowed ^= bit
            i = bit.bit_length() - 1
            yield from self._extend((*chosen, i), mask | bit, allowed, budget - self.costs[i])

    def _add_need(self, rows: int) -> int:
        """Narrows some rows to one with few cheap true literals, and returns those."""
        rows = rows & FIRST_ROWS or rows
        need = 0
        for i, false in enumerate(self.false):
            if fewer := rows & false:
                rows = fewer
            else:
                need |= 1 << i
        self.needs.append(need)
        return need


def _is_exists(atom: Term) -> bool:
    return getattr(atom, "operator", None) is terms.SOME


def _rate_weakness(atom: Term, sign: bool) -> int:
    """`a == b` and `a < b` say more than `a <= b`, and that more than `a != b`."""
    if isinstance(atom, terms.Application) and atom.operator is terms.NOT:
        return _rate_weakness(atom.args[0], not sign)
    return 0 if sign else 1 + (getattr(atom, "operator", None) is terms.EQUAL)
