"""Proves by k-induction that the properties hold in one instance, which is a spec with fixed sizes.

plan.py lists the queries, such as "this action makes that lemma false". Here each becomes a Boolean
term over a path of k + 1 states, and is proved if no path satisfies it. All lemmas and invariants
hold in the first k states, which differ from each other. A query is about the last of them, or the
step from it. One incremental solver answers all queries.

The terms come from a `Template`: `t.at(x, i)` is the term x in state or step i of the path, and
`t.inside` says that a state is within the `bound` of the instance.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from itertools import combinations

import z3

from spectrace.core.interface.runtime import perf_counter
from spectrace.core.interface.spec import Instance, ir, lower
from spectrace.proofs.smt import direct
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, negation, same, term
from spectrace.proofs.smt.initial import check_initial_values
from spectrace.proofs.smt.plan import Answered, ProofPlan, Query
from spectrace.proofs.smt.rules import FaultRule, initial_faults
from spectrace.proofs.smt.template import Template
from spectrace.proofs.smt.timeouts import check, status_of

# A proof for any size has no capacities, not even that of the network.
CAPACITY_ERRORS = (ir.ErrorKind.OVERFLOW, ir.ErrorKind.NETWORK_FULL)


class Induction:
    """The induction queries about one instance.

    k: the induction depth (1: plain induction).
    deadlock: whether to check for deadlocks.
    ignored: the errors that are assumed not to happen; by default, that an inferred capacity is
        exceeded.
    """

    def __init__(
        self,
        instance: Instance,
        k: int = 1,
        deadlock: bool = True,
        ignored: tuple[ir.ErrorKind, ...] = (ir.ErrorKind.OVERFLOW,),
    ) -> None:
        self.instance = instance
        self.k = k
        self.ignored = ignored
        self.template = Template(lower(instance))
        self.plan: ProofPlan = p.make_plan(self.template.program, deadlock)
        t = self.template
        self._bad: dict[str, Bit] = {}
        for b in (*t.bad_states, *t.bad_steps):
            if b.property is not None:
                self._bad[b.property] = any_of([self._bad.get(b.property, False), b.when])
        self._solver: z3.Solver | None = None
        self._query_count = 0

    # conditions

    def bad(self, name: str) -> Bit:
        """Returns the condition that a property is false, or has an evaluation error."""
        return self._bad.get(name, False)

    def good(self, names: tuple[str, ...]) -> Bit:
        return all_of(negation(self.bad(n)) for n in names)

    def holds(self, name: str) -> z3.BoolRef:
        """Returns the condition that a lemma or invariant holds in the first state."""
        return self.template.at(self.good((name,)), 0)

    def bare_condition(self, q: Query) -> z3.BoolRef:
        """Like `condition` for k = 1, but without the lemmas and invariants as hypotheses."""
        t = self.template
        return self._condition(replace(q, given=()), t.at(t.inside, 0))

    def condition(self, q: Query) -> z3.BoolRef:
        """The condition that must be unsatisfiable."""
        return self._condition(q, self.hypothesis)

    def _condition(self, q: Query, hypothesis: z3.BoolRef) -> z3.BoolRef:
        t = self.template
        last = self.k - 1
        match q.kind:
            case p.START:
                return term(any_of(path.guard for path in initial_faults(t.program)))
            case p.INITIALLY:
                return z3.And(t.at(t.is_initial, 0), t.at(t.inside, 0), t.at(self._violation(q), 0))
            case p.IMPLIED:
                return z3.And(
                    t.at(self.good(q.given), 0), t.at(t.inside, 0), t.at(self._violation(q), 0)
                )
            case p.PRESERVED:
                after = z3.And(t.at(t.inside, self.k), t.at(self._violation(q), self.k))
                return z3.And(hypothesis, self._takes(q), after)
            case p.STEP:
                return z3.And(hypothesis, self._takes(q), t.at(self._violation(q), last))
            case p.FAULT:
                return z3.And(hypothesis, t.at(any_of(f.guard for f in self.faults(q)), last))
            case p.DEFINED:
                return z3.And(hypothesis, t.at(self._violation(q), last))
            case p.DEADLOCK:
                return z3.And(hypothesis, t.at(t.stuck, last))
            case p.POSSIBLE:
                guards = any_of(r.guard for r in t.rules if r.action == q.action)
                return z3.And(
                    t.at(t.inside, 0),
                    t.at(self.good((*self.plan.lemmas, *self.plan.invariants)), 0),
                    t.at(guards, 0),
                )
        raise AssertionError(q)

    def _violation(self, q: Query) -> Bit:
        """Returns the condition that the query's property fails, in one state or step."""
        assert q.target is not None
        if q.kind == p.DEFINED:
            return any_of(b.when for b in self.template.bad_states if b.property == q.target)
        return self.bad(q.target)

    @cached_property
    def hypothesis(self) -> z3.BoolRef:
        """The induction hypothesis: k distinct states that satisfy the bound and all properties."""
        t = self.template
        good = both(t.inside, self.good((*self.plan.lemmas, *self.plan.invariants)))
        moved = [t.at(t.moves, i) for i in range(self.k - 1)]
        # symmetry breaking: the slots of the first state are sorted
        ordered = [t.at(all_of(t.pre.order), 0)]
        return z3.And(
            ordered + [t.at(good, i) for i in range(self.k)] + moved + list(self._distinct_states())
        )

    def _distinct_states(self) -> Iterator[z3.BoolRef]:
        for i, j in combinations(range(self.k), 2):
            pairs = zip(self.template.row(i), self.template.row(j), strict=True)
            yield term(any_of(negation(same(a, b)) for a, b in pairs))

    def _takes(self, q: Query) -> z3.BoolRef:
        assert q.action is not None
        return self.template.at(self.template.action(q.action), self.k - 1)

    @cached_property
    def background(self) -> list[z3.BoolRef]:
        """What all queries assume: that the path has valid states, and steps between them."""
        t = self.template
        relation = [term(b) for b in t.relation]
        steps = direct.connect(z3.Z3_mk_and, relation)
        return [t.at(t.is_state, 0), *(t.at(steps, i) for i in range(self.k))]

    def faults(self, q: Query) -> list[FaultRule]:
        """The paths on which the query's action has an evaluation error."""
        faults = self.template.faults
        return [x for x in faults if x.action == q.action and x.site.kind not in self.ignored]

    def is_trivial(self, q: Query) -> bool:
        """Is the query proved without the solver?"""
        if q.kind == p.FAULT:
            return not self.faults(q)
        return (
            q.kind in (p.INITIALLY, p.IMPLIED, p.PRESERVED, p.STEP) and self._violation(q) is False
        )

    # answers

    def may_start(self, timeout: float) -> bool:
        """False if the solver proves that there is no initial state."""
        has_choices = any(var.choice for var in self.instance.vars.values())
        return not has_choices or self._may_start(True, timeout)

    def may_start_in_bound(self, timeout: float | None) -> bool:
        """False if the solver proves that no initial state is within the bound."""
        return self.template.inside is True or self._may_start(self.template.inside, timeout)

    def _may_start(self, condition: Bit, timeout: float | None) -> bool:
        t = self.template
        solver = z3.SolverFor("QF_FD")
        solver.add(t.at(all_of([t.is_state, t.is_initial, condition]), 0))
        return bool(check(solver, timeout or None) != z3.unsat)

    def excludes_overflow(self, timeout: float | None = None) -> bool:
        """Whether the lemmas and invariants imply that no step exceeds an inferred capacity."""
        t = self.template
        overflows = any_of(f.guard for f in t.faults if f.site.kind is ir.ErrorKind.OVERFLOW)
        overflows_at_end = t.at(overflows, self.k - 1)
        solver = self.make_solver()
        solver.add(self.hypothesis, overflows_at_end)
        return bool(check(solver, timeout or None) == z3.unsat)

    def make_solver(self) -> z3.Solver:
        solver = z3.SolverFor("QF_FD")
        solver.add(self.background)
        return solver

    def ask(self, q: Query, timeout: float | None = None) -> Answered:
        """Answers one query, within `timeout` seconds. Raises BindError if START is refuted."""
        started = perf_counter()
        # without the background, which assumes that there is an initial state
        if q.kind == p.START:
            defined = check_initial_values(self.template.program, timeout)
            return Answered(q, "proved" if defined else "unknown", perf_counter() - started)
        if self.is_trivial(q):
            return Answered(q, "proved", 0.0)
        self._solver = self._solver or self.make_solver()
        self._query_count += 1
        name = z3.Bool(f"ask {self._query_count}")
        self._solver.add(z3.Implies(name, self.condition(q)))
        answer = check(self._solver, timeout or None, name)
        self._solver.add(z3.Not(name))
        return Answered(q, status_of(answer), perf_counter() - started)
