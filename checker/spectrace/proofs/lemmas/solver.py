"""Asks the SAT solver whether a step of one small instance can break a claim or a clause.

Each formula is encoded once, behind an activation literal (`switch`) that implies it. A query
assumes some of these literals, so the solver keeps what it has learned. To ask whether A and B
preserve Mutex, it assumes "A before", "B before" and "Mutex fails after".
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from functools import cache, cached_property, partial
from itertools import count
from typing import NamedTuple

import z3

from spectrace.core.interface.errors import SpecErrors
from spectrace.core.interface.runtime import seconds_left
from spectrace.core.interface.spec import DomainTooLarge
from spectrace.proofs.lemmas.causes import CauseFinder, Relevance, read_core
from spectrace.proofs.lemmas.phrases import UNBINDABLE
from spectrace.proofs.lemmas.steps import Step
from spectrace.proofs.lemmas.terms import Clause, Evaluator
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.bits import Bit, all_of, any_of, either, is_true_in, negation, term
from spectrace.proofs.smt.interrupts import read_resources, run_solver
from spectrace.proofs.smt.terms import TooLarge, at_most
from spectrace.proofs.smt.timeouts import NO_TIMEOUT, why_stopped
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

PATIENCE = 10  # times the usual conflicts, once the prover has left a query open
SHRINKING_CONFLICTS = 200  # for each try at a smaller counterexample, which is only a luxury
FEW_ITEMS = 9  # messages and elements; two quorums of three with their proposals need no more

UNSUPPORTED = (TooLarge, DomainTooLarge, NotEncodable, SpecErrors, *UNBINDABLE)

Target = Clause | str  # a text is a key of `Step.goals`


class Counterexample(NamedTuple):
    before: Evaluator
    after: Callable[[], Evaluator]
    relevance: Callable[[], Evaluator]
    action: str
    related: set[str]  # the entries that the step and its target read


class Unrepresentable(TooLarge):
    """A solver cannot encode this clause, so the search has to do without it."""

    def __init__(self, clause: Clause) -> None:
        super().__init__("a candidate for a lemma")
        self.clause = clause


def _encode_clause(state: Evaluator, clause: Clause) -> Bit:
    try:
        return state.satisfies(clause)
    except UNSUPPORTED as error:
        raise Unrepresentable(clause) from error


class StepSolver:
    """Counterexamples are found much sooner than proofs, and no proof here has to be trusted.

    So a query that is open after so many `conflicts` counts as proved.
    """

    def __init__(self, step: Step, conflicts: int, end: float) -> None:
        self.step = step
        self.end = end
        self.conflicts = conflicts
        self._shared = self._solver = self._make_solver(conflicts)
        self._causes = CauseFinder(step)
        self._names = count()
        self._before = cache(partial(_encode_clause, step.before))
        self._failure = cache(self._encode_failure)
        self._assume = cache(lambda clause: self._switch(self._before(clause)))
        self._refute = cache(lambda target: self._switch(self._encode_query(target)))
        self._absent = [term(negation(x)) for x in step.list_items()]
        self._assumed: list[z3.BoolRef] = []
        self._conflict: set[int] = set()

    @property
    def work(self) -> int:
        """That of all solvers so far."""
        return read_resources(self._shared)

    def prove(self, target: Target, given: Collection[Clause]) -> list[Clause] | None:
        """Returns the given clauses that the proof has used; None if there is a counterexample."""
        self._solver = self._shared
        self._assumed = [self._refute(target), *map(self._assume, given)]
        if self._check(self._assumed):
            return None
        return [x for x in given if self._assume(x).ast.value in self._conflict]

    def can_break(self, target: Target, given: Collection[Clause], action: str) -> bool:
        """Looks harder for a counterexample by one action, with a solver that has nothing else."""
        self._solver = self._make_solver(self.conflicts * PATIENCE)
        self._assumed = []
        chosen = [x for name, x, _ in self.step.actions if name == action] or [True]
        formulas = any_of(chosen), self._encode_query(target), *map(self._before, given)
        direct.assume(self._solver, map(term, formulas))
        return self._check([])

    def add_premises(self, clauses: Iterable[Clause]) -> bool:
        """Makes the latest counterexample satisfy further clauses, if it can."""
        if self._solver is not self._shared:
            return False
        assumed = [*self._assumed, *map(self._assume, clauses)]
        if is_possible := self._check(assumed):
            self._assumed = assumed
        return is_possible

    def read_counterexample(self, target: Target) -> Counterexample:
        """Returns one with few messages and elements, since each invites an unrelated clause."""
        self._solver.set(max_conflicts=SHRINKING_CONFLICTS)
        if sum(not is_true_in(self._model, x) for x in self._absent) > FEW_ITEMS:
            self._check([*self._assumed, self._has_few_items])
        # Those that this counterexample does without stay out, so few are left to try.
        wishes = {x.ast.value: x for x in self._absent}
        extra = [key for key, x in wishes.items() if not is_true_in(self._model, x)]
        while extra and not self._check([*self._assumed, *wishes.values()]):
            extra.remove(needed := max(extra, key=self._conflict.__contains__))
            del wishes[needed]
        self._solver.set(max_conflicts=self.conflicts)
        step, model = self.step, self._model
        action, related = next(
            (name, reads) for name, x, reads in step.actions if is_true_in(model, x)
        )
        related = related | (target.reads if isinstance(target, Clause) else step.goals[target][1])
        before = step.before.decode(model)

        def find_relevance() -> Relevance:
            return Relevance(before, self._causes.find(model, self._failure(target)))

        after = partial(step.after.decode, model)
        return Counterexample(before, after, find_relevance, action, related)

    @cached_property
    def _has_few_items(self) -> z3.BoolRef:
        return term(at_most(FEW_ITEMS, self.step.list_items()))

    def _make_solver(self, conflicts: int) -> z3.Solver:
        solver = z3.SimpleSolver()
        solver.set(relevancy=0, max_conflicts=conflicts)
        direct.assume(solver, map(term, self.step.typing + self.step.facts))
        return solver

    def _encode_failure(self, target: Target) -> Bit:
        if isinstance(target, str):
            return self.step.goals[target][0]
        return all_of([self.step.moves, negation(_encode_clause(self.step.after, target))])

    def _encode_query(self, target: Target) -> Bit:
        if isinstance(target, str):
            return self._failure(target)
        changes = any_of(x for x, written in self.step.writes if written & target.reads)
        return all_of([changes, self._before(target), self._failure(target)])

    def _switch(self, condition: Bit) -> z3.BoolRef:
        switch = direct.variable(f"switch {next(self._names)}")
        direct.assume(self._solver, [term(either(negation(switch), condition))])
        return switch

    def _check(self, assumed: list[z3.BoolRef]) -> bool:
        solver = self._solver
        milliseconds = min(1 + int(1000 * seconds_left(self.end)), NO_TIMEOUT)
        terms = (z3.Ast * len(assumed))(*(x.ast for x in assumed))
        call = direct.C_CONTEXT, solver.solver, len(terms), terms
        answer = run_solver(solver, milliseconds, lambda: z3.Z3_solver_check_assumptions(*call))
        if answer == z3.Z3_L_TRUE:
            self._model = solver.model()
            return True
        if answer == z3.Z3_L_UNDEF and "conflicts" not in solver.reason_unknown():
            raise why_stopped(solver)
        self._conflict = read_core(solver) if answer == z3.Z3_L_FALSE else set()
        return False
