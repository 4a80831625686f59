"""Strengthens the claims of a spec with clauses until they are inductive in small instances.

A *target* is a claim or a clause. If a step breaks it, the simplest clause that excludes the state
before the step is assumed. Once no step does, the clauses in the unsatisfiable core become targets.
The core must suffice in several instances first, so that no time is spent on clauses that help only
at the smallest size.

If no clause excludes that state, none can exclude its successor and be inductive. So the successor
is admitted as a sample, which removes the target and all clauses that are wrong in the same way.

For example, Mutex fails with a client inside and a grant under way, which gives clause A. It then
holds with the core {A}. A fails with two grants, which gives B, and B needs no other clause.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from copy import copy
from functools import cache
from itertools import chain, filterfalse, islice, tee
from math import inf
from operator import attrgetter
from typing import NamedTuple

from spectrace.proofs.lemmas.costs import MAX_COST, Costs, is_counting
from spectrace.proofs.lemmas.facts import list_facts
from spectrace.proofs.lemmas.loop_facts import list_loop_facts
from spectrace.proofs.lemmas.numbering import list_numberings
from spectrace.proofs.lemmas.pool import Pool
from spectrace.proofs.lemmas.result import INEXPRESSIBLE, SWAMPED, Statistics
from spectrace.proofs.lemmas.solver import Counterexample, StepSolver, Target
from spectrace.proofs.lemmas.steps import Step
from spectrace.proofs.lemmas.tables import Samples
from spectrace.proofs.lemmas.terms import INSTANCE, Clause, Evaluator, Term

MINIMISING_WORK = 200_000_000  # in the solver's own units, about half a minute
FIRST_SOLVERS = 3  # the others are asked only what the prover has left open
MAX_SIMILAR = 3  # earlier counterexamples that a new clause should exclude too, to be general
# While a clause is missing, the failed cores may be countless mixtures of similar ones. After so
# many, one counterexample is sought for all of them.
MAX_SWAPS = 8
CLAIM_COST = 4  # by which a clause in the proof of a claim may exceed the limit of its run
MAX_RETAINED_COST = 5  # of the clauses that the next run begins with, which are seldom false
VARIANT_COST = 10  # of an invariant about another variable
MAX_TRIED = 60  # clauses of a failed search, of which the inductive ones are sorted out
MAX_KEPT = 12  # of these, beside those that their proofs use; the prover has little time left
SAMPLING_INTERVAL = 24  # counterexamples, which take as long as one sample


class Obstacle(NamedTuple):
    """Where a claim has last failed."""

    step: Step
    claim: str
    found: Counterexample


class Effort(NamedTuple):
    """The limits of one run of the search."""

    cost: int  # of a clause in the proof of another
    clauses: int
    setbacks: int  # clauses that could not be proved
    presence: int  # the cost of claiming that a message is in transit, if the spec never asks


# A false clause needs ever costlier ones, so the first run soon gives it up. It allows two
# messages with four conditions, the second run seven conditions, and the last any clause.
EFFORTS = (Effort(12, 80, 6, 8), Effort(18, 120, 12, 3), Effort(MAX_COST, 200, 40, 0))


class Strengthening:
    """One search. It takes further `solvers` and `samples` as it needs them."""

    def __init__(
        self,
        pool: Pool,
        solvers: Iterator[StepSolver],
        samples: Iterator[Samples],
        statistics: Statistics,
    ) -> None:
        self.pool = pool
        self.statistics = statistics
        self.solvers = list(islice(solvers, FIRST_SOLVERS))
        facts = [*list_facts(pool.grammar), *list_numberings(pool.grammar)]
        facts += list_loop_facts(pool.grammar)
        self.clauses = [x for x in facts if x.cost <= MAX_RETAINED_COST]
        self._spare = [x for x in facts if x.cost > MAX_RETAINED_COST]  # unless the pool is cheaper
        self.settled: set[str] = set()  # claims that are known to need no clause
        self.failure = ""
        self.obstacle: Obstacle | None = None
        (self._larger,) = tee(solvers, 1)  # each is made when a copy first gets to it
        self._known: dict[Target, list[Counterexample]] = defaultdict(list)
        self._tried: dict[Target, set[Clause]] = defaultdict(set)  # in any core that has failed
        self._unfinished: list[Clause] = []  # the latest such core
        self._rechecked: dict[Target, tuple[StepSolver, str]] = {}  # where, and by which action
        self._truths: dict[tuple[Evaluator, Clause], bool] = {}
        self._samples = samples
        self._until_sampling = SAMPLING_INTERVAL
        self._asked: set[tuple[frozenset[Clause], StepSolver]] = set()  # see `recheck`
        self._offered: set[Term] = set()  # see `add_balances`
        self._is_plausible = cache(lambda x: not any(s.refute(x) for s in pool.samples[1:]))
        self._may_count: dict[Target, bool] = {}  # see `avoid_counting`
        self._latest: dict[Target, StepSolver] = {}  # which has found its last counterexample
        self._cores: dict[Target, list[Clause]] = {}
        self._earlier: list[Clause] = []  # those that other runs have finished

    def restart(self, effort: Effort) -> None:
        """Begins another run, with only the simplest clauses of the one before."""
        self._earlier += self.list_finished() if self._cores else []
        # A run that was swamped may only need higher limits, so it gets these first.
        was_swamped = self.failure == SWAMPED and not self.pool.banned
        if effort is EFFORTS[-1] or not (effort is EFFORTS[0] or was_swamped):
            self.pool.extend()
        self.effort = effort
        self.failure = ""
        self._goals: list[Target] = [x for x in self.solvers[0].step.goals if x not in self.settled]
        self._drop([x for x in self.clauses if x.cost > MAX_RETAINED_COST])
        self._max_clauses = len(self.clauses) + effort.clauses
        self.pool.forget_admitted()

    def advance(self) -> bool:
        """Proves a target, or handles a counterexample. Returns False if nothing is left to do."""
        if len(self.clauses) > self._max_clauses or len(self.pool.admitted) > self.effort.setbacks:
            self.failure = self.failure or SWAMPED
            return False
        needed = self.list_needed()
        # The least plausible clause comes first, so that little is built on a false one.
        for target in (*_costliest_first(needed), *self._goals):
            if target not in self._cores:
                if found := self._refute(target, needed, self.clauses):
                    self._exclude(target, found)
                return True
        return False

    def name_open_claim(self) -> str:
        """Returns the first claim whose proof is missing, or uses a clause that has none yet."""
        goals = filterfalse(self._is_finished, self._goals)
        return next((x for x in goals if isinstance(x, str)), "the lemmas")

    def _is_finished(self, target: Target) -> bool:
        return {target, *self.list_needed(target)} <= self._cores.keys()

    def list_finished(self) -> list[Clause]:
        """Returns the needed clauses whose proofs rest on no open one."""
        return list(filter(self._is_finished, self.list_needed()))

    def list_ever_finished(self) -> list[Clause]:
        """Adds those of earlier runs, unless later samples have refuted them."""
        earlier = (x for x in self._earlier if not any(s.refute(x) for s in self.pool.samples))
        return list(dict.fromkeys([*earlier, *self.list_finished()]))

    def list_current(self) -> list[Clause]:
        """Returns the needed clauses, and those of the proof that is under way."""
        used = {*self.list_needed(), *self._unfinished}
        return [x for x in self.clauses if x in used]

    def list_simplest(self) -> list[Clause]:
        return _costliest_first(self.list_current())[-MAX_KEPT:]

    def list_needed(self, *goals: Target) -> list[Clause]:
        """Returns the clauses that the proofs of some claims use so far; by default, of all."""
        found = list(goals or self._goals)
        for target in found:
            found += [x for x in self._cores.get(target, ()) if x not in found]
        return [x for x in found if isinstance(x, Clause)]

    def list_inductive(self) -> list[Clause]:
        """Returns the simplest clauses that are inductive, given the claims, in one instance."""
        solver = self.solvers[0]
        needed = set(self.list_current())
        kept = sorted(_costliest_first(self.clauses), key=needed.__contains__)[-MAX_TRIED:]
        while None in (cores := {x: solver.prove(x, kept) for x in kept}).values():
            kept = [x for x in kept if cores[x] is not None]
        chosen = list(dict.fromkeys([*self.list_finished(), *kept[-MAX_KEPT:]]))
        for clause in chosen:
            chosen += [x for x in cores.get(clause) or () if x not in chosen]
        return chosen

    def recheck(
        self, steps: list[tuple[Target, str]], is_thorough: bool, most: float = inf
    ) -> bool:
        """Looks harder for counterexamples to some targets, each by one action.

        Returns whether the search has more to do. is_thorough: adds samples and instances.
        After `most` instances, the remaining ones are left for the next call.
        """
        needed = self.list_needed()
        for solver in copy(self._larger) if is_thorough else self.solvers:
            if (question := (frozenset(needed), solver)) in self._asked:
                continue
            self._asked.add(question)
            for target, action in steps:
                if solver.can_break(target, needed, action):
                    self._known[target].append(solver.read_counterexample(target))
                    self._latest[target] = solver
                    self._rechecked[target] = solver, action
                    self._cores.pop(target, None)
            if self.advance():
                return True
            most -= 1
            if most <= 0:
                break
        if is_thorough:
            self._sample()
        return self.advance()

    def avoid_counting(self, targets: Iterable[Target]) -> bool:
        """Looks once for proofs that do not count. False if there is none to look for."""
        counting = [
            x
            for x in targets
            if x not in self._may_count and any(map(_has_counts, self._cores.get(x, ())))
        ]
        for target in counting:
            self._may_count[target] = False
            self._cores.pop(target, None)
        return bool(counting)

    def add_balances(self, target: Target) -> bool:
        """Adds the equations that count what a claim reads. False if there is no new one.

        A small instance can do without them, since its solver tries every case.
        """
        if isinstance(target, Clause):
            return False
        grammar, reads = self.pool.grammar, self.solvers[0].step.goals[target][1] - {INSTANCE}
        atoms = [x for x in grammar.balances.get((), ()) if x.reads & reads and is_counting(x)]
        equations = (Clause((), ((x, True),), x.cost) for x in atoms if x not in self._offered)
        new = [x for x in equations if not any(s.refute(x) for s in self.pool.samples)]
        self._offered.update(atoms)
        stated = {x.literals for x in self.list_needed()}
        new = [x for x in new if x.literals not in stated]
        self.clauses += new
        self._goals += new
        return bool(new)

    def involves_clauses(self, target: Target) -> bool:
        """Returns whether a target is a clause, or its proof uses one."""
        return isinstance(target, Clause) or bool(self._cores.get(target))

    def ban(self, clauses: Collection[Clause]) -> None:
        self.pool.banned.update(frozenset(x.literals) for x in clauses)
        self._drop(clauses)

    def _drop(self, false: Collection[Clause]) -> None:
        self.statistics.banned += len(false)
        self.clauses = [x for x in self.clauses if x not in false]
        self._goals = [x for x in self._goals if x not in false]
        self._cores = {x: core for x, core in self._cores.items() if set(core).isdisjoint(false)}

    def minimise(self) -> list[Clause]:
        """Returns the clauses of a finished proof, without those that it can do without."""
        limit = self.solvers[0].work + MINIMISING_WORK
        # Without these, another counterexample that is hard to find might go unnoticed.
        essential = set(self._goals).union(*(self._cores.get(x, ()) for x in self._rechecked))
        for clause in _costliest_first(x for x in self.list_needed() if x not in essential):
            cores = dict(self._cores)
            if self.solvers[0].work < limit and not self._prove_without(clause, essential):
                essential.add(clause)
                self._cores = cores
        return self.list_needed()

    def _prove_without(self, clause: Clause, essential: set[Target]) -> bool:
        """Clauses whose proofs then fail are left out as well, unless they are essential."""
        kept = [x for x in self.list_needed() if x != clause]
        while True:
            targets = *self._goals, *(x for x in self.list_needed() if x in kept)
            broken = next((x for x in targets if not set(self._cores[x]) <= set(kept)), None)
            if broken is None:
                return True
            if self._refute(broken, kept, kept):
                if broken in essential:
                    return False
                kept = [x for x in kept if x != broken]

    def _refute(
        self, target: Target, needed: list[Clause], given: list[Clause]
    ) -> Counterexample | None:
        """Returns a counterexample in spite of the given clauses, or else records a core.

        Proofs take longer than counterexamples. So the core is chosen anew until it excludes all
        of these, and only one proof is made in each instance.
        """
        known = self._known[target]
        if not self._may_count.get(target, True):
            given = list(filterfalse(_has_counts, given))
        sufficient: set[StepSolver] = set()  # where all clauses that were tried give a proof
        while True:
            options = [[x for x in given if not self._satisfies(k.before, x)] for k in known]
            if [] in options:
                return known[options.index([])]
            core = _choose_cover(options, set(needed))
            # Most routine facts are never needed, so each is tested in all samples only now.
            if false := [x for x in core if not self._is_plausible(x)]:
                self._drop(false)
                given = [x for x in given if x not in false]
                continue
            if not (solver := self._find_refuting(target, core)):
                self._cores[target] = core
                self._unfinished = []
                return None
            self._unfinished = core
            self._tried[target].update(core)
            tried = (x for x in given if x in self._tried[target])
            is_stuck = len(known) > MAX_SWAPS and solver not in sufficient
            if is_stuck and not solver.add_premises(tried):
                sufficient.add(solver)
            known.append(solver.read_counterexample(target))
            self._truths.update({(known[-1].before, x): True for x in core})

    def _find_refuting(self, target: Target, core: list[Clause]) -> StepSolver | None:
        # A larger instance that has had a counterexample is likely to have the next one too.
        for solver in dict.fromkeys([self._latest.get(target, self.solvers[0]), *self.solvers]):
            if solver.prove(target, core) is None:
                self._latest[target] = solver
                return solver
        if target in self._rechecked:
            solver, action = self._rechecked[target]
            if solver.can_break(target, core, action):
                return solver
        return None

    def _satisfies(self, state: Evaluator, clause: Clause) -> bool:
        if (state, clause) not in self._truths:
            self._truths[state, clause] = bool(state.satisfies(clause))
        return self._truths[state, clause]

    def _exclude(self, target: Target, found: Counterexample) -> None:
        max_cost = min(MAX_COST, self.effort.cost + CLAIM_COST)
        if isinstance(target, Clause):
            max_cost = min(max_cost, max(self.effort.cost, target.cost + 1))
        elif not self.failure:
            self.obstacle = Obstacle(self._latest[target].step, target, found)
        may_count = self._may_count.get(target, True)
        costs = Costs(
            target, found.related, self.pool.grammar.awaited, self.effort.presence, may_count
        )
        others = (x for x in self._known[target] if x is not found)
        similar = [x.before for x in others if x.action == found.action][-MAX_SIMILAR:]
        spare = next((x for x in self._spare if not found.before.satisfies(x)), None)
        clause = self.pool.find_excluding(found, similar, costs, spare.cost if spare else max_cost)
        if spare and not clause:
            self._spare.remove(clause := spare)
        if not clause or clause.cost > VARIANT_COST:
            clause = self._find_variant(found) or clause
        if clause in self.clauses:  # a partial phrase may have another value for the solver
            self.ban([clause])
        elif clause:
            self.statistics.variables = max(self.statistics.variables, len(clause.variables))
            self.statistics.literals = max(self.statistics.literals, len(clause.literals))
            self.clauses.append(clause)
            if (solver := self._latest[target]) not in self.solvers:
                self._latest[clause] = solver
        elif not may_count:
            self._may_count[target] = True
        elif isinstance(target, Clause):
            after = found.after()
            self.pool.admitted.append(after)
            self._drop([x for x in self.clauses if x == target or not after.satisfies(x)])
        else:
            self.failure = INEXPRESSIBLE
            self._goals.remove(target)  # the lemmas of the other claims are still of use
        self.statistics.atoms = max(self.statistics.atoms, self.pool.count_atoms())
        self.statistics.counterexamples += 1
        self._until_sampling -= 1
        if not self._until_sampling:
            self._sample()

    def _find_variant(self, found: Counterexample) -> Clause | None:
        """Returns an invariant about another variable that excludes a counterexample."""
        pool = self.pool

        def helps(clause: Clause) -> bool:
            return (
                clause not in self.clauses
                and frozenset(clause.literals) not in pool.banned
                and not found.before.satisfies(clause)
                and all(x.satisfies(clause) for x in pool.admitted)
                and not any(x.refute(clause) for x in pool.samples)
            )

        clauses = (Clause((), ((atom, True),), VARIANT_COST) for atom in pool.grammar.variants)
        return next(filter(helps, clauses), None)

    def _sample(self) -> None:
        for samples in islice(self._samples, 1):
            self.pool.samples.append(samples)
            self._drop(false := [x for x in self.clauses if samples.refute(x)])
            self._until_sampling = SAMPLING_INTERVAL // 2 if false else 2 * SAMPLING_INTERVAL


def _has_counts(clause: Clause) -> bool:
    return any(is_counting(atom) for atom, _ in clause.literals)


def _costliest_first(clauses: Iterable[Clause]) -> list[Clause]:
    return sorted(clauses, key=attrgetter("cost"), reverse=True)


def _choose_cover(options: list[list[Clause]], needed: set[Clause]) -> list[Clause]:
    """Returns a few clauses, with one of each list. Those that are needed anyway cost little."""

    def price(clause: Clause) -> int:
        return 1 if clause in needed else clause.cost + 1

    cover: list[Clause] = []
    while left := [x for x in options if set(x).isdisjoint(cover)]:
        counts = Counter(chain.from_iterable(left))
        shortest = min(left, key=len)
        cover.append(min(shortest, key=lambda x: price(x) / counts[x]))
    for clause in sorted(cover, key=price, reverse=True):
        if not any(map((set(cover) - {clause}).isdisjoint, options)):
            cover.remove(clause)
    return cover
