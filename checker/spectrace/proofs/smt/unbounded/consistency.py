"""Audits a proof for any size: does its encoding allow the real steps of a small instance?

A proof says nothing about what its axioms exclude, and contradictory axioms would prove anything.
So for a step that the interpreter has taken, the solver is asked whether these hold together:

- the axioms and the induction hypothesis, exactly as in the proof's own queries
- the sizes of the instance, and the states before and after the step (concrete.py)
- the conditions of some *path*, which is one way through the step's action

An initial state is checked likewise. `sat` is the good answer, and `unsat` raises `Excluded`. A
solver rarely finds a model of quantified axioms, so quantifiers are first replaced by their
instances at a few values (solving/expansion.py). That only weakens the formulas, so it can miss a
contradiction, but not invent one.

The *encoding* (encoding.py) is the proof's translation of the spec into Z3 formulas. Its `state`
and `net` are the symbols of an arbitrary state and its network, and `good` is the induction
hypothesis, by the name of each lemma and invariant. A path has its conditions, `guards`, and its
final `state` and `net`, as terms over those symbols. `formula.pos` is the Z3 term by which a
formula is asserted. An `Instance` is the spec with finite sizes, whereas MAX_INSTANCES and `limit`
count instances of quantifiers.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import cached_property
from itertools import islice, product
from typing import Any

import z3

from spectrace.core.interface.runtime import Meter, cap_timeout
from spectrace.core.interface.search import Step, Trace
from spectrace.core.interface.spec import Instance, State
from spectrace.proofs.smt.direct import assume
from spectrace.proofs.smt.timeouts import check
from spectrace.proofs.smt.unbounded.concrete import Concrete
from spectrace.proofs.smt.unbounded.encoding import Encoding
from spectrace.proofs.smt.unbounded.matching import message_axioms
from spectrace.proofs.smt.unbounded.paths import ActionPath
from spectrace.proofs.smt.unbounded.solving.expansion import MAX_INSTANCES, Domain, Expander
from spectrace.proofs.smt.unbounded.terms.formula import Formula, symbols

# The solver's work is limited instead of its time, so that every run checks the same steps.
RESOURCES = 1_000_000  # Z3's `rlimit` for one question
RESOURCES_PER_UNIT = 2  # so many are one unit of the `Meter`, which counts the whole audit's work
FEW_INSTANCES = 16  # the limit for each axiom and lemma, after the solver has given up on more
MAX_TERMS = 5  # the terms at which a quantifier over collections is instantiated


class Excluded(Exception):
    """The encoding contradicts the end of a real trace. The text says which part of it does."""

    def __init__(self, text: str, instance: Instance, trace: Trace) -> None:
        super().__init__(text)
        self.instance = instance
        self.trace = trace


class ProofAxioms:
    """The axioms of all queries of a proof.

    general: those that are true in every state, and so are asserted for every question. `of_path`
    gives the others.
    symbols: the functions and constants in the proof's formulas, the constants first.
    """

    def __init__(self, encoding: Encoding) -> None:
        self.encoding = encoding
        theory = encoding.theory
        # `rest(frozenset())` lists the queries, with no invariant skipped as implied by others.
        # Each has *cases*, lists of formulas that the proof shows to be unsatisfiable. Cases share
        # formulas, so these are taken once each, by `id`.
        cases = [case for q in encoding.plan.rest(frozenset()) for case in encoding.cases(q)]
        hypotheses = [formula.pos for formula in encoding.good.values()]
        formulas = [*hypotheses, *{id(f): f.pos for case in cases for f in case}.values()]

        # A recursive definition is also unfolded in the state at the end of a path, which need not
        # be well-typed unless that path is taken. `_of_paths` has the Z3 ids of these axioms. All
        # others are true in every state. `background` gives the axioms that some formulas need.
        self._of_paths = theory.definitions.recursive_axiom_ids()
        if self._of_paths:
            self._of_paths -= {axiom.get_id() for axiom in encoding.background(hypotheses)}
        axioms = [*encoding.background(formulas), *message_axioms(theory, encoding.net)]
        self.general = [x for x in axioms if x.get_id() not in self._of_paths]
        self.general += encoding.last_axioms  # that every key of a map has a value
        self.symbols = sorted(symbols([*formulas, *axioms]), key=lambda symbol: symbol.arity())

    def of_path(self, path: ActionPath) -> list[Any]:
        """The axioms that only the queries about this path have."""
        if not self._of_paths:
            return []
        formulas = [f.pos for f in (*path.guards, *self.encoding.goals_after(path))]
        axioms = self.encoding.theory.definitions.axioms(formulas)
        return [axiom for axiom in axioms if axiom.get_id() in self._of_paths]


class InstanceChecker:
    """Checks that the encoding allows reachable states and steps of one instance.

    numbers: the integers at which quantifiers are instantiated.
    meter: the budget of work, which all checks draw on.
    end: the deadline, by `perf_counter`.
    """

    def __init__(
        self,
        axioms: ProofAxioms,
        instance: Instance,
        numbers: list[int],
        meter: Meter,
        end: float | None,
    ) -> None:
        self.axioms = axioms
        self.encoding = axioms.encoding
        self.instance = instance
        self.numbers = numbers
        self.meter = meter
        self.end = end
        self.limit = MAX_INSTANCES  # for each axiom and lemma; `allows` may lower it for good

    @cached_property
    def concrete(self) -> Concrete:
        return Concrete(self.encoding.theory, self.instance)

    @cached_property
    def expander(self) -> Expander:
        """The `Expander`, with a `Domain` for each sort: the values at which it instantiates."""
        theory = self.encoding.theory
        domains = dict(self.concrete.domains)
        domains[z3.IntSort().name()] = Domain([z3.IntVal(n) for n in self.numbers])
        for sort in (z3.BoolSort(), *(sort for sort, _ in theory.enums.values())):
            domains[sort.name()] = Domain(theory.finite_values(sort) or [])
        return Expander(domains | _term_domains(self.axioms.symbols, domains), self.meter)

    @cached_property
    def solver(self) -> z3.Solver:
        """A solver with the instance's sizes and the general axioms. Questions use `_assuming`."""
        solver = z3.SimpleSolver()
        solver.set("rlimit", RESOURCES)
        assume(solver, map(self.expander.expand, self.concrete.facts))
        assume(solver, [self.expander.expand(axiom, self.limit) for axiom in self.axioms.general])
        return solver

    def allows(self, trace: Trace) -> bool:
        """Checks the last step of a trace, or its initial state if it has no step.

        Returns True if the encoding allows it, and False if the solver gives no answer. Raises
        Excluded if the encoding contradicts it, and may raise TooLarge and WorkLimitExceeded.
        """
        before = trace.states[-2] if trace.steps else trace.initial
        # If the proof is right, its induction hypothesis is true in every reachable state.
        hypotheses = self.encoding.good.values()
        with self._assuming(self._equals(before)), self._assuming(hypotheses, self.limit):
            answer = self._steps(before, trace.steps[-1]) if trace.steps else self._starts(before)
        if answer == z3.unsat:
            text = "this is no initial state"
            if trace.steps:
                text = f"{trace.steps[-1].action} cannot take the last step"
            raise Excluded(self._blame(before) or text, self.instance, trace)
        if answer == z3.unknown and self.limit > FEW_INSTANCES:
            self.limit = FEW_INSTANCES
            # The cached solver is built again, with fewer instances.
            del self.solver
            return self.allows(trace)
        return bool(answer == z3.sat)

    def _starts(self, state: State) -> Any:
        """The solver's answer to whether the state can be an initial one."""
        start, conditions = self.encoding.initially
        is_state = self.concrete.equals_state(start.state, start.net, state)
        with self._assuming([*conditions, *is_state]):
            return self._check()

    def _steps(self, before: State, step: Step) -> Any:
        """The solver's answer to whether the step can take some path of its action."""
        answer = z3.unsat
        for action, paths in zip(self.encoding.steps, self.encoding.paths, strict=True):
            for path in paths.completed if action.name == step.action else ():
                takes_path = self._takes(path, before, step.state)
                if takes_path == z3.sat:
                    return takes_path
                if takes_path == z3.unknown:
                    answer = takes_path
        return answer

    def _takes(self, path: ActionPath, before: State, after: State) -> Any:
        """The solver's answer to whether the step can take this path."""
        # A variable that the path does not write still has the very term of `encoding.state`. If
        # the real step changes such a variable, it has not taken this path, and no solver is
        # needed.
        changed = {name: x for name, x in path.state.items() if x is not self.encoding.state[name]}
        if any(before[name] != after[name] for name in path.state if name not in changed):
            return z3.unsat
        with self._assuming([*path.guards, *self.concrete.equals_state(changed, path.net, after)]):
            assume(self.solver, map(self.expander.expand, self.axioms.of_path(path)))
            return self._check()

    def _blame(self, state: State) -> str | None:
        """Returns in words which part of the encoding excludes a state, or None if none does."""
        if self._check() == z3.unsat:
            return "the axioms contradict each other at these sizes"
        with self._assuming(self._equals(state)):
            if self._check() == z3.unsat:
                return "the axioms exclude one of its states"
            for name, hypothesis in self.encoding.good.items():
                with self._assuming([hypothesis]):
                    if self._check() == z3.unsat:
                        return f"{name} is false in one of its states"
        return None

    def _equals(self, state: State) -> Iterator[Formula]:
        """The formulas that say that the encoding's arbitrary state is this one."""
        return self.concrete.equals_state(self.encoding.state, self.encoding.net, state)

    @contextmanager
    def _assuming(self, formulas: Iterable[Formula], limit: int = MAX_INSTANCES) -> Iterator[None]:
        """Asserts formulas during a `with` block, with up to `limit` instances of each part."""
        instances = [self.expander.expand(formula.pos, limit) for formula in formulas]
        with self._metered():
            self.solver.push()
            assume(self.solver, instances)
        try:
            yield
        finally:
            self.solver.pop()

    def _check(self) -> Any:
        with self._metered():
            return check(self.solver, cap_timeout(self.end, None), end=self.end)

    @contextmanager
    def _metered(self) -> Iterator[None]:
        """Adds the solver's work in a `with` block to the meter.

        It does not raise if that exhausts the budget, so the current question is still answered.
        """

        def used() -> int:
            return int(dict(list(self.solver.statistics())).get("rlimit count", 0))

        before = used()
        yield
        self.meter.spent += (used() - before) // RESOURCES_PER_UNIT


def _term_domains(functions: list[Any], domains: dict[str, Domain]) -> dict[str, Domain]:
    """Returns domains for the sorts whose elements cannot be listed, such as collections.

    Their values are terms: the proof's constants of that sort, and its functions applied to values
    from `domains`.
    """
    terms: dict[str, list[Any]] = {}
    for function in functions:
        sort = function.range().name()
        arguments = [function.domain(i).name() for i in range(function.arity())]
        if sort not in domains and all(argument in domains for argument in arguments):
            rows = product(*(domains[argument].values for argument in arguments))
            terms.setdefault(sort, []).extend(function(*row) for row in islice(rows, MAX_TERMS))
    return {sort: Domain(values[:MAX_TERMS]) for sort, values in terms.items()}
