"""Finds lemmas for a proof by induction, backward from the properties to prove.

A counterexample to a query needs a lemma that excludes its first state: a short clause that is
false there, and true in all reachable states.  The lemma must then be proved in the same way.  A
clause that cannot be proved is banned, and the queries that used it are repeated.  Invariant: as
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
    bad: int = 0  # counterexamples
    banned: int = 0
    variables: int = 0
    literals: int = 0


@dataclass(frozen=True)
class Target:
    """A goal: a clause, or a query of the plan."""

    query: Query | None = None
    clause: Clause | None = None


# the kind of query, the property or the clause, and the action, by name
Asked = tuple[str, str | None, Clause | None, str]
Needed = dict[Asked, frozenset[Clause]]


def named(t: Target, part: str, actions: list[str]) -> Asked:
    """The name-based key of a query, which is the same for all oracles.

    `actions`: the names of the actions.
    """
    q = t.query
    if q is None:
        return (
            INITIALLY if part == INITIALLY else PRESERVED,
            None,
            t.clause,
            "" if part == INITIALLY else part,
        )
    return q.kind, q.target, None, "" if q.action is None else actions[q.action]


class Oracle(Protocol):
    """Answers queries.

    The proof of a clause is split into parts: one for each action, which has the action's name.
    """

    end: float

    def goals(self) -> list[Query]:
        """The queries of the plan that the lemmas must help to prove."""

    def parts(self, t: Target) -> list[str]:
        """The parts of a target, each a query of its own."""

    def asked(self, t: Target, part: str) -> Asked:
        """The name-based key of a query (see `named`)."""

    def ask(self, t: Target, part: str, given: list[Clause]) -> frozenset[Clause] | None:
        """The clauses that the proof used; None: there is a counterexample.

        Raises TimeLimitExceeded, Undecided.
        """

    def bad(self) -> tuple[Tables, list[Bits]]:
        """The truth tables of the atoms in the first state of the last counterexample, and maybe in
        those of earlier counterexamples to the same query; and the Tables that builds rows from
        them.
        """


@dataclass
class Backward:
    """One search.  `proved`: the unsat core of each target and part.  `start`: the clauses to begin
    with.  `hints`: the unsat cores of an earlier search.
    """

    oracle: Oracle
    pool: ClausePool
    tried: Statistics
    start: list[Clause] = field(default_factory=list)
    hints: Needed = field(default_factory=dict)
    proved: dict[tuple[Target, str], frozenset[Clause]] = field(default_factory=dict)

    def run(self) -> list[Clause] | None:
        """Lemmas that complete the proof; None if no clauses do.  Raises TimeLimitExceeded."""
        while True:
            needed, failed = self._closure(None)
            if failed is None:
                # with `start`, the clauses are minimal already
                return needed if self.start else self._fewest(needed)
            if failed.clause is None:
                return None
            self.ban(failed.clause)

    def ban(self, c: Clause) -> None:
        """Excludes a clause from all further proofs."""
        self.pool.banned.add(c)
        self.tried.banned += 1
        self.start = [x for x in self.start if x != c]
        self.proved = {
            k: needed for k, needed in self.proved.items() if c not in needed and k[0].clause != c
        }

    def _fewest(self, found: list[Clause]) -> list[Clause]:
        """A subset that suffices; tries to leave out the longest first."""
        for c in sorted(found, key=lambda c: (-self.pool.weight(c) - len(c.types), c.key)):
            if c in found:
                kept, failed = self._closure([x for x in found if x != c])
                found = kept if failed is None else found
        self._closure(found)  # updates `proved` for the final clauses
        return found

    def _closure(self, allowed: list[Clause] | None) -> tuple[list[Clause], Target | None]:
        """The transitive closure of the clauses that the goals need, or the first target that
        cannot be proved.  `allowed`: if given, the only clauses that may be used.
        """
        todo = [Target(query=q) for q in self.oracle.goals()]
        seen = dict.fromkeys(todo)
        while todo:
            target = todo.pop(0)
            for part in self.oracle.parts(target):
                known = [t.clause for t in seen if t.clause]
                needed = self._discharge(target, part, known, allowed)
                if needed is None:
                    return [], target
                for c in sorted(needed.difference(known), key=lambda c: c.key):
                    todo.append(Target(clause=c))
                    seen[todo[-1]] = None
        return [t.clause for t in seen if t.clause], None

    def _discharge(
        self, t: Target, part: str, known: list[Clause], allowed: list[Clause] | None
    ) -> frozenset[Clause] | None:
        """The clauses that prove one query, preferably from `known`; None if none are found."""
        old = self.proved.get((t, part))
        if old is not None and (allowed is None or old <= set(allowed)):
            return old
        given = list(dict.fromkeys([*known, *self.start])) if allowed is None else allowed
        if self._proved_by_hint(t, part, set(given)):
            return self.proved[t, part]
        try:
            for _ in range(MAX_LEMMAS_PER_QUERY):
                core = self.oracle.ask(t, part, given)
                if core is not None:
                    self.proved[t, part] = core
                    return core
                c = self._excluding_clause() if allowed is None else None
                if c is None or c in given:
                    return None
                given = [*given, c]
        except Undecided:
            pass
        return None

    def _proved_by_hint(self, t: Target, part: str, given: set[Clause]) -> bool:
        """Tries to prove the query from its hint."""
        hint = self.hints.get(self.oracle.asked(t, part))
        if hint is None or not hint <= given:
            return False
        try:
            core = self.oracle.ask(t, part, sorted(hint, key=lambda c: c.key))
        except Undecided:
            return False
        if core is not None:
            self.proved[t, part] = core
        return core is not None

    def needed(self) -> Needed:
        """The clauses that each query needed, as `hints` for a later search."""
        return {self.oracle.asked(t, part): core for (t, part), core in self.proved.items()}

    def _excluding_clause(self) -> Clause | None:
        """A clause that excludes the last counterexample."""
        self.tried.bad += 1
        return self.pool.against(*self.oracle.bad(), self._check_time)

    def _check_time(self) -> None:
        if time.perf_counter() > self.oracle.end:
            raise TimeLimitExceeded
