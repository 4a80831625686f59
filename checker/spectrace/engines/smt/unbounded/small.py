"""Speeds up a query for any size by asking it about a small instance first.

Queries about a finite instance are decided quickly, while first-order logic may not terminate. A
counterexample at a small size refutes the query. Otherwise usually few lemmas are needed, and with
only these the proof for any size is found quickly. Invariant: this never proves a query.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property

import z3

from spectrace.base.deadline import cap_timeout
from spectrace.base.errors import BindError
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.induction import Induction
from spectrace.engines.smt.plan import Query
from spectrace.engines.smt.terms import TooLarge
from spectrace.engines.smt.unbounded.theories.defaults import tied_parameters
from spectrace.spec.instantiate.bind import bind
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.subtyping import TypeMismatch
from spectrace.spec.typed.types import Infinite, Int

# largest sizes of sorts and of other parameters
MAX_SORT_SIZE = 3
MAX_PARAMETER = 2
SECONDS = 2.0  # for a query


@dataclass
class Small:
    """Answers the queries of a model for a small instance."""

    instance: Instance
    names: list[str]  # names[i]: the name of step i of the encoding for any size
    weight: dict[str, int]  # for each lemma, how much it slows down a proof
    end: float | None = None  # the deadline (time.perf_counter)

    @cached_property
    def induction(self) -> Induction | None:
        """The encoding of the small instance; None if there is none, or it is too large."""
        model = self.instance.model
        tied = tied_parameters(model)
        sizes = {name: v for name, v in self.instance.sizes.items() if name not in tied}
        sorts = {s: min(MAX_SORT_SIZE, sizes[s]) for s in model.sorts}
        free = [n for n, d in model.params.items() if isinstance(d.type, Int) and n not in tied]
        numbers = dict.fromkeys(free, MAX_PARAMETER)
        for params in (numbers, {}):
            try:
                small = bind(model, self.instance.name, {**sizes, **sorts, **params})
                return Induction(small, deadlock=False, full=False)
            except (BindError, TypeMismatch, Infinite, TooLarge):
                continue
        return None

    def translate(self, query: Query) -> Query | None:
        """The same query for the small instance, which numbers its faults differently.

        None if the instance does not have the query's fault.
        """
        if self.induction is None or query.action is None:
            return query
        if query.action < len(self.instance.model.actions):
            return query
        for i, action in enumerate(self.induction.instance.actions):
            if action.name == self.names[query.action]:
                return replace(query, action=i)
        return None

    def refutes(self, query: Query) -> bool:
        """Is there a counterexample at this size?"""
        small = self.translate(query)
        if query.kind == p.START or self.induction is None or small is None:
            return False
        return self.induction.ask(small, cap_timeout(self.end, SECONDS)).status == "refuted"

    def needed(self, query: Query) -> tuple[str, ...] | None:
        """The lemmas and invariants that the proof needs at this size; None if unknown.

        Those with the greatest weight are the first to be left out.
        """
        small = self.translate(query)
        uses_lemmas = query.kind in (p.IMPLIED, p.PRESERVED, p.STEP, p.FAULT)
        if self.induction is None or small is None or not uses_lemmas:
            return None
        hypotheses = query.given or (*self.induction.plan.lemmas, *self.induction.plan.invariants)
        solver = self.induction.fresh()
        use = {n: z3.Bool(f"use {n}") for n in hypotheses}
        solver.set("timeout", int((cap_timeout(self.end, SECONDS) or SECONDS) * 1000))
        solver.add(self.induction.bare(small))
        solver.add([z3.Implies(use[n], self.induction.holds(n)) for n in hypotheses])
        return _minimal_core(solver, use, sorted(hypotheses, key=lambda n: -self.weight[n]))


def _minimal_core(
    solver: z3.Solver, use: dict[str, z3.BoolRef], names: list[str]
) -> tuple[str, ...] | None:
    """A minimal unsat core among `names`; None if the solver does not answer unsat."""
    if solver.check([use[n] for n in names]) != z3.unsat:
        return None
    kept = names
    for n in names:
        if n not in kept:
            continue
        fewer = [m for m in kept if m != n]
        if solver.check([use[m] for m in fewer]) == z3.unsat:
            core = {x.decl().name() for x in solver.unsat_core()}
            kept = [m for m in fewer if use[m].decl().name() in core]
    return tuple(kept)
