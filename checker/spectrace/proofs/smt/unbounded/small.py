"""Speeds up a query for any size by asking it about a small instance first.

Queries about a finite instance are decided quickly, while first-order logic may not terminate. A
counterexample at a small size refutes the query. Otherwise usually few lemmas are needed, and with
only these the proof for any size is found quickly. Invariant: this never proves a query.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property

import z3

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import (
    Meter,
    TimeLimitExceeded,
    WorkLimitExceeded,
    cap_timeout,
    enforce_deadline,
    seconds_left,
)
from spectrace.core.interface.spec import Instance, TypeMismatch, bind, has_capacities, types
from spectrace.proofs import shares
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.induction import CAPACITY_ERRORS, Induction
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.timeouts import check, is_counting_work
from spectrace.proofs.smt.unbounded.paths import SymbolicStep
from spectrace.proofs.smt.unbounded.theories.defaults import tied_parameters

# largest sizes of sorts and of other parameters
MAX_SORT_SIZE = 3
MAX_PARAMETER = 2
ENCODING_TERMS = 400_000  # in place of a share of the time, where work is counted
SECONDS = 2.0  # for a query


@dataclass
class Small:
    """Answers the queries of a model for a small instance."""

    instance: Instance
    steps: list[SymbolicStep]  # of the encoding for any size
    weight: dict[str, int]  # for each lemma, how much it slows down a proof
    end: float | None = None  # the deadline (perf_counter)
    narrow: Callable[[Instance], Instance] | None = None  # gives an instance small capacities

    @cached_property
    def induction(self) -> Induction | None:
        """The encoding of the small instance; None if there is none, or it is too large."""
        model = self.instance.model
        # The proof assumes that these parameters have their defaults, so they get no other value.
        tied = tied_parameters(model)
        sizes = {name: v for name, v in self.instance.sizes.items() if name not in tied}
        sorts = {s: min(MAX_SORT_SIZE, sizes[s]) for s in model.sorts}
        integers = [n for n, d in model.params.items() if isinstance(d.type, types.Int)]
        free = [name for name in integers if name not in tied]
        numbers = dict.fromkeys(free, MAX_PARAMETER)
        # A sort of size 1 grows to 2: with one value, even a broken protocol has agreement.
        pairs = {name: 2 for name, size in sorts.items() if size == 1}
        # The first sizes that the spec accepts are taken, and in the end the given parameters.
        for params in (numbers | pairs, numbers, {})[0 if pairs else 1 :]:
            try:
                small = bind(model, self.instance.name, {**sizes, **sorts, **params})
                return encode_small(small, self.narrow)
            except BindError, TypeMismatch, types.Infinite, TooLarge:
                continue
        return None

    def encode_by(self, end: float | None) -> bool:
        """Returns whether it was encoded in time. A choice among subsets can take minutes."""
        with suppress(TimeLimitExceeded, WorkLimitExceeded), enforce_deadline(end):
            return self.induction is not None
        vars(self)["induction"] = None  # so that no later query tries again
        return False

    def _encode_in_time(self) -> bool:
        if is_counting_work():
            with Meter(ENCODING_TERMS).running():
                return self.encode_by(self.end)
        seconds_left(self.end)
        end = shares.SMALL_ENCODING.end_before(self.end)
        return "induction" in vars(self) or self.encode_by(end)

    def refutes(self, query: Query) -> bool:
        """Is there a counterexample at this size?"""
        if query.kind == p.START or not self._encode_in_time() or self.induction is None:
            return False
        small = translate_query(query, self.steps, self.induction.instance)
        timeout = cap_timeout(self.end, SECONDS)
        return small is not None and self.induction.ask(small, timeout).status == "refuted"

    def needed(self, query: Query) -> tuple[str, ...] | None:
        """The lemmas and invariants that the proof needs at this size; None if unknown."""
        return self.find_needed(query, self.induction, self.end) if self.induction else None

    def find_needed(
        self, query: Query, induction: Induction, end: float | None
    ) -> tuple[str, ...] | None:
        """Like `needed`, in any instance. Those with the greatest weight are left out first."""
        small = translate_query(query, self.steps, induction.instance)
        if small is None or query.kind not in (p.IMPLIED, p.PRESERVED, p.STEP, p.FAULT):
            return None
        hypotheses = query.given or (*induction.plan.lemmas, *induction.plan.invariants)
        solver = induction.make_solver()
        use = {n: z3.Bool(f"use {n}") for n in hypotheses}
        solver.add(induction.bare_condition(small))
        solver.add([z3.Implies(use[n], induction.holds(n)) for n in hypotheses])
        ordered = sorted(hypotheses, key=lambda n: -self.weight[n])
        return _minimal_core(solver, use, ordered, end)


def encode_small(instance: Instance, narrow: Callable[[Instance], Instance] | None) -> Induction:
    """Encodes a small instance, with short channels, and few values in messages."""
    has_open_fields = any(has_capacities(message.payload) for message in instance.messages.values())
    if narrow and (has_open_fields or instance.model.network.kind != "set"):
        instance = narrow(instance)
    return Induction(instance, deadlock=False, ignored=CAPACITY_ERRORS)


def translate_query(query: Query, steps: list[SymbolicStep], instance: Instance) -> Query | None:
    """A query about `steps`, for an instance, which numbers its faults differently.

    None if the instance does not have the query's fault.
    """
    if query.action is None or steps[query.action].kind == "action":
        return query
    names = [action.name for action in instance.actions]
    name = steps[query.action].name
    return replace(query, action=names.index(name)) if name in names else None


def _minimal_core(
    solver: z3.Solver, use: dict[str, z3.BoolRef], names: list[str], end: float | None
) -> tuple[str, ...] | None:
    """A minimal unsat core among `names`; None if the solver does not answer unsat."""

    def suffice(some: list[str]) -> bool:
        assumed = (use[name] for name in some)
        return bool(check(solver, cap_timeout(end, SECONDS), *assumed, end=end) == z3.unsat)

    if not suffice(names):
        return None
    kept = names
    for n in names:
        if n not in kept:
            continue
        fewer = [m for m in kept if m != n]
        if suffice(fewer):
            core = {x.decl().name() for x in solver.unsat_core()}
            kept = [m for m in fewer if use[m].decl().name() in core]
    return tuple(kept)
