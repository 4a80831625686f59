"""The main loop of the lemma search: collects clauses until the properties are inductive.

It works on small instances of the spec, and backward from the properties. A *clause* is a candidate
lemma. The *pool* (pool.py) offers those that hold in all *samples*, which are states that no lemma
may exclude, at first the reachable ones that random walks have found. A *target* is what has to be
proved: a *goal*, which comes from the spec, or a clause. For each target:

1. Ask the solver for a step that breaks the target although the clauses so far hold before it.
2. If there is one, get a clause from the pool that is false in its first state, and ask again.
3. If there is none, the unsatisfiable core tells which clauses the proof has used. Only these
   become targets in turn.

If no clause excludes the first state, then no inductive set of clauses excludes the second one
either. So that state and its successors join the samples, and all clauses that are false there are
given up at once. If the target is a goal, or these states violate a property, the pool has no proof
at all (`Inexpressible`).

In the end, the clauses that the proofs can do without are dropped, the costliest first.

`instances` and `queries` are `InstanceQueries` (queries.py), each a solver for one instance:

    prove(target, given)   returns the *core*, the clauses of `given` that the proof has used, or
                           None if a step breaks the target. An empty core is a success.
    counterexample()       returns the step that the last failed `prove` has found
    small                  the instance itself, which can sample states and evaluate *atoms*,
                           the conditions of which clauses are made

`Flags` is an array with a row of bits for each state, even for a single one. A `Table` has the
truth values of all atoms in some states. An *obligation* is a pair of a target and an instance.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import product

import numpy as np

from spectrace.core.interface.spec import Instance
from spectrace.proofs.lemmas.circuit import Flags
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.focus import Focus
from spectrace.proofs.lemmas.instances import Table
from spectrace.proofs.lemmas.pool import ClausePool, Selection, StateSets
from spectrace.proofs.lemmas.queries import InstanceQueries, Target
from spectrace.proofs.smt.cti import Cti

RECENT_COUNTEREXAMPLES = 256  # a new clause should exclude many of these
MAX_UNUSED = 20  # `salvage` tries so many of the simplest clauses, even if no proof has used them
MAX_SHRINKS = 12  # `find_obstacle` looks at so many small counterexamples at most
FOLLOWED_STATES = 1000  # so many states are sampled, starting from one that cannot be excluded


class Inexpressible(Exception):
    """No set of the clauses that the pool can offer proves the properties."""


class Swamped(Exception):
    """Each clause needs further ones, with no end in sight."""


@dataclass
class Statistics:
    """Counts the work of a search, for its report."""

    states: int = 0
    """How many reachable states were sampled."""
    atoms: int = 0
    counterexamples: int = 0
    banned: int = 0
    """How many clauses were given up."""
    variables: int = 0
    """The most variables of a clause that was searched for."""
    literals: int = 0
    """The most literals of such a clause."""


class Backward:
    """One run of the loop. It keeps its clauses and their proofs when it gets a larger pool.

    effort: the most counterexamples that it tries to exclude before it raises Swamped.
    focus: if given, each counterexample is first made to resemble an initial state, and the
        clause against it may only mention what the failed step reads (focus.py).
    """

    def __init__(
        self, pool: ClausePool, statistics: Statistics, effort: int, focus: Focus | None = None
    ) -> None:
        self.pool = pool
        self.effort = effort  # what is left of it
        self.focus = focus
        self.statistics = statistics
        self.clauses: list[Clause] = []  # they hold in the samples
        self.wanted: list[Clause] = []  # those of them to keep even if no proof uses them
        # For each target that is proved in an instance, its *core*: the clauses that the proof has
        # used. They may still be unproved themselves.
        self.proofs: dict[tuple[Target, InstanceQueries], frozenset[Clause]] = {}
        # Where the search was stuck last: states that lead to a violation, and cannot be excluded.
        self._obstacle: tuple[InstanceQueries, Flags] | None = None
        # The first states of each instance's recent counterexamples, the latest first.
        self._counterexamples: dict[InstanceQueries, list[Flags]] = {}

    def run(self, instances: Sequence[InstanceQueries]) -> list[Clause]:
        """Returns a small set of clauses that completes the proofs of all instances.

        Raises Inexpressible, Swamped, TimeLimitExceeded.
        """
        # Wanted clauses are not minimised, as a proof without them could rely on exact counting,
        # which the proof for any size cannot do. With a focus, minimising would take long.
        if self.wanted or self.focus:
            self._close(instances)
            return self._needed(instances)
        # Minimise on the first instance alone, so that the others have fewer clauses to prove.
        # That is repeated only if they need other clauses.
        self._close(instances[:1])
        self._minimise(instances[:1])
        minimal = set(self._needed(instances[:1]))
        self._close(instances)
        if set(self._needed(instances)) != minimal:
            self._minimise(instances)
        return self._needed(instances)

    def _close(self, instances: Sequence[InstanceQueries]) -> None:
        """Proves the goals and every clause that a proof uses, beginning with the first instance.

        Each round takes one unproved obligation. A clause that is false in an initial state is
        given up, by adding that state to the samples. Otherwise the clauses that sufficed in the
        first instance (`hint`) are tried, and then `_discharge` looks for others.
        """
        while True:
            needed = self._needed(instances)
            unproved = (x for x in _list_obligations(instances, needed) if x not in self.proofs)
            obligation = next(unproved, None)
            if obligation is None:
                return
            target, queries = obligation
            hint = self.proofs.get((target, instances[0]))
            if (
                isinstance(target, Clause)
                and (start := queries.refute_initially(target)) is not None
            ):
                self._admit(queries, start)
            elif hint is not None and queries.prove(target, sorted(hint)) is not None:
                self.proofs[obligation] = hint
            else:
                self._discharge(target, queries, needed)

    def _needed(self, instances: Sequence[InstanceQueries]) -> list[Clause]:
        """The clauses that the proofs of the goals use so far, directly or not."""
        targets: list[Target] = [goal for queries in instances for goal in queries.goals]
        needed = dict.fromkeys(self.wanted)
        targets += needed
        for target in targets:  # a work list, which grows meanwhile
            for queries in instances:
                for clause in sorted(self.proofs.get((target, queries), ())):
                    if clause not in needed:
                        needed[clause] = None
                        targets.append(clause)
        return list(needed)

    def _discharge(self, target: Target, queries: InstanceQueries, needed: list[Clause]) -> None:
        """Proves a target, preferably from the clauses that are needed anyway, or gives it up.

        This is steps 1 to 3 above. It adds a clause against each counterexample, and records the
        core in `proofs`. If the pool has no such clause, a target that is a clause is given up
        through `_admit`, and a goal raises Inexpressible.
        """
        # With a focus, unneeded clauses of several literals are dropped. They are mostly false, and
        # slow the solver down.
        if self.focus:
            self.clauses = [x for x in self.clauses if x in needed or len(x.literals) == 1]
        core = queries.prove(target, needed)
        if core is None:
            core = queries.prove(target, self.clauses)
        while core is None:
            if not self.effort:
                raise Swamped
            self.effort -= 1
            selected = None
            if self.focus:
                queries.simplify(target, self.clauses)
                selected = self.focus.select(target, queries.name_action(target))
            step = queries.counterexample()
            clause = self._exclude(queries, step.before, selected)
            if clause is None and isinstance(target, Clause):
                self._admit(queries, step.after, target if self.focus else None)
                return
            if clause is None:
                self._obstacle = queries, step.before
                raise Inexpressible
            self.clauses.append(clause)
            core = queries.prove(target, self.clauses)
        if self.focus and not core.issubset(needed):
            core = self._grow(target, queries, core, needed)
        self.proofs[target, queries] = self._shrink(target, queries, core, needed)

    def _exclude(
        self, queries: InstanceQueries, state: Flags, selected: Selection | None = None
    ) -> Clause | None:
        """Returns a clause that is false in the state, and in many recent counterexamples too.

        Returns None if the pool has no clause that is false in the state.
        """
        self.statistics.counterexamples += 1
        recent = self._counterexamples.setdefault(queries, [])
        recent.insert(0, state)
        del recent[RECENT_COUNTEREXAMPLES:]
        table = queries.small.tabulate(np.concatenate(recent))
        return self.pool.find_excluding(queries.small, table, selected)

    def _admit(self, queries: InstanceQueries, state: Flags, doubted: Clause | None = None) -> None:
        """Adds a state that no lemma can exclude, and its successors, to the samples.

        If they violate a property, it raises Inexpressible. But if a `doubted` clause is given,
        that is banned instead, since atoms outside the focus might exclude these states.
        """
        small = queries.small
        states = small.walker.sample(state, FOLLOWED_STATES).states
        if not small.has_violation(states):
            self._add_samples(small.tabulate(states))
        elif doubted:
            self.pool.banned.add(doubted)
            self.give_up([doubted])
        else:
            self._obstacle = queries, states
            raise Inexpressible

    def _add_samples(self, table: Table) -> None:
        """Adds states to the samples, and gives up the clauses that are false in one of them."""
        self.pool.samples.add(table)
        self.keep_true(StateSets([table]))

    def find_obstacle(self, assumed: Collection[Clause]) -> tuple[Instance, Cti] | None:
        """After Inexpressible, a small counterexample to induction that no clause excludes.

        assumed: the lemmas of the report. States after a violation may refute even these.
        """
        if self._obstacle is None:
            return None
        queries, states = self._obstacle
        self._add_samples(queries.small.tabulate(states))
        for _ in range(MAX_SHRINKS):
            found = queries.find_smallest([*assumed, *self.clauses])
            if found is None:
                break
            clause = self._exclude(queries, found[1])
            if clause is None:
                return queries.small.instance, found[0]
            self.clauses.append(clause)
        return None

    def want(self, clauses: Sequence[Clause]) -> None:
        """Adds the clauses to the result, as far as they can be proved."""
        self.wanted += [clause for clause in clauses if self.pool.holds(clause, self.pool.samples)]
        self.clauses += [clause for clause in self.wanted if clause not in self.clauses]

    def keep_true(self, states: StateSets) -> None:
        """Gives up the clauses that are false in one of these states."""
        # With a focus, cores may have clauses that `_discharge` has dropped from `clauses`.
        known = set(self.clauses).union(*self.proofs.values())
        self.give_up({clause for clause in known if not self.pool.holds(clause, states)})

    def give_up(self, clauses: Collection[Clause]) -> None:
        """Forgets some clauses, and the proofs that use them."""
        self.statistics.banned += len(clauses)
        self.clauses = [clause for clause in self.clauses if clause not in clauses]
        self.wanted = [clause for clause in self.wanted if clause not in clauses]
        self.proofs = {
            key: core
            for key, core in self.proofs.items()
            if key[0] not in clauses and core.isdisjoint(clauses)
        }

    # fewer clauses

    def _costliest_first(self, clauses: Collection[Clause]) -> list[Clause]:
        return sorted(clauses, key=lambda clause: (-clause.cost(self.pool.atoms), clause))

    def _shrink(
        self, target: Target, queries: InstanceQueries, core: frozenset[Clause], free: list[Clause]
    ) -> frozenset[Clause]:
        """Returns a core for the target from which no clause outside `free` can be left out.

        free: the clauses that cost nothing to use, since other proofs need them anyway.
        """
        for clause in self._costliest_first(core.difference(free)):
            if clause in core:
                others = sorted(core.difference(free, [clause]))
                smaller = queries.prove(target, [*free, *others])
                core = core if smaller is None else smaller
        return core

    def _grow(
        self, target: Target, queries: InstanceQueries, core: frozenset[Clause], given: list[Clause]
    ) -> frozenset[Clause]:
        """Returns a smaller core, by adding clauses of `core` to `given` until they suffice.

        In a large instance, proofs take longer than failures, and this way needs only one proof.
        The latest clauses come first, since the earlier ones were not enough.
        """
        while (used := queries.prove(target, given)) is None:
            bad = StateSets([queries.small.tabulate(queries.counterexample().before)])
            latest = (clause for clause in reversed(self.clauses) if clause in core)
            given = [*given, next(x for x in latest if not self.pool.holds(x, bad))]
        return used

    def _minimise(self, instances: Sequence[InstanceQueries]) -> None:
        """Changes the proofs so that they do without as many clauses as possible."""
        essential: set[Clause] = set()
        for clause in self._costliest_first(self._needed(instances)):
            if clause in self._needed(instances):
                proofs = dict(self.proofs)
                if not self._prove_without(clause, instances, essential):
                    self.proofs = proofs
                    essential.add(clause)

    def _prove_without(
        self, clause: Clause, instances: Sequence[InstanceQueries], essential: set[Clause]
    ) -> bool:
        """Tries to redo the proofs without a clause, and returns whether that has succeeded.

        Other clauses whose proofs then fail are dropped as well, unless they are `essential`.
        """
        kept = [other for other in self._needed(instances) if other != clause]
        while True:
            needed = [other for other in self._needed(instances) if other in kept]
            obligations = _list_obligations(instances, needed)
            broken = (x for x in obligations if not self.proofs[x].issubset(kept))
            obligation = next(broken, None)
            if obligation is None:
                return True
            target, queries = obligation
            core = queries.prove(target, kept)
            if core is not None:
                self.proofs[obligation] = core
            elif isinstance(target, Clause) and target not in essential:
                kept.remove(target)
            else:
                return False

    def salvage(self, instances: Sequence[InstanceQueries]) -> Iterator[list[Clause]]:
        """After a failed search, yields a list of clauses that are inductive together.

        The candidates are the simplest clauses, and those that some proof has used. It then yields
        the list again without the clauses that others imply, which takes more time.
        """
        used = {clause for core in self.proofs.values() for clause in core}
        kept = self._costliest_first(used.union(self._costliest_first(self.clauses)[-MAX_UNUSED:]))
        count = None
        # Drop the clauses that are not inductive given the others, until none is dropped.
        while count != len(kept):
            count = len(kept)
            for queries, clause in product(instances, kept):
                if clause in kept and not self._is_inductive(clause, queries, kept):
                    kept.remove(clause)
        yield kept[::-1]  # the simplest first
        for clause in list(kept):
            others = [other for other in kept if other != clause]
            if all(queries.follows(clause, others) for queries in instances):
                kept = others
        yield kept[::-1]

    def _is_inductive(self, clause: Clause, queries: InstanceQueries, given: list[Clause]) -> bool:
        """Does the clause hold initially, and does each step preserve it if `given` hold?"""
        core = self.proofs.get((clause, queries))
        if core is None and queries.refute_initially(clause) is not None:
            return False
        if core is None or not core.issubset(given):
            core = queries.prove(clause, given)
        if core is not None:
            self.proofs[clause, queries] = core
        return core is not None


def _list_obligations(
    instances: Sequence[InstanceQueries], clauses: Sequence[Clause]
) -> Iterator[tuple[Target, InstanceQueries]]:
    for queries in instances:
        targets: list[Target] = [*queries.goals, *clauses]
        yield from ((target, queries) for target in targets)
