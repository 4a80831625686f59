"""Queries about one instance, with clauses as hypotheses, answered by one incremental solver."""

from __future__ import annotations

import time
from functools import cached_property
from itertools import product

import z3

from spectrace.base.deadline import TimeLimitExceeded
from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.values import Value
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.bits import Bit, all_of, any_of, negation
from spectrace.engines.smt.expr import FiniteExpressions
from spectrace.engines.smt.induction import Induction
from spectrace.engines.smt.plan import Query
from spectrace.proving.lemmas.atoms import Atoms, Clause
from spectrace.proving.lemmas.backward import QueryKey, Target, UnsatCores, query_key
from spectrace.proving.lemmas.samples import AtomEvaluator, Bits, Tables

MAX_STATES = 6  # counterexamples to one query that are considered together


class InstanceQueries:
    """An oracle (backward.py) for one instance."""

    def __init__(
        self,
        instance: Instance,
        vocabulary: Atoms,
        evaluator: AtomEvaluator,
        deadlock: bool,
        end: float,
        full: bool = True,
    ) -> None:
        self.vocabulary = vocabulary
        self.evaluator = evaluator
        self.end = end
        self.induction = Induction(instance, 1, deadlock, full)
        self.actions = {n: i for i, n in enumerate(p.distinct(instance.actions))}
        self._here = FiniteExpressions(self.induction.template.pre.state)
        self._atoms: dict[tuple[int, tuple[Value, ...]], Bit] = {}
        self._clause_literals: dict[Clause, z3.BoolRef] = {}
        self._goal_literals: dict[tuple[Target, str], z3.BoolRef] = {}
        self._states: list[State] = []
        self._last: tuple[Target, str] | None = None

    def goals(self) -> list[Query]:
        rest = self.induction.plan.rest(frozenset())
        return [
            q
            for q in rest
            if q.kind not in (p.POSSIBLE, p.START, p.INITIALLY) and not self.induction.trivial(q)
        ]

    def parts(self, target: Target) -> list[str]:
        return [""] if target.query else list(self.actions)

    def key(self, target: Target, part: str) -> QueryKey:
        return query_key(target, part, list(self.actions))

    def ask(self, target: Target, part: str, given: list[Clause]) -> frozenset[Clause] | None:
        left = self.end - time.perf_counter()
        if left <= 0:
            raise TimeLimitExceeded
        self._solver.set("timeout", max(1, int(1000 * left)))
        names = {self._clause_literal(clause).get_id(): clause for clause in given}
        answer = self._solver.check(
            self._goal(target, part), *(self._clause_literal(clause) for clause in given)
        )
        if answer == z3.unknown:
            if "keyboard" in self._solver.reason_unknown():
                raise KeyboardInterrupt
            raise TimeLimitExceeded
        if answer == z3.sat:
            state = self.induction.template.state(self._solver.model(), 0)
            earlier = self._states if self._last == (target, part) else []
            self._states = [state, *earlier][:MAX_STATES]
            self._last = target, part
            return None
        core = {x.get_id() for x in self._solver.unsat_core()}
        return frozenset(clause for i, clause in names.items() if i in core)

    def implied(self, clauses: list[Clause]) -> UnsatCores:
        """The invariants that follow from these clauses and each other, with their unsat cores."""
        cores: UnsatCores = {}
        for name in self.induction.plan.invariants:
            implied_so_far = frozenset(invariant or "" for _, invariant, _, _ in cores)
            target = Target(query=self.induction.plan.implied(name, implied_so_far))
            core = self.ask(target, "", clauses)
            if core is not None:
                cores[self.key(target, "")] = self._minimal_core(target, core)
        return cores

    def _minimal_core(self, target: Target, core: frozenset[Clause]) -> frozenset[Clause]:
        """A minimal subset of the clauses that suffices."""
        for clause in sorted(core, key=lambda clause: clause.key):
            fewer = (
                self.ask(target, "", [x for x in core if x != clause]) if clause in core else None
            )
            core = core if fewer is None else fewer
        return core

    def counterexamples(self) -> tuple[Tables, list[Bits]]:
        return self.evaluator, self.evaluator.tables(self._states)

    # the solver

    @cached_property
    def _solver(self) -> z3.Solver:
        return self.induction.fresh()

    def _clause_literal(self, clause: Clause) -> z3.BoolRef:
        """An assumption literal that implies the clause in the pre-state."""
        if clause not in self._clause_literals:
            self._clause_literals[clause] = z3.Bool(f"clause {len(self._clause_literals)}")
            self._solver.add(
                z3.Implies(
                    self._clause_literals[clause], self.induction.template.at(self.bit(clause), 0)
                )
            )
        return self._clause_literals[clause]

    def _goal(self, target: Target, part: str) -> z3.BoolRef:
        """An assumption literal that implies the negation of the goal."""
        if (target, part) not in self._goal_literals:
            name = self._goal_literals[target, part] = z3.Bool(f"goal {len(self._goal_literals)}")
            violation = (
                self.induction.condition(target.query)
                if target.query
                else self._violation(target, part)
            )
            self._solver.add(z3.Implies(name, violation))
        return self._goal_literals[target, part]

    def _violation(self, target: Target, action: str) -> z3.BoolRef:
        """The action makes the clause false."""
        assert target.clause
        template = self.induction.template
        bit = self.bit(target.clause)
        step = Query(p.PRESERVED, None, self.actions[action])
        after = z3.And(template.at(template.inside, 1), template.at(negation(bit), 1))
        return z3.And(
            self.induction.hypothesis(), template.at(bit, 0), self.induction.takes(step), after
        )

    def bit(self, clause: Clause) -> Bit:
        """The clause as a term over the pre-state."""
        domains = self.evaluator.domains_of(clause.types)
        return all_of(
            any_of(
                self._literal(a, tuple(xs[v] for v in vs), sign) for a, vs, sign in clause.literals
            )
            for xs in product(*domains)
        )

    def _literal(self, a: int, xs: tuple[Value, ...], sign: bool) -> Bit:
        if (a, xs) not in self._atoms:
            e = self.evaluator.exprs[a]
            types = self.evaluator.types[a]
            assert e is not None
            env = {
                n: self._here.constant(t, x) for (n, t), x in zip(types.items(), xs, strict=True)
            }
            self._atoms[a, xs] = self._here.value(self.evaluator.low.total(e), env)
        bit = self._atoms[a, xs]
        return bit if sign else negation(bit)
