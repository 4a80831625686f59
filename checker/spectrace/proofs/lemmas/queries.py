"""The solver's part of the lemma search: queries about one instance, with clauses as hypotheses.

The search looks for lemmas that make the invariants of a spec inductive. Its candidates are
*clauses*, quantified disjunctions, and it tests them on an *instance*, the spec at small sizes.
There a state is a row of Boolean variables, its *bits*. `Flags` is an array of such rows, with a
byte for each bit.

The search asks thousands of times whether a step can break a *target*, given some clauses. A target
is a clause, or a *goal*: all that the proof must show for one property. To let the solver keep what
it has learnt, each formula is added once, as `switch => formula`, and a query assumes the
*switches* that it needs. If there is no such step, the unsatisfiable core names the clauses that
the proof has used, and only those have to be proved in turn.

A *wish* is an assumption about one bit of the state, which is dropped if it conflicts. Wishes steer
the solver to random initial states, or to a counterexample that resembles an initial state.

Formulas come from the instance's `Template`, where they are about no particular state.
`template.at(formula, 0)` makes one speak of the state before the step, and 1 of that after it.
`template.row(n)` has the bits of that state, and `template.inside` says that a state is within the
instance's bound.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import chain

import numpy as np
import z3
from z3 import z3core

from spectrace.core.interface.runtime import seconds_left
from spectrace.proofs.lemmas.circuit import Flags
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.instances import SmallInstance
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.bits import all_of, is_true_in, negation
from spectrace.proofs.smt.cells import FACT
from spectrace.proofs.smt.cti import Cti, find_cti
from spectrace.proofs.smt.direct import CONTEXT, TRUE_ADDRESS, variable
from spectrace.proofs.smt.interrupts import run_solver
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.timeouts import NO_TIMEOUT, why_stopped

MAX_INITIAL_STATES = 48  # that are sampled

# What must be proved: a clause, or a goal, which is named by its key in `InstanceQueries.goals`.
Target = Clause | Query


class TooHard(Exception):
    """The solver has given up a query at the limit on conflicts."""

    def __init__(self, queries: InstanceQueries) -> None:
        super().__init__()
        self.queries = queries


@dataclass(frozen=True)
class Counterexample:
    """A step that refutes a target. Each array has one state."""

    before: Flags
    after: Flags


class InstanceQueries:
    """Incremental solvers for the initial states and for the steps of one instance.

    `_start` has the initial states. `_steps` has the steps from a state that is within the bound
    and satisfies the spec's own invariants and lemmas. `counterexample` and `name_action` read the
    model of the latest query of `_steps`, so no other query may come in between.

    settled: the goals that are known to need no clause.
    """

    def __init__(self, small: SmallInstance, settled: Container[Query] = ()) -> None:
        self.small = small
        # Each goal is a query without an action, such as `Query(PRESERVED, "Agreement")`, and maps
        # to the queries of that kind and property for all actions. Those about initial states are
        # left out, since no lemma helps there, and so are those whether an action is possible.
        self.goals: dict[Query, list[Query]] = {}
        induction = small.induction
        # With the empty set, no invariant is skipped for being implied by the others.
        for query in induction.plan.rest(frozenset()):
            is_about_step = query.kind not in (p.POSSIBLE, p.START, p.INITIALLY)
            goal = Query(query.kind, query.target)
            if is_about_step and goal not in settled and not induction.is_trivial(query):
                self.goals.setdefault(goal, []).append(query)

        template = small.template
        self._steps = induction.make_solver()
        self._steps.add(induction.hypothesis)
        self._start = z3.SolverFor("QF_FD")
        conditions = [template.is_state, template.is_initial, template.inside]
        self._start.add(template.at(all_of(conditions), 0))
        # The bits of the states before (0) and after (1) a step.
        self._declarations = [[bit.decl() for bit in template.row(n)] for n in (0, 1)]
        # The switches of `_assume` and of `_refute`.
        self._assumed: dict[Clause, z3.BoolRef] = {}
        self._refuted: dict[Target, z3.BoolRef] = {}
        self._switches = 0
        self._has_all_initial_states = False

    def limit_conflicts(self, conflicts: int) -> None:
        """Makes harder queries about steps raise TooHard."""
        self._steps.set("max_conflicts", conflicts)

    def sample_initial_states(self) -> Flags:
        """All initial states, or random ones if there are many."""
        bits = self.small.template.row(0)
        random = np.random.default_rng(0)
        states: list[Flags] = []
        # This switch excludes the states found so far. Later queries do not assume it, and so see
        # all initial states.
        is_new = self._switch(self._start, z3.BoolVal(True))
        # The wishes that have conflicted on their own, by their Z3 ids. They are not made again,
        # which saves many queries, as most bits are the same in all initial states.
        impossible: dict[int, z3.BoolRef] = {}
        while len(states) < MAX_INITIAL_STATES:
            wishes = []
            # Wishes begin only once there is more than one state. Their share of true bits is
            # random too.
            if len(states) > 1:
                wishes = _cube(bits, random.random(len(bits)) < random.random())
                wishes = [bit for bit in wishes if bit.get_id() not in impossible]
            # Drop half of the conflicting wishes until there is a new state, or no wish is left.
            while not (exists := self._check(self._start, [is_new, *wishes])) and wishes:
                conflict = [bit for bit in self._start.unsat_core() if not bit.eq(is_new)]
                if len(conflict) == 1:
                    # The term is kept, since Z3 would give the id of a freed term to another.
                    impossible[conflict[0].get_id()] = conflict[0]
                dropped = {bit.get_id() for bit in conflict[len(conflict) // 2 :]}
                # If the core has no wish, no new state is left at all, so all wishes are dropped.
                wishes = [bit for bit in wishes if dropped and bit.get_id() not in dropped]
            if not exists:
                self._has_all_initial_states = True
                break
            states.append(self._read_state(self._start.model(), 0))
            self._start.add(z3.Not(z3.And(is_new, *_cube(bits, states[-1][0]))))
        return np.concatenate([np.empty((0, len(bits)), np.uint8), *states])

    def refute_initially(self, clause: Clause) -> Flags | None:
        """An initial state in which a clause is false, given that it holds in the sampled ones."""
        if self._has_all_initial_states:
            return None
        violated = self.small.template.at(negation(self.small.encode_clause(clause)), 0)
        if self._check(self._start, [self._switch(self._start, violated)]):
            return self._read_state(self._start.model(), 0)
        return None

    def prove(self, target: Target, given: Iterable[Clause]) -> frozenset[Clause] | None:
        """Proves that no step breaks the target, and returns the given clauses that this has used.

        Returns None if there is a counterexample.
        """
        switches = {clause: self._assume(clause) for clause in given}
        if self._check(self._steps, [self._refute(target), *switches.values()]):
            return None
        # `ast.value` is the address of a term. Z3 shares equal terms, so it identifies the term.
        core = {switch.ast.value for switch in self._steps.unsat_core()}
        return frozenset(clause for clause, switch in switches.items() if switch.ast.value in core)

    def follows(self, clause: Clause, given: Iterable[Clause]) -> bool:
        """Is the clause true wherever the given ones and the invariants are?"""
        violated = self.small.template.at(negation(self.small.encode_clause(clause)), 0)
        switches = [self._switch(self._steps, violated), *map(self._assume, given)]
        return not self._check(self._steps, switches)

    def find_smallest(self, given: Iterable[Clause]) -> tuple[Cti, Flags] | None:
        """Returns a smallest counterexample to induction for the first goal that fails in spite of
        the clauses, and the bits of its first state. Returns None if none is found."""
        small = self.small
        holds = small.template.at(all_of(map(small.encode_clause, given)), 0)
        for query in chain.from_iterable(self.goals.values()):
            if cti := find_cti(small.induction, query, seconds_left(small.end), holds):
                return cti, small.to_bits(cti.trace.initial)
        return None

    def counterexample(self) -> Counterexample:
        """The counterexample that the last call of `prove` has found."""
        model = self._steps.model()
        return Counterexample(self._read_state(model, 0), self._read_state(model, 1))

    def simplify(self, target: Target, given: Iterable[Clause]) -> None:
        """After `prove` has failed, looks for a counterexample that is much like an initial state.

        It is left as the solver's model, for `counterexample` to read. One conflicting wish is
        dropped at a time. That ends, since the failed `prove` has shown that there is a model
        without wishes.
        """
        switches = [self._refute(target), *map(self._assume, given)]
        wishes = {bit.ast.value: bit for bit in self._like_initial}
        while not self._check(self._steps, [*switches, *wishes.values()]):
            conflict = {bit.ast.value for bit in self._steps.unsat_core()}
            del wishes[next(wish for wish in wishes if wish in conflict)]

    @cached_property
    def _like_initial(self) -> list[z3.BoolRef]:
        """The wishes for the bits of one initial state.

        A number or enum has a bit for each value, and only its true bit is wished for. A FACT is an
        independent bit, such as an element of a set, and is also wished to be false.
        """
        self._check(self._start, [])
        template = self.small.template
        (state,) = self._read_state(self._start.model(), 0)
        literals = zip(_cube(template.row(0), state), state, template.pre.kinds, strict=True)
        return [literal for literal, value, kind in literals if value or kind == FACT]

    def name_action(self, target: Target) -> str | None:
        """Returns the name of the action in the latest counterexample, if that has one."""
        model = self._steps.model()
        induction = self.small.induction
        if isinstance(target, Clause):
            action: int | None = induction.template.action_taken(model, 0)
        else:
            goals = self.goals[target]
            action = next(x for x in goals if is_true_in(model, induction.bare_condition(x))).action
        return None if action is None else induction.template.program.actions[action].name

    def _assume(self, clause: Clause) -> z3.BoolRef:
        """A switch for the clause in the state before the step."""
        if clause not in self._assumed:
            holds = self.small.template.at(self.small.encode_clause(clause), 0)
            self._assumed[clause] = self._switch(self._steps, holds)
        return self._assumed[clause]

    def _refute(self, target: Target) -> z3.BoolRef:
        """Returns a switch for a step that refutes the target.

        For a clause, the step leads from a state in which it holds to a state within the bound in
        which it does not. For a goal, it is a counterexample to one of the goal's queries.
        """
        if target not in self._refuted:
            template = self.small.template
            if isinstance(target, Clause):
                violated = all_of([template.inside, negation(self.small.encode_clause(target))])
                condition = z3.And(self._assume(target), template.at(violated, 1))
            else:
                condition = z3.Or(
                    [self.small.induction.bare_condition(q) for q in self.goals[target]]
                )
            self._refuted[target] = self._switch(self._steps, condition)
        return self._refuted[target]

    def _switch(self, solver: z3.Solver, condition: z3.BoolRef) -> z3.BoolRef:
        """A new variable that implies the condition."""
        self._switches += 1
        switch = variable(f"switch {self._switches}")
        solver.add(z3.Implies(switch, condition))
        return switch

    def _check(self, solver: z3.Solver, assumed: Sequence[z3.BoolRef]) -> bool:
        """Is there a model? Uses the C interface, as z3py's checks take longer than a query."""
        milliseconds = min(1 + int(1000 * seconds_left(self.small.end)), NO_TIMEOUT)
        terms = (z3.Ast * len(assumed))(*(term.ast for term in assumed))
        call = CONTEXT.ref(), solver.solver, len(terms), terms
        answer = run_solver(solver, milliseconds, lambda: z3core.Z3_solver_check_assumptions(*call))
        if answer == z3.Z3_L_UNDEF:
            raise TooHard(self) if "conflicts" in solver.reason_unknown() else why_stopped(solver)
        return bool(answer == z3.Z3_L_TRUE)

    def _read_state(self, model: z3.ModelRef, step: int) -> Flags:
        """The bits of a state. Those that the model leaves open are false."""
        context = CONTEXT.ref()
        values = (
            z3core.Z3_model_get_const_interp(context, model.model, declaration.ast)
            for declaration in self._declarations[step]
        )
        return np.array([[value.value == TRUE_ADDRESS for value in values]], np.uint8)


def _cube(bits: Sequence[z3.BoolRef], values: Iterable[object]) -> list[z3.BoolRef]:
    """The literals that give the bits these values."""
    return [bit if value else z3.Not(bit) for bit, value in zip(bits, values, strict=True)]
