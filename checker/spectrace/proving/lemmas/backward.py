"""Finds lemmas for a proof by induction, backward from the properties to prove.

A counterexample to a query needs a lemma that excludes its first state: a short clause that is
false there, and true in all reachable states. The lemma must then be proved in the same way. A
clause that cannot be proved is banned, and the queries that used it are repeated. Invariant: as
long as the solver decides every query, no proof from the remaining clauses can use a banned one, so
banning loses no proof.

An Oracle answers the queries: for one instance (bounded.py), or for any size (anysize.py).
"""

from __future__ import annotations

import time
from dataclasses import dataclass, field
from typing import Protocol

from spectrace.base.deadline import TimeLimitExceeded
from spectrace.engines.smt.plan import PRESERVED, Query
from spectrace.proving.lemmas.atoms import Clause
from spectrace.proving.lemmas.pool import ClausePool
from spectrace.proving.lemmas.samples import Bits, Tables

MAX_LEMMAS_PER_QUERY = 40  # lemmas that are tried for one query
INITIALLY = "initially"


class Undecided(Exception):
    """The solver gives no answer, or no usable counterexample."""


@dataclass
class Statistics:
    """Statistics of a search."""

    states: int = 0
    atoms: int = 0
    counterexamples: int = 0
    banned: int = 0
    variables: int = 0
    literals: int = 0


@dataclass(frozen=True)
class Target:
    """A goal: a clause, or a query of the plan."""

    query: Query | None = None
    clause: Clause | None = None


# the kind of query, the property or the clause, and the action, by name
QueryKey = tuple[str, str | None, Clause | None, str]
UnsatCores = dict[QueryKey, frozenset[Clause]]


def query_key(target: Target, part: str, actions: list[str]) -> QueryKey:
    """The name-based key of a query, which is the same for all oracles.

    `actions`: the names of the actions.
    """
    query = target.query
    if query is not None:
        return query.kind, query.target, None, "" if query.action is None else actions[query.action]
    if part == INITIALLY:
        return INITIALLY, None, target.clause, ""
    return PRESERVED, None, target.clause, part


class Oracle(Protocol):
    """Answers queries.

    The proof of a clause is split into parts: one for each action, which has the action's name.
    """

    end: float

    def goals(self) -> list[Query]:
        """The queries of the plan that the lemmas must help to prove."""

    def parts(self, target: Target) -> list[str]:
        """The parts of a target, each a query of its own."""

    def key(self, target: Target, part: str) -> QueryKey:
        """The name-based key of a query (see `query_key`)."""

    def ask(self, target: Target, part: str, given: list[Clause]) -> frozenset[Clause] | None:
        """The clauses that the proof used; None: there is a counterexample.

        Raises TimeLimitExceeded, Undecided.
        """

    def counterexamples(self) -> tuple[Tables, list[Bits]]:
        """A builder of rows, and the truth tables of the atoms in the last counterexample.

        The tables may also cover earlier counterexamples to the same query.
        """


@dataclass
class Backward:
    """One backward search."""

    oracle: Oracle
    pool: ClausePool
    statistics: Statistics
    start: list[Clause] = field(default_factory=list)
    """The clauses to begin with."""
    hints: UnsatCores = field(default_factory=dict)
    """The unsat cores of an earlier search."""
    proved: dict[tuple[Target, str], frozenset[Clause]] = field(default_factory=dict)
    """The unsat core of each target and part."""

    def run(self) -> list[Clause] | None:
        """Lemmas that complete the proof; None if no clauses do. Raises TimeLimitExceeded."""
        while True:
            needed, failed = self._closure(None)
            if failed is None:
                # with `start`, the clauses are minimal already
                return needed if self.start else self._minimise(needed)
            if failed.clause is None:
                return None
            self.ban(failed.clause)

    def ban(self, clause: Clause) -> None:
        """Excludes a clause from all further proofs."""
        self.pool.banned.add(clause)
        self.statistics.banned += 1
        self.start = [x for x in self.start if x != clause]
        self.proved = {
            k: needed
            for k, needed in self.proved.items()
            if clause not in needed and k[0].clause != clause
        }

    def _minimise(self, clauses: list[Clause]) -> list[Clause]:
        """A subset that suffices; tries to leave out the longest first."""
        for clause in sorted(
            clauses, key=lambda clause: (-self.pool.weight(clause) - len(clause.types), clause.key)
        ):
            if clause in clauses:
                kept, failed = self._closure([x for x in clauses if x != clause])
                if failed is None:
                    clauses = kept
        self._closure(clauses)  # updates `proved` for the final clauses
        return clauses

    def _closure(self, allowed: list[Clause] | None) -> tuple[list[Clause], Target | None]:
        """Proves the goals, and transitively the clauses that they need.

        Returns these clauses, or the first target that cannot be proved. If `allowed` is given, no
        other clauses are used.
        """
        todo = [Target(query=q) for q in self.oracle.goals()]
        seen = dict.fromkeys(todo)
        while todo:
            target = todo.pop(0)
            for part in self.oracle.parts(target):
                in_use = [target.clause for target in seen if target.clause]
                needed = self._discharge(target, part, in_use, allowed)
                if needed is None:
                    return [], target
                for clause in sorted(needed.difference(in_use), key=lambda clause: clause.key):
                    todo.append(Target(clause=clause))
                    seen[todo[-1]] = None
        return [target.clause for target in seen if target.clause], None

    def _discharge(
        self, target: Target, part: str, in_use: list[Clause], allowed: list[Clause] | None
    ) -> frozenset[Clause] | None:
        """The clauses that prove one query, preferably from `known`; None if none are found."""
        old = self.proved.get((target, part))
        if old is not None and (allowed is None or old <= set(allowed)):
            return old
        given = list(dict.fromkeys([*in_use, *self.start])) if allowed is None else allowed
        if self._proved_by_hint(target, part, set(given)):
            return self.proved[target, part]
        try:
            for _ in range(MAX_LEMMAS_PER_QUERY):
                core = self.oracle.ask(target, part, given)
                if core is not None:
                    self.proved[target, part] = core
                    return core
                clause = self._excluding_clause() if allowed is None else None
                if clause is None or clause in given:
                    return None
                given = [*given, clause]
        except Undecided:
            pass
        return None

    def _proved_by_hint(self, target: Target, part: str, given: set[Clause]) -> bool:
        """Tries to prove the query from its hint."""
        hint = self.hints.get(self.oracle.key(target, part))
        if hint is None or not hint <= given:
            return False
        try:
            core = self.oracle.ask(target, part, sorted(hint, key=lambda clause: clause.key))
        except Undecided:
            return False
        if core is not None:
            self.proved[target, part] = core
        return core is not None

    def unsat_cores(self) -> UnsatCores:
        """The clauses that each query needed, as `hints` for a later search."""
        return {self.oracle.key(target, part): core for (target, part), core in self.proved.items()}

    def _excluding_clause(self) -> Clause | None:
        """A clause that excludes the last counterexample."""
        self.statistics.counterexamples += 1
        return self.pool.find_excluding(*self.oracle.counterexamples(), self._check_time)

    def _check_time(self) -> None:
        if time.perf_counter() > self.oracle.end:
            raise TimeLimitExceeded
