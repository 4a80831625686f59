"""Proves queries for any size by instantiating their quantifiers with terms they have (E-matching).

Queries about sequences are in no decidable fragment, and the solver's search for a model rarely
ends on them. So the formulas are turned into clauses with triggers (solving/clauses.py), and the
solver only matches these, to a limited depth. Its steps are limited instead of its time, so that
the load of the machine does not matter. This never refutes a query.

The unit of work is a `Case`, the verification condition (VC) of one path through an action, which
ends with the negated goal. The hypotheses in it are the lemmas and invariants. An `Attempt` says
which of them to use, and with how much effort (solving/hints.py). All paths share the axioms and
hypotheses, so these are translated only once.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import product
from math import inf
from random import Random
from typing import Any

import z3

from spectrace.core.interface.runtime import cap_timeout, perf_counter
from spectrace.proofs.smt.direct import assume, make_context
from spectrace.proofs.smt.timeouts import MIN_SHARE, check, count_resources
from spectrace.proofs.smt.unbounded.messages import MessageKind
from spectrace.proofs.smt.unbounded.paths import ActionPath
from spectrace.proofs.smt.unbounded.removal import Discarded
from spectrace.proofs.smt.unbounded.solving.clauses import (
    Clause,
    clauses_of,
    field_links,
    is_ground,
    mark_identities,
    mark_numbers,
    with_triggers,
)
from spectrace.proofs.smt.unbounded.solving.hints import QUICK, Attempt, Effort
from spectrace.proofs.smt.unbounded.terms.formula import Formula
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.theories.theory import Theory


class CaseMatcher:
    """Proves the VCs of one encoding, and remembers how.

    sizes: the equations that fix the sizes of one instance. The solver rewrites terms with them,
        which then match other triggers. So a VC is first tried without them, as for any size.
    whole_messages: the axioms for an effort that `fills_wildcards`.
    """

    def __init__(
        self,
        theory: Theory,
        net: Net,
        axioms: list[Any],
        hypotheses: Mapping[str, Formula],
        failing: list[ActionPath],
        sizes: list[Any],
        whole_messages: list[Any],
    ) -> None:
        self._sizes = sizes
        self._context = make_context()
        self._costly = theory.costly_axioms()
        self._whole_messages = whole_messages
        self.theory = theory
        self._hypotheses = set(hypotheses.values())
        positive = {name: formula.pos for name, formula in hypotheses.items()}
        self._clauses = _ClauseCache([*axioms, *message_axioms(theory, net)], positive)
        # The ids of the guards which say that there was no evaluation error so far.
        errors = [path.guards[-1].pos for path in failing if path.guards]
        self._checks = {error.arg(0).get_id() for error in errors if z3.is_not(error)}
        # For each attempt that has failed: its VC, and the time-out up to which it would again.
        self._failures: dict[object, tuple[list[Formula], float]] = {}
        self._saturated: set[object] = set()  # the attempts that have made all their instances
        self._proofs: dict[tuple[int, ...], tuple[list[Formula], list[Any]]] = {}

    def proves(
        self,
        case: list[Formula],
        attempts: list[Attempt],
        end: float | None,
        seconds: float | None = None,
        tries_sizes: bool = True,
    ) -> bool:
        """Does one of the attempts prove the VC? Raises TimeLimitExceeded at `end`.

        seconds: limits each attempt, besides its steps.
        """
        if _key(case) in self._proofs:
            return True
        own = self._own_formulas(case)
        variants = [own, [*own, *self._sizes]] if self._sizes and tries_sizes else [own]
        for formulas, attempt in product(variants, attempts):
            key = _key(case), attempt, len(formulas)
            if key in self._failures and self._failures[key][1] >= (seconds or inf):
                continue
            timeout = cap_timeout(end, seconds)
            further = self._whole_messages if attempt.effort.fills_wildcards else []
            costly = self._costly if attempt.effort.is_costly else []
            problem = self._clauses.problem([*formulas, *further, *costly], attempt)
            problem = self.theory.sums.limit_axioms(problem, attempt.effort.sums)
            context = self._context
            if attempt.seed:  # Z3 follows the ids of terms, which a new context gives in this order
                Random(attempt.seed).shuffle(problem)
                context = make_context()
            solver = _solver(problem, attempt.effort, context)
            solver.set("random_seed", attempt.seed)
            started = perf_counter()
            if check(solver, timeout, end=end, rlimit=attempt.effort.steps) == z3.unsat:
                self._proofs[_key(case)] = case, problem  # the VC keeps the ids in use
                return True
            has_all = len(formulas) == len(own) + len(self._sizes)
            if has_all and "incomplete" in solver.reason_unknown():
                self._saturated.add((_key(case), attempt._replace(seed=0)))
            is_final = perf_counter() - started < MIN_SHARE * (timeout or inf)
            if resources := count_resources(timeout):
                is_final = resources >= attempt.effort.steps
            self._failures[key] = case, inf if is_final else timeout or inf
        return False

    def may_succeed(self, case: list[Formula], attempt: Attempt) -> bool:
        """False if the attempt has failed, with any seed, before its steps ran out."""
        return (_key(case), attempt._replace(seed=0)) not in self._saturated

    def proof_of(self, case: list[Formula]) -> list[Any]:
        """The unsatisfiable formulas of a VC that is proved."""
        _, problem = self._proofs[_key(case)]
        return [formula for formula in problem if not z3.is_true(formula)]

    def problem(self, case: list[Formula], attempt: Attempt) -> list[Any]:
        """The formulas of an attempt."""
        formulas = self._clauses.problem(self._own_formulas(case), attempt)
        return [formula for formula in formulas if not z3.is_true(formula)]

    def _own_formulas(self, case: list[Formula]) -> list[Any]:
        """Returns the formulas that are particular to a VC, with their axioms.

        It leaves out the hypotheses, which an attempt selects. It also leaves out quantified
        conditions that there was no evaluation error so far, which rarely help.
        """

        def is_useful(guard: Formula) -> bool:
            is_check = guard.neg.get_id() in self._checks and not is_ground(guard.pos)
            return guard not in self._hypotheses and not is_check

        own = [formula.pos for formula in (*filter(is_useful, case[:-1]), *case[-1:])]
        return [*own, *self.theory.axioms(own)]


def _key(case: list[Formula]) -> tuple[int, ...]:
    return tuple(formula.pos.ast.value for formula in case)


def message_axioms(theory: Theory, net: Net) -> list[Any]:
    """What matching assumes about the messages that have a `discard` condition."""
    return [
        MessageKind(theory, x).are_well_typed(net).pos for x in Discarded(theory.model).handlers
    ]


class _ClauseCache:
    """Keeps the clauses of the axioms and hypotheses, which all VCs of a proof share."""

    def __init__(self, axioms: list[Any], hypotheses: Mapping[str, Any]) -> None:
        # By the id of a formula: the formula, which keeps the id in use, and its translation. The
        # shared axioms become true here, so that a VC which has them too does not repeat them.
        self._translated = {axiom.get_id(): (axiom, z3.BoolVal(True)) for axiom in axioms}
        self._axioms = [formula for axiom in axioms for formula in _translate_axiom(axiom)]
        self._axioms += field_links(list(hypotheses.values()))
        self._hypotheses = hypotheses
        self._clauses: dict[str, list[Any]] = {}

    def problem(self, formulas: list[Any], attempt: Attempt) -> list[Any]:
        """The formulas with the axioms and some hypotheses, all with triggers."""
        names = attempt.hypotheses
        for name in names:
            if name not in self._clauses:
                self._clauses[name] = self._essential(self._hypotheses[name])
        clauses = [clause for name in names for clause in self._clauses[name]]
        problem = [*self._axioms, *clauses, *self._translate(formulas)]
        if attempt.effort.marks_numbers:
            problem += mark_numbers(problem)
        return problem + mark_identities(problem) if attempt.effort.marks_all else problem

    def _essential(self, formula: Any) -> list[Any]:
        """The clauses of a hypothesis, without those that follow from the axioms or repeat."""
        solver = _solver(self._axioms, QUICK)
        kept: dict[int, tuple[Any, Clause]] = {}
        for clause in clauses_of(formula):
            shape = _with_numbered_variables(clause)
            if shape.get_id() in kept:
                continue
            solver.push()
            solver.add(z3.Not(clause.body))
            if check(solver, None) != z3.unsat:
                kept[shape.get_id()] = shape, clause
            solver.pop()
        return [clause.quantified() for _, clause in kept.values()]

    def _translate(self, formulas: list[Any]) -> Iterator[Any]:
        for f in formulas:
            if f.get_id() not in self._translated:
                self._translated[f.get_id()] = f, f if _has_triggers(f) else with_triggers(f)
            yield self._translated[f.get_id()][1]


def _has_triggers(f: Any) -> bool:
    return bool(z3.is_quantifier(f) and f.num_patterns())


def _translate_axiom(axiom: Any) -> list[Any]:
    return [axiom] if _has_triggers(axiom) else [c.quantified() for c in clauses_of(axiom)]


def _with_numbered_variables(clause: Clause) -> Any:
    """Returns a term that is the same for clauses which differ only in the names of variables."""
    numbered = [(x, z3.Const(f"variable {i}", x.sort())) for i, x in enumerate(clause.variables)]
    return z3.substitute(clause.body, *numbered)


def _solver(formulas: list[Any], effort: Effort, context: Any = None) -> z3.Solver:
    """Returns a solver that instantiates quantifiers only at their triggers, within the effort."""
    if effort.uses_models:
        solver = z3.Solver(ctx=context)
        assume(solver, formulas)
        return solver
    # A simple solver may keep the depth with which it was created, which is 10.
    solver = z3.Tactic("smt", context).solver() if effort.is_strict else z3.SimpleSolver(context)
    solver.set("auto_config", False, "mbqi", False, "rlimit", effort.steps)
    solver.set("qi.eager_threshold", float(effort.depth), "qi.lazy_threshold", float(effort.depth))
    solver.set("qi.max_multi_patterns", 1000)
    assume(solver, formulas)
    return solver
