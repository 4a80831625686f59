"""Finds the cheapest clause that excludes a counterexample to induction, and holds in all samples.

A scope is a choice of up to three variables. A budget grows by one at a time, and each scope is
searched for the clauses within it (covers.py, costs.py). So `0 <= free` (3) is tried before
`forall m in sent Fill. m.token <= issued` (4), and most scopes are never evaluated. If a run finds
no suitable clause, the next one has scopes of up to five variables, and further atoms.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache, partial, reduce
from itertools import combinations_with_replacement, count, islice
from math import prod
from operator import and_, getitem
from typing import NamedTuple

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms
from spectrace.proofs.lemmas.costs import (
    CHANCE_COST,
    IRRELEVANT_COST,
    LITERAL_COST,
    SCOPE_COSTS,
    Costs,
    is_counting,
)
from spectrace.proofs.lemmas.covers import ALL, ALONE, CHEAP, FIRST_ROWS, BadRow, Truths
from spectrace.proofs.lemmas.grammar import Grammar
from spectrace.proofs.lemmas.solver import Counterexample
from spectrace.proofs.lemmas.tables import Samples
from spectrace.proofs.lemmas.terms import Clause, Evaluator, Scope, Term
from spectrace.proofs.lemmas.variables import RECEIVER, SENDER
from spectrace.proofs.smt.work import check_work

USUAL_VARIABLES = 3
MAX_FURTHER = 250  # scopes beside the usual ones; enough for five variables of five sorts
MAX_BAD_ROWS = 256  # values of such a scope in a counterexample, since each is evaluated in Python
MIN_EVIDENCE = 4.0  # the rows that would refute a clause if its literals were independent
MAX_COVERS = 30  # for one bad row and cost; more are variants of the same few
# Budgets up to which the costly atoms are not evaluated, since they would hardly fit.
MAX_CHEAP_CLAUSE = 6  # a message and two plain literals
MAX_CHEAP_LITERALS = 5  # two of these, beside several variables
ROWS_PER_EVIDENCE = 500  # a smaller table is expected to give less than MIN_EVIDENCE


class _Candidate(NamedTuple):
    clause: Clause
    truths: Truths
    rank: tuple[float, ...]  # among those of the same cost


class Pool:
    """The clauses of a grammar that hold in its samples, and in the `admitted` states."""

    def __init__(self, grammar: Grammar, further: Samples) -> None:
        self.grammar = grammar
        self.samples = [grammar.samples, further]  # the later ones only test the chosen clauses
        self.banned: set[frozenset[tuple[Term, bool]]] = set()
        self.admitted: list[Evaluator] = []
        self.truths: dict[tuple[Scope, int], Truths] = {}
        self._scopes = list(filter(_is_usual, self._list_scopes(USUAL_VARIABLES)))

    def extend(self) -> None:
        """Adds the larger scopes and rarer atoms, which would only slow most proofs down."""
        if self.grammar.is_extended:
            return
        self.grammar.extend()
        self.truths = {}
        scopes = self._list_scopes(len(SCOPE_COSTS) - 1)
        further = (x for x in scopes if _is_relational(x) and not _is_usual(x))
        self._scopes = [*filter(_is_usual, self._scopes), *islice(further, MAX_FURTHER)]

    def _list_scopes(self, most: int) -> Iterator[Scope]:
        copies = self.grammar.copies
        for size in range(most + 1):
            for chosen in combinations_with_replacement(range(len(copies[0])), size):
                if any(chosen.count(i) > len(copies) for i in chosen):
                    continue
                scope = tuple(copies[chosen[:n].count(i)][i] for n, i in enumerate(chosen))
                if size > 1 and any(x.is_wide for x in scope):
                    continue
                # All records of a type are many, and messages or elements usually supply them.
                if all(x.is_key for x in scope) or not any(x.is_record_key for x in scope):
                    yield scope

    def find_excluding(
        self, failure: Counterexample, similar: list[Evaluator], costs: Costs, max_cost: int
    ) -> Clause | None:
        """similar: the states of other failures. Each that a clause allows adds 1 to its cost."""
        bad = failure.before
        scopes = {x: costs.price_scope(x) for x in self._scopes if _can_search(x, bad)}
        list_rows = cache(partial(self._list_bad_rows, bad, failure.relevance(), costs))
        count_misses = cache(lambda clause: sum(bool(x.satisfies(clause)) for x in similar))

        def rank(x: _Candidate) -> tuple[float, ...]:
            return x.clause.cost + count_misses(x.clause), count_misses(x.clause), *x.rank

        found: list[_Candidate] = []
        for budget in count(1):
            check_work()
            for scope, cost in scopes.items():
                least = cost + LITERAL_COST * (len(scope) > 1 and scope[-1].is_key)
                level = _choose_level(scope, budget, budget - cost)
                for row in list_rows(scope, level) if least <= budget <= max_cost else ():
                    for literals, price in islice(row.list_covers(budget - cost), MAX_COVERS):
                        if _uses_all(literals, scope):
                            found.append(_rate(literals, cost + price, row.truths))
            due = [x for x in found if x.clause.cost <= budget and rank(x)[0] <= budget]
            for clause, truths, _ in sorted(due, key=rank):
                if self._holds(clause, truths):
                    return self._widen(clause, truths)
            if budget >= max_cost and len(due) == len(found):
                break
        return None

    def forget_admitted(self) -> None:
        if self.admitted:
            self.admitted = []
            self.truths = {}

    def count_atoms(self) -> int:
        return len(set().union(*(truths.rows for truths in self.truths.values())))

    def _holds(self, clause: Clause, truths: Truths) -> bool:
        """Tests a clause in all samples. Its table gets the rows that refute it."""
        if frozenset(clause.literals) in self.banned or truths.find_false(clause.literals):
            return False
        cases = next(filter(None, (x.refute(clause) for x in self.samples)), [])
        for snapshot, at in cases:
            truths.add_rows(Evaluator(snapshot), [at])
        return not cases

    def _list_bad_rows(
        self, bad: Evaluator, relevance: Evaluator, costs: Costs, scope: Scope, level: int
    ) -> list[BadRow]:
        """Returns the rows of the bad state that no sample has."""
        if (scope, level) not in self.truths:
            self.truths[scope, level] = Truths(self.grammar, scope, level)
        truths = self.truths[scope, level]
        truths.extend(self.admitted)
        columns = truths.by_truth.values()
        new: dict[tuple[bool, ...], tuple[bool, ...]] = {}
        for at in bad.list_assignments(scope):
            row = bad.test_all(truths.groups, at)
            parts = truths.all & FIRST_ROWS, truths.all
            if not any(reduce(and_, map(getitem, columns, row), x) for x in parts):
                new[row] = max(relevance.test_all(truths.groups, at), new.get(row, ()), key=sum)
        rows = []
        for row, relevant in new.items():
            prices = [
                costs.price_literal(atom, not truth) + IRRELEVANT_COST * (not is_relevant)
                for atom, truth, is_relevant in zip(truths.rows, row, relevant, strict=True)
            ]
            rows.append(BadRow(truths, row, prices))
        return rows

    def _widen(self, clause: Clause, truths: Truths) -> Clause:
        """Extends a premise `phase == idle` to all members of the enum that the samples allow."""
        for atom, sign in clause.literals:
            if sign or not (test := terms.split_enum_test(atom)):
                continue
            rest = [x for x in clause.literals if x[0] is not atom]
            members = [
                other[1]
                for x in truths.rows
                if (other := terms.split_enum_test(x))
                and other[0] is test[0]
                and self._holds(clause._replace(literals=(*rest, (x, False))), truths)
            ]
            if 1 < len(members) < types.card(test[0].type):
                wider = *rest, (self.grammar.test_members(test[0], members), False)
                if frozenset(wider) not in self.banned:
                    return clause._replace(literals=wider)
        return clause


def _is_usual(scope: Scope) -> bool:
    if len(scope) > USUAL_VARIABLES or any(x.is_spare for x in scope):
        return False
    if len(scope) < USUAL_VARIABLES or scope[1].is_key:
        return True
    return scope[2].is_key and any(x.has_collection for x in scope)


def _is_relational(scope: Scope) -> bool:
    """Can it relate a few rows of stored tables, or look into two entries of one queue?"""
    items = [x for x in scope if not x.is_key]
    if len(scope) > 2 and any(x.message or x.is_record_key for x in scope):
        return False
    if any(x.is_spare for x in scope):  # an element supplies the other columns
        return bool(items) and len(scope) <= USUAL_VARIABLES
    if len(scope) <= USUAL_VARIABLES or not items:
        return True
    return len(scope) == 4 and len(items) <= 2 and items[0].source == items[-1].source


def _can_search(scope: Scope, bad: Evaluator) -> bool:
    rows = prod(len(bad.get_domain(x)) for x in scope)
    return rows > 0 and (rows <= MAX_BAD_ROWS or _is_usual(scope))


def _count_addresses(literals: Sequence[tuple[Term, bool]]) -> int:
    """Counts the senders and receivers in an implication, which may hold of every process."""
    used = set(terms.walk(atom for atom, _ in literals)) if literals[1:] else ()
    ends = {x.index for x in used if isinstance(x, terms.Part) and x.index in (SENDER, RECEIVER)}
    return len(ends)


def _uses_all(literals: list[tuple[Term, bool]], scope: Scope) -> bool:
    if all(x.is_key for x in scope) and not any(atom.reads for atom, _ in literals):
        return False  # it could only say how large the samples are
    used = {x for atom, _ in literals for x in atom.variables}
    return all(x in used or not x.is_key for x in scope)


def _rate(literals: list[tuple[Term, bool]], cost: int, truths: Truths) -> _Candidate:
    evidence = truths.weigh(literals)
    is_chance = evidence < min(MIN_EVIDENCE, truths.size / ROWS_PER_EVIDENCE)
    addresses = _count_addresses(literals)
    clause = Clause(truths.scope, tuple(literals), cost + CHANCE_COST * is_chance + addresses)
    # A clause with fewer hidden premises says more.
    guards = sum(len(atom.guards) for atom, sign in literals if not sign)
    # One that counts comes last, since it often needs far harder lemmas for its own proof.
    counts = any(is_counting(atom) for atom, _ in literals)
    return _Candidate(clause, truths, (counts, guards, addresses, len(literals), -evidence))


def _choose_level(scope: Scope, budget: int, for_literals: int) -> int:
    if len(scope) > 1 and for_literals < 2 * LITERAL_COST:
        return ALONE
    is_cheap = budget <= MAX_CHEAP_CLAUSE or (len(scope) > 1 and for_literals <= MAX_CHEAP_LITERALS)
    return CHEAP if is_cheap else ALL
